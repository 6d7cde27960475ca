package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveTopicLogs;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.DrainTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Waits until every consumer group has read the Kafka cluster in the step's datacenter to the end, and nothing has been
 * written for the duration {@code step.apart()}.
 *
 * <p>A lagging group without members is reported to the operator at once (an objection). The operator can exempt
 * (waive) a group, so that the step no longer waits for it.
 */
@Singleton
class DrainTopicsHandler implements StatelessHandler<DrainTopics> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /**
     * After this time, a lagging group is reported to the operator even if it has members, because it may never commit.
     */
    private static final Duration EXPECTED_DRAIN_TIME = Duration.ofHours(1);

    private final KafkaConnections connections;

    DrainTopicsHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(DrainTopics step, StepContext context) {
        TopicAndGroupAdmin admin = connections.getTopicAdminForSide(context, step.datacenter());
        DrainStatus drain = DrainStatus.of(admin, admin.readConsumption());
        EndOffsets.forgetRecreatedTopics(step.datacenter(), new LiveTopicLogs(admin).readTopicIds(), context.notes());
        EndOffsets endOffsets =
                EndOffsets.observe(step.datacenter(), drain.consumption().logs(), drain.listDrainedTopics(), context);
        Duration quietTime = endOffsets.quietDuration(context.now());
        Map<String, String> lags = GroupWaivers.withoutWaived(drain.describeLags(), context);
        String advice = context.direction() == RunState.Direction.BACK
                        && !endOffsets
                                .listChangedWithin(step.apart(), context.now())
                                .isEmpty()
                ? ". If producers still write to " + step.datacenter()
                        + ", stop them, or move them back if their order does not matter"
                : "";
        if (lags.isEmpty()) {
            return quietTime.compareTo(step.apart()) >= 0
                    ? GroupWaivers.completeStep(buildEvidence(drain, quietTime), drain.describeLags())
                    : endOffsets.warnOfLastingWrites(
                            Progress.unmeasured("No group lags. "
                                    + endOffsets.describeQuietTime(step.datacenter(), step.apart(), context.now())
                                    + advice),
                            POLL_INTERVAL,
                            step.datacenter(),
                            context);
        }
        if (context.now().isBefore(context.attemptStarted().plus(EXPECTED_DRAIN_TIME))) {
            drain.consumption().groups().stream()
                    .filter(GroupState::hasMembers)
                    .forEach(group -> lags.remove(group.name()));
        }
        return GroupWaivers.raiseObjections(
                        context,
                        "Groups have not read " + step.datacenter() + " to its end" + advice,
                        lags,
                        POLL_INTERVAL)
                .orElseGet(() ->
                        endOffsets.warnOfLastingWrites(drain.toProgress(), POLL_INTERVAL, step.datacenter(), context));
    }

    /** Returns the lines for the run's report that show why the step is complete. */
    private static List<String> buildEvidence(DrainStatus drain, Duration quietTime) {
        List<String> evidence = new ArrayList<>();
        evidence.add("Nothing was written for " + quietTime.toSeconds()
                + " s, and the groups have committed to the end of every partition that they read");
        drain.consumption().groups().stream()
                .filter(group -> !drain.lagByGroup().containsKey(group.name()))
                .forEach(group -> evidence.add(group.name() + ": read to the end of "
                        + Plurals.format(group.committed().size(), "partition") + ", with "
                        + Plurals.format(group.members(), "live member")));
        List<PartitionId> partitionsWithoutGroup = drain.consumption().findPartitionsWithoutGroup();
        if (!partitionsWithoutGroup.isEmpty()) {
            evidence.add("Read by no group: " + MigrationBlocker.abbreviateList(partitionsWithoutGroup));
        }
        return evidence;
    }
}
