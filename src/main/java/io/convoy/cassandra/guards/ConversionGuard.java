package io.convoy.cassandra.guards;

import io.convoy.base.DurationText;
import io.convoy.cassandra.marks.Mark;
import io.convoy.cassandra.marks.RepairMark;
import io.convoy.execution.guard.DeletionGuard;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.Measurement;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.Replication;
import io.convoy.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Allows a conversion from SimpleStrategy that changes a keyspace's replicas only after a repair, and only if no hint
 * has been lost since that repair began. The new strategy may keep just one of a row's replicas, so that replica must
 * have every write.
 */
@Singleton
final class ConversionGuard implements DeletionGuard {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final ClusterProofs proofs;

    ConversionGuard(ClusterProofs proofs) {
        this.proofs = proofs;
    }

    @Override
    public Optional<StepObjection> findRisk(Step step, Position position) {
        return findRepairAfter(step, position).map(ConversionGuard::loss);
    }

    /**
     * Returns the repair that directly follows a replication change before any node has joined. Plans of every release
     * have such a repair exactly if the change moves replicas.
     */
    private static Optional<RepairKeyspace> findRepairAfter(Step step, Position position) {
        if (!(step instanceof SetReplication change)
                || position.direction() == Direction.BACK
                || position.completedSteps(JoinDatacenter.class).findAny().isPresent()) {
            return Optional.empty();
        }
        return PlanQueries.findFrom(position.plan(), position.step() + 1, Step.class)
                .limit(1)
                .filter(RepairKeyspace.class::isInstance)
                .map(RepairKeyspace.class::cast)
                .filter(repair -> repair.keyspace().equals(change.keyspace()))
                .findFirst();
    }

    private static StepObjection loss(RepairKeyspace repair) {
        return StepObjection.loss(
                "unrepaired",
                repair.keyspace(),
                "Writes to " + repair.keyspace() + " that the remaining replica of a row has missed.");
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        RepairKeyspace repair = findRepairAfter(step, position).orElseThrow();
        ClusterProofs.Placement placement = proofs.readPlacement(context.cluster());
        Replication current = placement.keyspaces().get(repair.keyspace());
        if (current == null || !current.strategy().equals(Replication.SIMPLE)) {
            return Optional.empty();
        }
        Mark now = proofs.readMark(context.cluster(), placement.ring().addresses(), context.now());
        if (RepairMark.findComplete(context.notes(), repair.keyspace())
                .filter(now::hasKeptAllHintsSince)
                .isEmpty()) {
            Outcome outcome = proofs.repair(repair, context);
            if (outcome instanceof Outcome.Failed failed) {
                return StepObjections.raise(context, failed.reason(), List.of(loss(repair)), POLL_INTERVAL);
            }
            if (!(outcome instanceof Outcome.Done)) {
                return Optional.of(outcome);
            }
            // If the nodes keep no hints, no repair stays valid, so the repair that has just ended is the best
            // available proof.
            if (now.keepsHints()) {
                return Optional.of(Outcome.waiting(
                        "Keyspace " + repair.keyspace() + " was repaired; the marks are read again", Duration.ZERO));
            }
        }
        RepairMark.findComplete(context.notes(), repair.keyspace()).ifPresent(begun -> context.notes()
                .putMeasurement("conversion/" + repair.keyspace(), measure(repair, begun, now)));
        return Optional.empty();
    }

    private static Measurement measure(RepairKeyspace repair, Mark begun, Mark now) {
        return new Measurement(
                "Repair before " + repair.keyspace() + " left SimpleStrategy",
                now.at(),
                "A full repair succeeded. Convoy read every node's start time and lost hints when it began and immediately before the change.",
                List.of("repair began", "nodes read", "every missed write since then was hinted"),
                List.of(List.of(
                        DurationText.formatInstant(begun.at()),
                        String.valueOf(now.started().size()),
                        now.hasKeptAllHintsSince(begun) ? "yes" : "unknown")),
                List.of(
                        ProofLog.HINT_ASSUMPTION,
                        "A counter update that a replica missed after the repair began is neither hinted nor counted."));
    }
}
