package io.convoy.engine.kafka.brokers;

import io.convoy.engine.kafka.connection.DestinationInUse;
import io.convoy.engine.kafka.connection.ForeignCluster;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TargetProbe;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.sharedcluster.PlannedTarget;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps a run away from a Kafka cluster that Convoy did not create and that answers at the target's addresses.
 *
 * <ol>
 * <li>The new brokers are ordered only after no such cluster has been found.
 * <li>Every later step of a two-cluster migration first checks the destination's cluster id. An override does not skip
 * that check in the step that awaits the new cluster.
 * <li>A rollback completes its deletions of topics and brokers without executing them.
 * </ol>
 */
@Singleton
public final class TargetIdentityCheck implements StepPrecondition {

    private static final NoteKey<Passed> FREE_KEY = new NoteKey<>("kafka/target-was-free", Passed.class);
    private static final NoteKey<Passed> IDENTIFIED_KEY = new NoteKey<>("kafka/target-was-identified", Passed.class);
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    private final KafkaConnections connections;
    private final TargetProbe probe;

    /** Records when a check passed. */
    record Passed(Instant at) {}

    public TargetIdentityCheck(KafkaConnections connections) {
        this.connections = connections;
        this.probe = new TargetProbe(connections);
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        PlannedTarget target = PlannedTarget.of(position.plan()).orElseThrow();
        if (position.direction() == Direction.BACK) {
            return checkBeforeDeletion(target, context);
        }
        return target.isOrderedBy(position.getCurrentStep(Step.class))
                ? checkBeforeOrder(target, context)
                : checkClusterId(target, context);
    }

    private Optional<Outcome> checkBeforeOrder(PlannedTarget target, StepContext context) {
        RunNotes notes = context.notes();
        if (hasPassed(FREE_KEY, notes)) {
            return Optional.empty();
        }
        TargetProbe.Result result = probe(target, context);
        // A cluster that has shown its id may only be down for a moment.
        Optional<ForeignCluster> foreign = ForeignCluster.find(notes)
                .filter(seen -> seen.clusterId().isPresent() && !result.hasPlannedCluster())
                .or(result::foreign);
        if (foreign.isPresent()) {
            return Optional.of(block(foreign.get(), notes));
        }
        ForeignCluster.removeFrom(notes);
        notes.put(FREE_KEY, new Passed(context.now()));
        // The note must be stored before the first broker starts, which might not be identifiable for a while.
        return Optional.of(
                Outcome.waiting("No other cluster answers at the addresses of " + target.datacenter(), Duration.ZERO));
    }

    private Optional<Outcome> checkClusterId(PlannedTarget target, StepContext context) {
        RunNotes notes = context.notes();
        String clusterId;
        try {
            clusterId = connections
                    .getTopicAdminForSide(context, target.datacenter())
                    .readLiveBrokers()
                    .clusterId();
        } catch (UnreachableKafkaException e) {
            if (hasPassed(IDENTIFIED_KEY, notes) && ForeignCluster.find(notes).isEmpty()) {
                // A step that needs the destination fails by itself; the others need not wait for it.
                return Optional.empty();
            }
            throw e;
        }
        if (!clusterId.equals(target.clusterId())) {
            return Optional.of(block(
                    ForeignCluster.withId("the addresses of " + target.datacenter(), clusterId, target.clusterId()),
                    notes));
        }
        if (!hasPassed(IDENTIFIED_KEY, notes) || ForeignCluster.find(notes).isPresent()) {
            ForeignCluster.removeFrom(notes);
            notes.put(IDENTIFIED_KEY, new Passed(context.now()));
        }
        return Optional.empty();
    }

    private Optional<Outcome> checkBeforeDeletion(PlannedTarget target, StepContext context) {
        RunNotes notes = context.notes();
        Optional<ForeignCluster> recorded = ForeignCluster.find(notes);
        if (recorded.isPresent()) {
            return Optional.of(leaveAlone(recorded.get(), target));
        }
        // Brokers that this run has ordered may be too broken to answer, which is a common reason for a rollback.
        boolean isOrdered = !target.isSeparate()
                || hasPassed(FREE_KEY, notes)
                || hasPassed(IDENTIFIED_KEY, notes)
                || DestinationInUse.isRecordedIn(notes);
        return probe(target, context)
                .foreign()
                .filter(foreign -> foreign.clusterId().isPresent() || !isOrdered)
                .map(foreign -> {
                    if (!target.isSeparate()) {
                        // The other new nodes may be members of the source cluster, so the step cannot just end.
                        return new Outcome.Blocked(
                                RunCode.FOREIGN_NODE,
                                foreign.description() + ". Convoy deletes no node of " + target.datacenter()
                                        + ". Leave that server alone, remove the nodes that have joined "
                                        + target.clusterId() + " by hand, and override this step",
                                RECHECK_INTERVAL);
                    }
                    foreign.recordIn(notes);
                    return leaveAlone(foreign, target);
                });
    }

    private TargetProbe.Result probe(PlannedTarget target, StepContext context) {
        return probe.probe(MigrationNodes.of(context.cluster()), target.clusterId(), target.isSeparate());
    }

    private static boolean hasPassed(NoteKey<Passed> key, RunNotes notes) {
        return notes.find(key).isPresent();
    }

    private static Outcome block(ForeignCluster foreign, RunNotes notes) {
        foreign.recordIn(notes);
        return new Outcome.Blocked(RunCode.FOREIGN_NODE, foreign.describeObstacle(), RECHECK_INTERVAL);
    }

    private static Outcome leaveAlone(ForeignCluster foreign, PlannedTarget target) {
        return Outcome.done(
                foreign.description(),
                "Convoy has left " + target.datacenter()
                        + " as it is, with all its nodes and topics, including any that"
                        + " were created for this run");
    }
}
