package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.RepairBaseline;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Guards the conversion of a keyspace from SimpleStrategy to NetworkTopologyStrategy when that moves replicas to other
 * nodes. The conversion can leave a row with just one of its current replicas, so every replica must have every write
 * beforehand. The guard therefore requires a full repair, and that no hint has been lost since that repair began;
 * otherwise it repairs again.
 *
 * <p>A {@code HintLossSnapshot}, which messages call a "mark", holds the nodes' start times and lost-hint counters. The
 * baseline is the snapshot from when the repair began.
 */
@Singleton
public final class ConversionGuard implements DeletionGuard {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final GuardClusterAccess clusterAccess;

    ConversionGuard(GuardClusterAccess clusterAccess) {
        this.clusterAccess = clusterAccess;
    }

    @Override
    public StepObjection describeRisk(Step step, Position position) {
        return describeLoss(getNextRepair(position));
    }

    private static RepairKeyspace getNextRepair(Position position) {
        return position.laterSteps(RepairKeyspace.class).findFirst().orElseThrow();
    }

    private static StepObjection describeLoss(RepairKeyspace repair) {
        return StepObjection.loss(
                "unrepaired",
                repair.keyspace(),
                "Writes to " + repair.keyspace() + " that the remaining replica of a row has missed.");
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        RepairKeyspace repair = getNextRepair(position);
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(context.cluster());
        Replication currentReplication = layout.keyspaces().get(repair.keyspace());
        if (currentReplication == null || !currentReplication.strategy().equals(Replication.SIMPLE)) {
            return Optional.empty();
        }
        HintLossSnapshot currentSnapshot = clusterAccess.readHintLossSnapshot(
                context.cluster(), layout.ring().addresses(), context.now());
        List<String> unreadNodes = layout.ring().peers().stream()
                .filter(node -> !currentSnapshot.hasNode(node.hostId()))
                .map(Peer::address)
                .toList();
        if (!unreadNodes.isEmpty()) {
            return Optional.of(Outcome.waiting(
                    "Keyspace " + repair.keyspace() + " keeps SimpleStrategy until the hint counters of "
                            + String.join(", ", unreadNodes) + " can be read over JMX and CQL",
                    POLL_INTERVAL));
        }
        if (RepairBaseline.findComplete(context.notes(), repair.keyspace())
                .filter(currentSnapshot::hasKeptAllHintsSince)
                .isEmpty()) {
            Outcome outcome = clusterAccess.pollRepair(repair, context);
            if (outcome instanceof Outcome.Failed failed) {
                return StepObjections.raise(
                        CassandraCode.CONVERSION_UNREPAIRED,
                        context,
                        failed.reason(),
                        List.of(describeLoss(repair)),
                        POLL_INTERVAL);
            }
            if (!(outcome instanceof Outcome.Done)) {
                return Optional.of(outcome);
            }
            // If the nodes store hints, poll once more to check that no hint was lost during the repair. If they store
            // none, that check can never pass, so the finished repair is accepted without it.
            if (currentSnapshot.keepsHints()) {
                return Optional.of(Outcome.waiting(
                        "Keyspace " + repair.keyspace() + " was repaired; the marks are read again", Duration.ZERO));
            }
        }
        RepairBaseline.findComplete(context.notes(), repair.keyspace()).ifPresent(baseline -> context.notes()
                .putMeasurement("conversion/" + repair.keyspace(), toMeasurement(repair, baseline, currentSnapshot)));
        return Optional.empty();
    }

    private static Measurement toMeasurement(
            RepairKeyspace repair, HintLossSnapshot baseline, HintLossSnapshot currentSnapshot) {
        return new Measurement(
                "Repair before " + repair.keyspace() + " left SimpleStrategy",
                currentSnapshot.at(),
                "A full repair succeeded. Convoy read every node's start time and lost hints when it began and immediately before the change.",
                List.of("repair began", "nodes read", "every missed write since then was hinted"),
                List.of(List.of(
                        DurationText.formatInstant(baseline.at()),
                        String.valueOf(currentSnapshot.startTimes().size()),
                        currentSnapshot.hasKeptAllHintsSince(baseline) ? "yes" : "unknown")),
                List.of(
                        ProofLog.HINT_ASSUMPTION,
                        "A counter update that a replica missed after the repair began is neither hinted nor counted."));
    }
}
