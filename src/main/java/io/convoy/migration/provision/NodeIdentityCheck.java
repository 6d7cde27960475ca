package io.convoy.migration.provision;

import io.convoy.common.base.HostResolver;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeSighting.Verdict;
import io.convoy.migration.provision.PortProbe.PortState;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ensures that the machine at a node's address is the one that the plan means, before anything is stopped or deleted.
 *
 * <ol>
 *   <li>The address must not lead to the other side of the migration.
 *   <li>A server that runs there must identify itself to the {@link NodeMembershipCheck}. This cannot be waived. The
 *       result holds for the step as long as the address resolves alike.
 *   <li>If no server runs, the provisioner or a refused connection must confirm that, and no member that stays may be
 *       down, because the machine could be that member's. An operator can waive these doubts.
 * </ol>
 */
@Singleton
class NodeIdentityCheck {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    /** How long a server that is still starting or stopping may stay unidentified before the operator is called. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final List<NodeMembershipCheck> membershipChecks;
    private final AddressConflicts conflicts;
    private final HostResolver resolver;
    private final PortProbe portProbe;

    /** A node that is to be deleted, with the address that the plan or else the provisioner gives it. */
    private record Candidate(
            StepContext context, RetireNodes step, PlannedNode node, String address, List<String> ipAddresses) {

        void saveSighting(Verdict verdict, Optional<String> id) {
            new NodeSighting(ipAddresses, verdict, id).save(context, node);
        }

        String describe() {
            return node.name() + " at " + address
                    + (ipAddresses.isEmpty() || ipAddresses.contains(address)
                            ? ""
                            : " (" + String.join(", ", ipAddresses) + ")");
        }
    }

    NodeIdentityCheck(
            @All List<NodeMembershipCheck> membershipChecks,
            AddressConflicts conflicts,
            HostResolver resolver,
            PortProbe portProbe) {
        this.membershipChecks = membershipChecks;
        this.conflicts = conflicts;
        this.resolver = resolver;
        this.portProbe = portProbe;
    }

    /** Checks all nodes of the step. The provisioner is asked only about those that are not identified yet. */
    Optional<Outcome> checkStep(RetireNodes step, StepContext context, Provisioner provisioner) {
        List<PlannedNode> unidentified = step.nodes().stream()
                .filter(node -> !LostNode.isLost(context.notes(), node) && !isIdentified(context, node))
                .toList();
        Optional<Outcome> obstacle = unidentified.stream()
                .flatMap(
                        node -> checkNode(
                                step, context, node, provisioner.readState(NodeOrder.of(context.cluster(), step, node)))
                                .stream())
                .findFirst();
        // A crash after the first stop would lose identifications that cannot be made again.
        boolean mustStoreFirst = obstacle.isEmpty()
                && membershipChecks.stream()
                        .anyMatch(check ->
                                check.supportsSoftware(step.software()) && check.needsPeersToAnswer(context, step))
                && unidentified.stream().anyMatch(node -> isIdentified(context, node));
        return mustStoreFirst
                ? Optional.of(Outcome.waiting("The nodes of " + step.datacenter() + " are identified", Duration.ZERO))
                : obstacle;
    }

    private boolean isIdentified(StepContext context, PlannedNode node) {
        return node.address()
                .flatMap(address -> findSighting(context, node, resolve(address)))
                .filter(sighting -> sighting.verdict() == Verdict.CONFIRMED)
                .isPresent();
    }

    /** Returns the outcome that holds the step back, or empty if the machine may be treated as this node. */
    Optional<Outcome> checkNode(RetireNodes step, StepContext context, PlannedNode node, ProvisionState state) {
        List<String> addresses = Stream.concat(node.address().stream(), findReportedAddress(state).stream())
                .distinct()
                .toList();
        // Without any address, the provisioner finds the machine by the node's name, which is unique.
        if (state instanceof ProvisionState.Absent || addresses.isEmpty()) {
            return Optional.empty();
        }
        Candidate candidate = new Candidate(context, step, node, addresses.get(0), resolve(addresses.get(0)));
        return addresses.stream()
                .flatMap(address ->
                        conflicts.findOnOtherSide(context.cluster(), step.datacenter(), node.name(), address).stream())
                .findFirst()
                .map(conflict -> block(context, conflict, "Correct the DNS record"))
                .or(() -> membershipChecks.stream()
                        .filter(check -> check.supportsSoftware(step.software()))
                        .flatMap(check -> checkMachine(check, candidate, state).stream())
                        .findFirst());
    }

    private Optional<Outcome> checkMachine(NodeMembershipCheck check, Candidate candidate, ProvisionState state) {
        boolean isUnderway = state instanceof ProvisionState.Underway;
        // A deletion that is underway may already have removed the node's DNS record.
        Optional<Verdict> earlierVerdict = (isUnderway
                                && candidate.ipAddresses().isEmpty()
                        ? NodeSighting.find(candidate.context(), candidate.node())
                        : findSighting(candidate.context(), candidate.node(), candidate.ipAddresses()))
                .map(NodeSighting::verdict);
        if (earlierVerdict.equals(Optional.of(Verdict.CONFIRMED))) {
            return Optional.empty();
        }
        if (state instanceof ProvisionState.Present) {
            return identifyServer(check, candidate);
        }
        Set<PortState> ports = probePorts(candidate);
        if (ports.contains(PortState.OPEN)) {
            return identifyServer(check, candidate);
        }
        if (isUnderway && earlierVerdict.equals(Optional.of(Verdict.NOT_RUNNING))) {
            return Optional.empty();
        }
        if (earlierVerdict.equals(Optional.of(Verdict.FOREIGN))) {
            return raiseDoubt(candidate, "another server has answered there before");
        }
        if (candidate.ipAddresses().isEmpty()) {
            return raiseDoubt(candidate, "its name does not resolve");
        }
        if (!(state instanceof ProvisionState.Stopped) && !ports.equals(Set.of(PortState.REFUSED))) {
            return raiseDoubt(candidate, "it does not answer, and the provisioner does not report it as stopped");
        }
        List<String> downMembers = check.listDownMembers(candidate.context(), candidate.step());
        if (!downMembers.isEmpty()) {
            return raiseDoubt(
                    candidate,
                    "it does not run, and it may be " + String.join(" or ", downMembers) + ", which is down");
        }
        candidate.saveSighting(Verdict.NOT_RUNNING, Optional.empty());
        return Optional.empty();
    }

    private static Optional<Outcome> identifyServer(NodeMembershipCheck check, Candidate candidate) {
        StepContext context = candidate.context();
        NodeIdentity identity = candidate.ipAddresses().isEmpty()
                ? new NodeIdentity.Unknown("its name does not resolve")
                : check.identifyNode(context, candidate.step(), candidate.node(), candidate.address());
        if (identity instanceof NodeIdentity.Foreign foreign) {
            candidate.saveSighting(Verdict.FOREIGN, Optional.empty());
            return Optional.of(block(
                    context,
                    "The server that runs as " + candidate.describe() + " is " + foreign.description(),
                    "Find out which machine this is, and correct the DNS record if it is wrong"));
        }
        if (identity instanceof NodeIdentity.Unknown unknown) {
            String problem =
                    "Convoy cannot identify the server that runs as " + candidate.describe() + ": " + unknown.reason();
            return Optional.of(
                    context.now().isBefore(context.attemptStarted().plus(PATIENCE))
                            ? Outcome.waiting(problem, POLL_INTERVAL)
                            : block(
                                    context,
                                    problem,
                                    "Restore Convoy's access to it. Only if you have verified on the machine that it"
                                            + " is " + candidate.node().name() + ", stop the server instead"));
        }
        candidate.saveSighting(Verdict.CONFIRMED, ((NodeIdentity.Confirmed) identity).id());
        return Optional.empty();
    }

    private static Optional<Outcome> raiseDoubt(Candidate candidate, String reason) {
        return StepObjections.raise(
                RunCode.MACHINE_UNIDENTIFIED,
                candidate.context(),
                "Convoy cannot tell which machine is " + candidate.describe() + ", and does not delete it: " + reason
                        + ". Correct that, or verify the machine yourself and waive the check",
                List.of(StepObjection.waivable("machine", candidate.node().name(), reason)),
                BLOCKED_POLL_INTERVAL);
    }

    private static Outcome block(StepContext context, String problem, String remedy) {
        return new Outcome.Blocked(
                RunCode.FOREIGN_NODE,
                problem + ". Convoy does not stop or delete it. " + remedy + ". To skip this step and delete nothing: "
                        + StepObjections.overrideCommand(context.cluster().name(), context.step(), List.of()),
                BLOCKED_POLL_INTERVAL);
    }

    private Set<PortState> probePorts(Candidate candidate) {
        Set<Integer> ports = NodePorts.listProbedPorts(
                NodeOrder.of(candidate.context().cluster(), candidate.step(), candidate.node()), true);
        return candidate.ipAddresses().stream()
                .flatMap(address -> ports.stream().map(port -> portProbe.probe(address, port)))
                .collect(Collectors.toSet());
    }

    private List<String> resolve(String address) {
        return resolver.resolve(address).stream().sorted().toList();
    }

    private static Optional<NodeSighting> findSighting(StepContext context, PlannedNode node, List<String> addresses) {
        return NodeSighting.find(context, node)
                .filter(sighting -> sighting.addresses().equals(addresses));
    }

    private static Optional<String> findReportedAddress(ProvisionState state) {
        String address = state instanceof ProvisionState.Present present
                ? present.address()
                : state instanceof ProvisionState.Stopped stopped ? stopped.address() : "";
        return Optional.of(address).filter(text -> !text.isBlank());
    }
}
