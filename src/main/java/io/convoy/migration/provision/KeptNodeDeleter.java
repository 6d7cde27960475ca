package io.convoy.migration.provision;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.HostResolver;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.aftercare.OldDataDeleter;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.quarkus.arc.All;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Deletes the nodes that a run has stopped with their data. Weeks may have passed, so it first checks for each node that
 *
 * <ol>
 *   <li>its address resolves as it did, and no cluster or target of the inventory has it;
 *   <li>no server answers on its ports;
 *   <li>the moved cluster has not come to use it again;
 *   <li>the provisioner reports it as stopped with the run's {@linkplain NodeOrder#mark() mark}.
 * </ol>
 *
 * <p>Only the mark can reveal a machine that was reused for other software. Without it, the deletion is left to the operator.
 */
@Singleton
final class KeptNodeDeleter implements OldDataDeleter {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final ProvisionerSelector provisioners;
    private final Supplier<List<Cluster>> inventory;
    private final HostResolver resolver;
    private final PortProbe portProbe;
    private final List<NodeMembershipCheck> membershipChecks;

    /** The nodes whose deletion was ordered. After a failed deletion, a provisioner may no longer report their marks. */
    record OrderedDeletions(Set<String> nodes) {}

    @Inject
    KeptNodeDeleter(
            ProvisionerSelector provisioners,
            InventoryStore inventory,
            HostResolver resolver,
            PortProbe portProbe,
            @All List<NodeMembershipCheck> membershipChecks) {
        this(
                provisioners,
                () -> QuarkusTransaction.requiringNew().call(inventory::listClusters),
                resolver,
                portProbe,
                membershipChecks);
    }

    KeptNodeDeleter(
            ProvisionerSelector provisioners,
            Supplier<List<Cluster>> inventory,
            HostResolver resolver,
            PortProbe portProbe,
            List<NodeMembershipCheck> membershipChecks) {
        this.membershipChecks = membershipChecks;
        this.provisioners = provisioners;
        this.inventory = inventory;
        this.resolver = resolver;
        this.portProbe = portProbe;
    }

    @Override
    public boolean appliesTo(MovedCluster cluster) {
        return !listKeepingSteps(cluster).isEmpty();
    }

    private static List<RetireNodes> listKeepingSteps(MovedCluster cluster) {
        return cluster.listSteps(RetireNodes.class)
                .filter(step -> step.keepData().isPresent())
                .toList();
    }

    @Override
    public CheckResult delete(ItemContext context, RunNotes notes) {
        MovedCluster cluster = context.cluster();
        Set<String> usedAddresses = resolveInventory();
        List<String> evidence = new ArrayList<>();
        List<ProvisionState> states = new ArrayList<>();
        for (RetireNodes step : listKeepingSteps(cluster)) {
            for (PlannedNode node : step.nodes()) {
                if (LostNode.isLost(notes, node)) {
                    evidence.add(node.name() + " is lost and was not wiped. Its disks may still hold data");
                    continue;
                }
                NodeOrder order = NodeOrder.of(cluster.before(), step, node)
                        .withMarkOf(cluster.run().id());
                Optional<String> use = findUse(cluster.after(), step, node);
                if (use.isPresent()) {
                    return new CheckResult.Failed(
                            node.name() + " was not deleted: " + use.get(), evidence, Optional.empty());
                }
                ProvisionState state = deleteNode(order, KeptNode.find(notes, node), usedAddresses, context);
                states.add(state);
                evidence.add(node.name() + describe(state));
            }
        }
        long deleted =
                states.stream().filter(ProvisionState.Absent.class::isInstance).count();
        String summary = deleted + " of " + states.size() + " old nodes are deleted";
        // A failure ends the polls, so that only an operator repeats a deletion that the provisioner has refused.
        if (deleted < states.size() && states.stream().noneMatch(ProvisionState.Failed.class::isInstance)) {
            return new CheckResult.Running(summary, evidence, Optional.empty(), POLL_INTERVAL);
        }
        return deleted == states.size()
                ? new CheckResult.Done(summary, evidence)
                : new CheckResult.Failed(summary + ". " + MANUAL_REMEDY, evidence, Optional.empty());
    }

    private Optional<String> findUse(Cluster cluster, RetireNodes step, PlannedNode node) {
        return membershipChecks.stream()
                .filter(check -> check.supportsSoftware(step.software()))
                .flatMap(check -> check.findUseOfKeptNode(cluster, node).stream())
                .findFirst();
    }

    private ProvisionState deleteNode(
            NodeOrder order, Optional<KeptNode> kept, Set<String> usedAddresses, ItemContext context) {
        Provisioner provisioner = provisioners.provisionerFor(context.cluster().before());
        ProvisionState state = provisioner.readState(order);
        if (state instanceof ProvisionState.Absent) {
            return state;
        }
        Set<String> ordered = new TreeSet<>(context.loadMemory(OrderedDeletions.class)
                .map(OrderedDeletions::nodes)
                .orElse(Set.of()));
        Optional<String> obstacle = kept.isEmpty()
                ? Optional.of("the run did not stop it")
                : findReuse(order, kept.get(), usedAddresses)
                        .or(() -> findDoubt(order, state, ordered.contains(order.node())));
        if (obstacle.isPresent()) {
            // A deletion that is underway may already have removed the node's DNS record.
            return state instanceof ProvisionState.Underway ? state : new ProvisionState.Failed(obstacle.get());
        }
        ordered.add(order.node());
        context.saveMemory(new OrderedDeletions(ordered));
        return DeletionProof.issue(
                new Deletable.Machine(order.cluster(), order.node())::equals,
                proof -> provisioner.retire(order, proof));
    }

    private Optional<String> findReuse(NodeOrder order, KeptNode kept, Set<String> usedAddresses) {
        Set<String> addresses = kept.address().map(resolver::resolve).orElse(Set.of());
        if (!addresses.equals(Set.copyOf(kept.ipAddresses()))) {
            return Optional.of("its address now leads to " + addresses + " instead of " + kept.ipAddresses());
        }
        for (String address : addresses) {
            if (usedAddresses.contains(address)) {
                // The other cluster is not named, because it may be another tenant's.
                return Optional.of("a cluster or target of the inventory now has the address " + address);
            }
            if (NodePorts.listProbedPorts(order, true).stream()
                    .anyMatch(port -> portProbe.probe(address, port) == PortProbe.PortState.OPEN)) {
                return Optional.of("a server runs at " + address);
            }
        }
        return Optional.empty();
    }

    private static Optional<String> findDoubt(NodeOrder order, ProvisionState state, boolean wasOrdered) {
        if (state instanceof ProvisionState.Stopped stopped) {
            return stopped.mark().equals(order.mark())
                    ? Optional.empty()
                    : Optional.of(
                            "the provisioner does not report this run's mark, so the machine may have been reused");
        }
        return wasOrdered && !(state instanceof ProvisionState.Present)
                ? Optional.empty()
                : Optional.of(
                        state instanceof ProvisionState.Failed failed
                                ? failed.reason()
                                : "the provisioner does not report it as stopped");
    }

    /** Returns the IP addresses of all present and planned nodes. */
    private Set<String> resolveInventory() {
        return inventory.get().stream()
                .flatMap(AddressConflicts::listAddresses)
                .distinct()
                .flatMap(address -> resolver.resolve(address).stream())
                .collect(Collectors.toSet());
    }

    private static String describe(ProvisionState state) {
        if (state instanceof ProvisionState.Absent) {
            return " is deleted, as the provisioner reports";
        }
        return state instanceof ProvisionState.Failed failed
                ? " was not deleted: " + failed.reason()
                : " is not deleted yet";
    }
}
