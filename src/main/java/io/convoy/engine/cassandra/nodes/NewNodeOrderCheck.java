package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.HostResolver;
import io.convoy.engine.cassandra.connection.CredentialResolver;
import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.review.PlanCheck;
import io.convoy.migration.provision.AddressConflicts;
import io.convoy.migration.provision.CassandraSeeds;
import io.convoy.migration.provision.NodeOrder;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Resolves the host names in the orders of new Cassandra nodes, in planning and again before the nodes are ordered. A
 * node's name must not lead to a member of another datacenter, which the inventory may not list, and its seeds must not
 * lead to a new node (see {@link CassandraSeeds}).
 */
@Singleton
public final class NewNodeOrderCheck implements PlanCheck, StepPrecondition {

    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    private final RingAccess ring;
    private final HostResolver resolver;

    NewNodeOrderCheck(RingAccess ring, HostResolver resolver) {
        this.ring = ring;
        this.resolver = resolver;
    }

    @Override
    public List<Finding> checkPlan(Cluster cluster, ChangePlan plan) {
        return plan.steps().stream()
                .map(PlannedStep::apply)
                .flatMap(step -> asCassandraOrder(step).stream())
                .flatMap(step -> Stream.concat(checkPlannedSeeds(cluster, step), checkPlannedNames(cluster, step)))
                .distinct()
                .toList();
    }

    private Stream<Finding> checkPlannedSeeds(Cluster cluster, ProvisionNodes step) {
        return findSeedProblem(cluster, step, step::settingsOf).stream()
                .map(problem -> new Finding(
                        Finding.Severity.BLOCKER,
                        "seeds",
                        problem + ".",
                        "Remove the seeds from target.settings, or list only old nodes there."));
    }

    private Stream<Finding> checkPlannedNames(Cluster cluster, ProvisionNodes step) {
        try {
            return findNameConflicts(cluster, step).stream()
                    .map(conflict -> AddressConflicts.toBlocker(conflict.getKey(), conflict.getValue()));
        } catch (UnreachableException | UnreachableClusterException | CredentialResolver.UnreadableSecretException e) {
            return Stream.of(new Finding(
                    Finding.Severity.BLOCKER,
                    "datacenter " + step.datacenter(),
                    "The host names of its nodes could not be compared with the ring, which cannot be read.",
                    "Plan again when the cluster answers."));
        }
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        Cluster cluster = context.cluster();
        ProvisionNodes step = position.getCurrentStep(ProvisionNodes.class);
        return findSeedProblem(
                        cluster, step, node -> NodeOrder.of(cluster, step, node).settings())
                .or(() -> findNameConflicts(cluster, step).stream()
                        .map(Map.Entry::getValue)
                        .findFirst())
                .map(problem -> new Outcome.Blocked(
                        RunCode.ADDRESS_CONFLICT,
                        problem + ". Convoy orders no node. " + AddressConflicts.REMEDY,
                        BLOCKED_POLL_INTERVAL));
    }

    private Optional<String> findSeedProblem(
            Cluster cluster, ProvisionNodes step, Function<PlannedNode, Map<String, String>> settingsOf) {
        Set<String> newAddresses = CassandraSeeds.listNewAddresses(cluster);
        return step.nodes().stream()
                .flatMap(node -> CassandraSeeds.KEYS.stream()
                        .flatMap(key -> Stream.ofNullable(settingsOf.apply(node).get(key)))
                        .map(seeds -> CassandraSeeds.parseHosts(NodeOrder.expandPlaceholders(seeds, node))))
                .distinct()
                .flatMap(seeds -> seeds.isEmpty()
                        ? Stream.of("The new nodes have no old node as a seed, so they cannot find the ring")
                        : seeds.stream()
                                .filter(seed ->
                                        newAddresses.stream().anyMatch(address -> resolver.isSameHost(seed, address)))
                                .map(seed -> "The seed " + seed + " is a new node, which would start a ring of its"
                                        + " own if it could not reach the old nodes"))
                .findFirst();
    }

    /** Checks only host names, because the preflight checks compare IP addresses with the ring. */
    private List<Map.Entry<PlannedNode, String>> findNameConflicts(Cluster cluster, ProvisionNodes step) {
        List<PlannedNode> namedNodes = step.nodes().stream()
                .filter(node -> node.address()
                        .filter(address -> resolver.resolve(address).stream().anyMatch(ip -> !ip.equals(address)))
                        .isPresent())
                .toList();
        if (namedNodes.isEmpty()) {
            return List.of();
        }
        List<Peer> members = ring.readPeers(cluster, ring.findRemainingNode(cluster, Set.of()));
        return namedNodes.stream()
                .flatMap(node -> {
                    String name = node.address().orElseThrow();
                    return members.stream()
                            .filter(member -> !member.datacenter().equals(step.datacenter()))
                            // Gossip lists a joining node's datacenter as "unknown" until it has received the real one.
                            .filter(member -> !member.datacenter().equals("unknown"))
                            .filter(member -> RingMembership.hasAddress(member, resolver.resolve(name)))
                            .map(member -> Map.entry(
                                    node,
                                    "The address " + name + " of " + node.name() + " leads to "
                                            + RingMembership.describeMember(member)));
                })
                .toList();
    }

    private static Optional<ProvisionNodes> asCassandraOrder(Step step) {
        return step instanceof ProvisionNodes provision && provision.software().equals("cassandra")
                ? Optional.of(provision)
                : Optional.empty();
    }
}
