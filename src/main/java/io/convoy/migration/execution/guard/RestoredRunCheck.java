package io.convoy.migration.execution.guard;

import io.convoy.common.base.Texts;
import io.convoy.common.database.DatabaseFailure;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.DriftChecker;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares a restored run with its cluster before it executes or undoes a step. Its row puts it before the other
 * preconditions, some of which change the cluster.
 */
@Singleton
public final class RestoredRunCheck implements StepPrecondition {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

    private final DriftChecker drift;
    private final List<RestoreProbe> probes;
    private final List<ForgottenLeaseProbe> leaseProbes;
    private final ForgottenGates gates;

    RestoredRunCheck(
            DriftChecker drift,
            @All List<RestoreProbe> probes,
            @All List<ForgottenLeaseProbe> leaseProbes,
            ForgottenGates gates) {
        this.drift = drift;
        this.probes = probes;
        this.leaseProbes = leaseProbes;
        this.gates = gates;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        if (position.step() > 0 && position.findCurrentStep().isEmpty()) {
            // A rollback is compared at its next undo, which may explain more, or else at its end.
            return Optional.empty();
        }
        boolean wasCompared = !RestoredRecord.awaitsComparison(context.notes());
        return compareWithCluster(position, context)
                .or(() -> askForClients(position, context).map(question -> checkGates(wasCompared, position, context)
                        .orElse(question)))
                .or(() -> askForStoppedClients(position, context));
    }

    /** Lists the settings to reset while the run rests. It may be abandoned without another poll, while they harm the cluster. */
    public WatcherFindings listSettingsToReset(Position position, StepContext context) {
        return new WatcherFindings(leaseProbes.stream()
                .flatMap(probe -> describeSafely(probe, position, context).stream())
                .distinct()
                .<Outcome>map(text -> new Outcome.Blocked(RunCode.RESTORED_RUN_DIFFERS, text, POLL_INTERVAL))
                .toList());
    }

    private static List<String> describeSafely(ForgottenLeaseProbe probe, Position position, StepContext context) {
        try {
            return probe.describeForgottenLeases(context.cluster(), position);
        } catch (RuntimeException e) {
            if (DatabaseFailure.findIn(e).isPresent()) {
                throw e;
            }
            return List.of("Convoy cannot check for settings that were changed after the backup\n" + e.getMessage());
        }
    }

    /** A proof may start repairs, so it gets a poll of its own: the comparison is also made during a hold. */
    private Optional<Outcome> checkGates(boolean wasCompared, Position position, StepContext context) {
        if (precedesNewNodes(position) || !gates.haveProofs(position)) {
            return Optional.empty();
        }
        return wasCompared
                ? gates.check(position, context)
                : Optional.of(Outcome.waiting("The run has been compared with its cluster", Duration.ZERO));
    }

    /**
     * The rollback does not undo a gate that was passed after the backup, and no cluster shows a stopped client. The recorded
     * gates are undone first, so that this question never prolongs their downtime.
     */
    private static Optional<Outcome> askForClients(Position position, StepContext context) {
        if (position.direction() != RunState.Direction.BACK
                || !RestoredRecord.existsIn(context.notes())
                || !precedesFirstGate(position)) {
            return Optional.empty();
        }
        return StepObjections.raise(
                RunCode.RESTORED_CLIENTS_UNKNOWN,
                context,
                "Clients may have been stopped or moved after the backup of this run. Make sure that all of them run on the old nodes, then waive this check",
                List.of(RestoredRecord.toClientsObjection(context.notes())),
                POLL_INTERVAL);
    }

    /** Unlike Kafka's groups, Cassandra does not show the clients that a forgotten rollback has stopped, and no later step starts them. */
    private static Optional<Outcome> askForStoppedClients(Position position, StepContext context) {
        if (position.findCurrentStep()
                        .filter(step -> step.traits().has(StepTrait.Flag.POINT_OF_NO_RETURN))
                        .isEmpty()
                || context.cluster().kind() != ClusterKind.CASSANDRA
                || position.plan().outline().downtimes().isEmpty()
                || !RestoredRecord.existsIn(context.notes())) {
            return Optional.empty();
        }
        return StepObjections.raise(
                RunCode.RESTORED_CLIENTS_UNKNOWN,
                context,
                "A rollback may have stopped clients after the backup of this run. Make sure that all of them run on the new nodes, then waive this check",
                List.of(RestoredRecord.toDowntimeObjection(context.notes())),
                POLL_INTERVAL);
    }

    private static boolean precedesNewNodes(Position position) {
        return !listNewDatacenters(position.startedSteps(Step.class))
                .containsAll(listNewDatacenters(position.laterSteps(Step.class)));
    }

    private static List<String> listNewDatacenters(Stream<Step> steps) {
        return steps.flatMap(step -> step.traits().stream(StepTrait.AddsNodes.class))
                .map(StepTrait.AddsNodes::datacenter)
                .toList();
    }

    private static boolean precedesFirstGate(Position position) {
        List<PlannedStep> steps = position.plan().steps();
        int firstGate = IntStream.range(0, steps.size())
                .filter(index -> ClientGate.ofUndo(steps.get(index)).isPresent())
                .findFirst()
                .orElse(-1);
        return position.step() < firstGate;
    }

    private Optional<Outcome> compareWithCluster(Position position, StepContext context) {
        // Nodes that were ordered after the backup may join while the operator checks the clients.
        boolean mayNodesJoin = askForClients(position, context).isPresent() && precedesNewNodes(position);
        if (!RestoredRecord.awaitsComparison(context.notes()) && !mayNodesJoin) {
            return Optional.empty();
        }
        Optional<Outcome> obstacle = findObstacle(position, context);
        if (obstacle.isEmpty() && !mayNodesJoin) {
            RestoredRecord.markCompared(context.notes());
        }
        return obstacle;
    }

    private Optional<Outcome> findObstacle(Position position, StepContext context) {
        try {
            return findMismatch(position, context)
                    .or(() -> findUnseenRisk(position))
                    .flatMap(mismatch -> reportMismatch(mismatch, context))
                    .or(() -> awaitUnreadNodes(position, context));
        } catch (RuntimeException e) {
            if (DatabaseFailure.findIn(e).isPresent()) {
                throw e;
            }
            return reportMismatch("its cluster cannot be read: " + e.getMessage(), context);
        }
    }

    private static Optional<Outcome> reportMismatch(String mismatch, StepContext context) {
        return StepObjections.raise(
                RunCode.RESTORED_RUN_DIFFERS,
                context,
                "The run was restored from a backup, and " + mismatch
                        + ". If the move went on after the backup, end the run with convoy abandon. Otherwise correct the cluster, or use convoy amend",
                List.of(RestoredRecord.toObjection(context.notes())),
                POLL_INTERVAL);
    }

    /** A node that is only cut off keeps its temporary settings, unlike one that restarts or is lost. */
    private Optional<Outcome> awaitUnreadNodes(Position position, StepContext context) {
        List<String> nodes = leaseProbes.stream()
                .flatMap(probe -> probe.listUnreadNodes(context.cluster(), position).stream())
                .filter(node -> !LostNode.isLostAddress(context.notes(), node))
                .distinct()
                .toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        return StepObjections.raise(
                RunCode.NODES_UNREADABLE,
                context,
                "Nodes that do not answer may have temporary settings that the backup of this run does not know. The run continues when "
                        + Texts.abbreviateList(nodes, 20) + " can be read, or have been declared lost."
                        + " If the run has deleted them since the backup, waive this check",
                List.of(RestoredRecord.toObjection(context.notes())),
                POLL_INTERVAL);
    }

    /** The comparison misses nodes that were created after the backup and are not in use yet, and no undo would delete them. */
    private static Optional<String> findUnseenRisk(Position position) {
        return position.findCurrentStep().isEmpty()
                ? Optional.of("its rollback had nothing to undo, so check for new nodes yourself")
                : Optional.empty();
    }

    private Optional<String> findMismatch(Position position, StepContext context) {
        List<String> differences = Stream.concat(
                        drift.findUnacceptedDrift(context.run()).stream(),
                        probes.stream().flatMap(probe -> probe.findLaterProgress(position, context).stream()))
                .map(Difference::toString)
                .toList();
        List<String> findings = new ArrayList<>();
        if (!differences.isEmpty()) {
            findings.add(Texts.abbreviateList(differences, 5));
        }
        leaseProbes.forEach(probe -> findings.addAll(probe.describeForgottenLeases(context.cluster(), position)));
        return findings.isEmpty()
                ? Optional.empty()
                : Optional.of("its cluster is not at this step: " + String.join(". ", findings));
    }
}
