package io.convoy.engine.kafka.applications;

import io.convoy.common.base.DurationText;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.twoclusters.DrainStatus;
import io.convoy.engine.kafka.twoclusters.EndOffsets;
import io.convoy.engine.kafka.twoclusters.GroupWaivers;
import io.convoy.engine.kafka.twoclusters.MirrorBacklog;
import io.convoy.engine.kafka.twoclusters.NotedEnds;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TopicSelection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the last records of topics have arrived: in the other cluster if MirrorMaker copies them, and
 * otherwise at their consumer groups. Each reason to wait is an objection that the operator can waive.
 *
 * <p>An instance serves one poll, and all applications that leave the cluster {@code from}.
 */
final class LastRecords {

    /** How long a topic must not grow after its producers are said to have stopped. */
    static final Duration QUIET_TIME = Duration.ofSeconds(5);

    /** The lag per partition above which a drain-out stops no writer. Some consumers commit only every few minutes. */
    private static final long MAX_GROUP_LAG = 10_000;

    private final ClusterPair clusters;
    private final String from;
    private final String to;
    private final boolean isMirrored;
    private final boolean leavesSource;
    private final StepContext context;
    private @Nullable EndOffsets endOffsets;
    private @Nullable NotedEnds notedEnds;
    private @Nullable NewTopics newTopics;

    /** Creates the checks for clients that move in the direction of the run. */
    LastRecords(ClusterPair clusters, String from, String to, boolean isMirrored, StepContext context) {
        this(clusters, from, to, isMirrored, context.direction() == Direction.FORWARD, context);
    }

    LastRecords(
            ClusterPair clusters,
            String from,
            String to,
            boolean isMirrored,
            boolean leavesSource,
            StepContext context) {
        this.clusters = clusters;
        this.from = from;
        this.to = to;
        this.isMirrored = isMirrored;
        this.leavesSource = leavesSource;
        this.context = context;
    }

    Set<String> listTopics(TopicSelection selection) {
        return clusters.listTopics(from).stream()
                .filter(topic -> topic.isIn(selection))
                .map(TopicDefinition::name)
                .collect(Collectors.toSet());
    }

    /** Lists the topics that have grown within the quiet time, which begins at {@code since} at the earliest. */
    List<StepObjection> findGrowing(Set<String> topics, Instant since) {
        if (topics.isEmpty()) {
            return List.of();
        }
        Instant quietSince = context.now().minus(QUIET_TIME);
        List<StepObjection> growing = new ArrayList<>();
        if (endOffsets == null) {
            endOffsets = EndOffsets.observe(from, clusters.readConsumption(from).logs(), Set.of(), context);
        }
        endOffsets.topics().forEach((topic, end) -> {
            if (topics.contains(topic) && (end.since().isAfter(quietSince) || since.isAfter(quietSince))) {
                boolean hasGrownSince = end.since().isAfter(since.plus(QUIET_TIME));
                growing.add(toObjection(
                        topic,
                        "must get no record in " + from + " for " + QUIET_TIME.toSeconds() + " s"
                                + (hasGrownSince ? "; if it keeps growing, find and stop its other producer" : "")));
            }
        });
        return withoutWaived(growing, context);
    }

    /** Lists the reasons why producers that stopped at {@code since} must not write to the other cluster yet. */
    List<StepObjection> findOutstanding(Set<String> topics, Instant since) {
        List<StepObjection> growing = findGrowing(topics, since);
        if (!growing.isEmpty()) {
            return growing;
        }
        return join(findUnarrived(selectLogs(topics)), findUndiscovered(topics));
    }

    /** In a drain-out, a group that finds a topic late could read its records in the destination before those in the source. */
    private List<StepObjection> findUndiscovered(Set<String> topics) {
        if (isMirrored || !leavesSource) {
            return List.of();
        }
        Map<String, Long> ends = sumEnds(topics);
        if (newTopics == null) {
            newTopics = NewTopics.among(
                    clusters.readConsumption(from).endOffsetSums().keySet(), SourcePaces.load(context), context);
        }
        return newTopics.firstSeen().entrySet().stream()
                .filter(topic -> ends.getOrDefault(topic.getKey(), 0L) > 0)
                .map(topic -> toObjection(
                        topic.getKey(),
                        "is new, and groups that subscribe by pattern may need until "
                                + DurationText.formatInstant(topic.getValue().plus(NewTopics.DISCOVERY_TIME))
                                + " to find it"))
                .toList();
    }

    List<StepObjection> findUnarrived(Map<PartitionId, LogSpan> logs) {
        return isMirrored ? findUncopied(logs) : findUnread(logs, group -> true, group -> 0);
    }

    /** Lists the backlogs that would keep an application waiting for long if it stopped now. */
    List<StepObjection> findLongBacklogs(Set<String> topics) {
        Map<PartitionId, LogSpan> noted = noteEnds().limit(selectLogs(topics));
        return isMirrored
                ? findUncopied(noted)
                : join(
                        findUnread(noted, group -> true, group -> group.hasMembers() ? MAX_GROUP_LAG : 0),
                        findUndiscovered(topics));
    }

    /** Returns whether the end offsets have only just been noted, so that a backlog is no sign of a fault. */
    boolean isCopyExpectedToLag() {
        return isMirrored && !noteEnds().areDue();
    }

    private NotedEnds noteEnds() {
        if (notedEnds == null) {
            notedEnds = NotedEnds.observe(
                    clusters.readConsumption(from).logs(), () -> clusters.readStableOffsets(from), from, context);
        }
        return notedEnds;
    }

    List<StepObjection> findUncopied(Map<PartitionId, LogSpan> logs) {
        if (logs.isEmpty()) {
            return List.of();
        }
        return withoutWaived(
                MirrorBacklog.findBacklog(logs, clusters.readCopiedOffsets(from, to), clusters.openLogs(from))
                        .keySet()
                        .stream()
                        .map(PartitionId::topic)
                        .distinct()
                        .map(topic -> toObjection(
                                topic, "has an open transaction, or records that are not copied to " + to + " yet"))
                        .toList(),
                context);
    }

    /**
     * Lists the groups that lag in one of the topics by more than the tolerance. In a rollback, a group that has never
     * read in the destination counts too, because it would miss these records.
     */
    List<StepObjection> findUnread(
            Set<String> topics, Predicate<String> isChecked, ToLongFunction<GroupState> tolerance) {
        return findUnread(selectLogs(topics), isChecked, tolerance);
    }

    private List<StepObjection> findUnread(
            Map<PartitionId, LogSpan> logs, Predicate<String> isChecked, ToLongFunction<GroupState> tolerance) {
        ConsumptionSnapshot here = clusters.readConsumption(from);
        List<GroupState> groups = Stream.concat(
                        here.groups().stream(),
                        clusters.readConsumption(to).groups().stream()
                                .filter(group -> context.direction() == Direction.BACK
                                        && here.findGroup(group.name()).isEmpty())
                                .map(this::toAbsentGroup))
                .filter(group -> isChecked.test(group.name()))
                .toList();
        DrainStatus status = DrainStatus.of(clusters.openLogs(from), new ConsumptionSnapshot(logs, groups));
        Map<String, String> lags = status.describeLags();
        return withoutWaived(
                groups.stream()
                        .filter(group -> status.lagByGroup().getOrDefault(group.name(), Map.of()).values().stream()
                                .anyMatch(lag -> lag > tolerance.applyAsLong(group)))
                        .map(group ->
                                GroupWaivers.toObjection(group.name(), "in " + from + " " + lags.get(group.name())))
                        .toList(),
                context);
    }

    private GroupState toAbsentGroup(GroupState group) {
        Set<String> finished = FinishedReads.listTopics(group, clusters, from, context.notes());
        Set<PartitionId> unread = group.committed().keySet().stream()
                .filter(partition -> !finished.contains(partition.topic()))
                .collect(Collectors.toSet());
        return new GroupState(group.name(), 0, unread, Map.of());
    }

    /** Returns the sum of the end offsets of each of the topics whose order is not waived. */
    Map<String, Long> sumEnds(Set<String> topics) {
        Map<String, Long> ends = new ConsumptionSnapshot(selectLogs(topics), List.of()).endOffsetSums();
        ends.keySet()
                .removeIf(topic ->
                        StepObjections.isWaived(context, toObjection(topic, "").name()));
        return ends;
    }

    /** Returns the evidence for topics of which {@link #findOutstanding} has found nothing. */
    Optional<String> describeArrival(Set<String> topics) {
        return Optional.of(sumEnds(topics).keySet())
                .filter(checked -> !checked.isEmpty())
                .map(checked -> "After " + QUIET_TIME.toSeconds() + " s without a write in " + from
                        + ", the last records of " + MigrationBlocker.abbreviateList(checked)
                        + (isMirrored ? " were in " + to : " were read by every group that is not waived"));
    }

    private Map<PartitionId, LogSpan> selectLogs(Set<String> topics) {
        return clusters.readConsumption(from).selectLogs(topics);
    }

    static StepObjection toObjection(String topic, String detail) {
        return StepObjection.waivable("order", topic, detail);
    }

    static List<StepObjection> withoutWaived(List<StepObjection> objections, StepContext context) {
        return objections.stream()
                .filter(objection -> !StepObjections.isWaived(context, objection.name()))
                .toList();
    }

    static List<StepObjection> join(List<StepObjection> first, List<StepObjection> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    static String describe(List<StepObjection> objections) {
        return MigrationBlocker.abbreviateList(objections.stream()
                .map(objection -> objection.name() + " (" + objection.detail() + ")")
                .toList());
    }
}
