package io.convoy.engine.kafka.guards;

import io.convoy.common.base.Deletable;
import io.convoy.engine.kafka.connection.DestinationInUse;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.twoclusters.DrainStatus;
import io.convoy.engine.kafka.twoclusters.EndOffsets;
import io.convoy.engine.kafka.twoclusters.GroupWaivers;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.plan.model.TwoClusterStep.ClearDestination;
import io.convoy.migration.plan.model.TwoClusterStep.DropTopics;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Guards deletions in a drain-out migration, in which producers move to a new cluster and consumers read the old one to
 * its end. A cluster or its topics may be deleted only when every record has been consumed and nothing has been written
 * for the plan's quiet period. This protects the old cluster at the end of the migration, and the new one in a
 * rollback.
 *
 * <p>Each of the two clusters is identified by the name of its datacenter.
 */
@Singleton
public final class DrainedClusterGuard implements DeletionGuard {

    private final ClusterContents.Factory clusters;
    private final ClusterTeardownCheck teardown;

    @Inject
    public DrainedClusterGuard(KafkaConnections connections, ProvisionerSelector provisioners) {
        this(LiveClusterContents.createFactory(connections), provisioners);
    }

    DrainedClusterGuard(ClusterContents.Factory clusters, ProvisionerSelector provisioners) {
        this.clusters = clusters;
        this.teardown = new ClusterTeardownCheck(provisioners);
    }

    @Override
    public StepObjection describeRisk(Step step, Position position) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        return TopicLosses.ofWholeCluster(
                findDatacenter(step, run).orElseThrow(), "Every record there that has not been read");
    }

    @Override
    public boolean covers(Deletable subject, Step step, Position position) {
        return subject instanceof Deletable.Topics topics
                && !(step instanceof TwoClusterStep.LeaveSource)
                && TwoClusterRun.of(position.plan())
                        .flatMap(run -> findDatacenter(step, run))
                        .equals(Optional.of(topics.datacenter()));
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        String datacenter = findDatacenter(step, run).orElseThrow();
        boolean mayHoldData = datacenter.equals(run.source())
                || TwoClusterRun.mayDestinationHoldData(position.plan(), context.notes());
        return step instanceof RetireNodes retire
                ? teardown.check(retire, mayHoldData, context, () -> verifyDrained(datacenter, step, run, context))
                : verifyDrained(datacenter, step, run, context);
    }

    private static Optional<String> findDatacenter(Step step, TwoClusterRun run) {
        if (step instanceof ClearDestination clear) {
            return Optional.of(clear.datacenter());
        }
        return step instanceof DropTopics drop
                ? Optional.of(drop.destination())
                : Stream.of(run.source(), run.destination())
                        .filter(datacenter -> TwoClusterRun.givesUp(step, datacenter))
                        .findFirst();
    }

    /**
     * Returns the outcome that holds the deletion back while the cluster has hidden topics, unread records or recent
     * writes; empty if it may proceed. Topics whose loss an operator has accepted are ignored. The source must
     * also have the same access rules as the destination.
     *
     * <p>Nothing in the cluster is changed. The method stores the end offsets with the run, for later checks and for
     * the report, and records that the new cluster may hold data.
     */
    private Optional<Outcome> verifyDrained(String datacenter, Step step, TwoClusterRun run, StepContext context) {
        ClusterContents contents = clusters.openSide(context, datacenter);
        TopicLosses losses = new TopicLosses(datacenter, step, context);
        Optional<Outcome> hiddenTopicsOutcome = losses.checkLogDirectories(contents);
        DestinationInUse.recordIn(context.notes());
        if (hiddenTopicsOutcome.isPresent()) {
            return hiddenTopicsOutcome;
        }
        List<StepObjection> objections = new ArrayList<>();
        if (datacenter.equals(run.source())) {
            ClusterContents destination = clusters.openSide(context, run.destination());
            objections.addAll(run.listAccessObjections(contents, destination, context));
        }
        // Read the partitions' end offsets last, to minimise the time in which a new write could go unnoticed before
        // the deletion.
        List<GroupState> groups = contents.readGroups();
        Map<PartitionId, LogSpan> logs = new HashMap<>(contents.readLogs());
        logs.keySet().removeIf(partition -> losses.isAccepted(partition.topic()));
        DrainStatus drain = DrainStatus.of(contents, new ConsumptionSnapshot(logs, groups));
        EndOffsets.forgetRecreatedTopics(datacenter, contents.readTopicIds(), context.notes());
        EndOffsets ends = EndOffsets.observe(datacenter, logs, drain.listDrainedTopics(), context);
        drain.listUnreadTopics().stream()
                .filter(topic -> !ends.wasDrained(topic))
                .forEach(topic -> losses.add(topic, "It holds records that no consumer group has committed as read"));
        losses.addRecentWrites(ends, run.quiet());
        context.notes()
                .putMeasurement(
                        "kafka/last-proof/" + datacenter,
                        ends.toMeasurement(
                                losses.nameLastCheck(),
                                "The end offsets were compared with those of every earlier check, and"
                                        + " with the committed offsets of all consumer groups.",
                                List.of(
                                        TopicLosses.describeBlindSpot(run.quiet()),
                                        "A committed offset does not show that the application has"
                                                + " processed the record.",
                                        "Topics that an override named as lost are left out."),
                                context.now()));
        new TreeMap<>(drain.describeLags())
                .forEach((group, lag) -> objections.add(GroupWaivers.toObjection(group, lag)));
        boolean needsQuiet = datacenter.equals(run.source()) || !ends.isUnused();
        return losses.raiseObjections(
                        "The step continues by itself once these objections are resolved. For a topic or a group, move"
                                + " the producers away and let the consumers read to the end.",
                        objections)
                .or(() -> needsQuiet ? losses.awaitQuiet(ends.firstRead(), run.quiet()) : Optional.empty());
    }
}
