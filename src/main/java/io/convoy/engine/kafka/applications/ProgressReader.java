package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.applications.ApplicationProgress.GroupProgress;
import io.convoy.engine.kafka.applications.ApplicationProgress.TopicProgress;
import io.convoy.engine.kafka.connection.LogReader;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.twoclusters.GroupWaivers;
import io.convoy.engine.kafka.twoclusters.MirrorBacklog;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Updates the {@link ApplicationProgress} of released applications from one poll's view of both clusters. */
final class ProgressReader {

    /** MirrorMaker's last records and markers may be missing in the reading that first finds them recorded as copied. */
    private static final int COPIED_READINGS = 2;

    private final ClientRoute route;
    private final ClusterPair clusters;
    private final StepContext context;
    private @Nullable SourcePaces sourcePaces;

    ProgressReader(ClientRoute route, ClusterPair clusters, StepContext context) {
        this.route = route;
        this.clusters = clusters;
        this.context = context;
    }

    /** Begins to observe those of the application's groups and topics that are not observed yet. */
    ApplicationProgress track(
            ApplicationUse application,
            ApplicationMove move,
            Set<String> output,
            Set<String> abandonedTopics,
            boolean isStarted) {
        Optional<ApplicationProgress> known = ApplicationProgress.find(context.notes(), application.name());
        Map<String, GroupProgress> groups = new TreeMap<>();
        Map<String, TopicProgress> topics = new TreeMap<>();
        known.ifPresent(progress -> {
            progress.groups().forEach(group -> groups.put(group.name(), group));
            progress.topics().forEach(topic -> topics.put(topic.name(), topic));
        });
        Set<String> groupNames = route.prefix().isPresent() ? move.movedGroups().keySet() : application.groups();
        if (!groups.keySet().containsAll(groupNames) || !topics.keySet().containsAll(output)) {
            SourcePaces paces = loadSourcePaces();
            // The poll's snapshot may be older than the offsets that Convoy has committed.
            List<GroupState> committed =
                    groupNames.isEmpty() ? List.of() : clusters.readCurrentGroups(route.destination());
            groupNames.forEach(name -> groups.computeIfAbsent(name, key -> beginGroup(name, move, paces, committed)));
            output.forEach(name -> topics.computeIfAbsent(
                    name, key -> beginTopic(name, false, FirstRequest.measureAge(move, context))));
        }
        topics.keySet().retainAll(output);
        topics.replaceAll((name, topic) -> new TopicProgress(
                name, abandonedTopics.contains(name), topic.sourceEnd(), topic.copiedReadings(), topic.growth()));
        ApplicationProgress tracked = new ApplicationProgress(
                application.name(),
                known.map(ApplicationProgress::at).orElse(context.now()),
                isStarted || known.filter(ApplicationProgress::isStarted).isPresent(),
                application.isProcessor() && application.connectClusters().isEmpty(),
                List.copyOf(groups.values()),
                List.copyOf(topics.values()));
        tracked.storeIn(context.notes());
        return tracked;
    }

    /** Begins the progress of the groups that used to commit in the source. One that has already crashed has offsets, but no members. */
    List<GroupProgress> beginActiveGroups(Duration stoppedFor) {
        return clusters.readConsumption(route.destination()).groups().stream()
                .map(group -> new GroupProgress(
                        group.name(),
                        group.assignedTopics().isEmpty() ? group.topics() : group.assignedTopics(),
                        Instant.EPOCH,
                        OffsetProgress.begin(
                                findExpectation(
                                        loadSourcePaces().groups(), group.name(), group.hasMembers(), stoppedFor),
                                group.sumCommittedOffsets())))
                .filter(group -> group.commits().expectation().isPresent())
                .map(group -> observeGroup(group, true, Duration.ZERO))
                .toList();
    }

    /** Begins the progress of the topics that used to grow in the source, except those of services. */
    List<TopicProgress> beginGrowingTopics(Duration stoppedFor) {
        return clusters.listTopics(route.source()).stream()
                .filter(topic -> !topic.isServiceTopic())
                .map(topic -> beginTopic(topic.name(), true, stoppedFor))
                .filter(topic -> topic.growth().expectation().isPresent())
                .map(topic -> observeTopic(topic, true, Duration.ZERO))
                .toList();
    }

    /** Adds this poll's reading to topics whose producers need not have moved yet. */
    List<TopicProgress> observeTopics(List<TopicProgress> known) {
        return known.stream()
                .map(topic -> observeTopic(topic, false, Duration.ZERO))
                .toList();
    }

    private SourcePaces loadSourcePaces() {
        if (sourcePaces == null) {
            sourcePaces = SourcePaces.load(context);
        }
        return sourcePaces;
    }

    private GroupProgress beginGroup(String name, ApplicationMove move, SourcePaces paces, List<GroupState> committed) {
        Set<String> topics = new TreeSet<>();
        move.subscriptions()
                .getOrDefault(name, move.movedGroups().getOrDefault(name, Set.of()))
                .forEach(topic -> topics.addAll(List.of(topic, route.prefix().orElse("") + topic)));
        return new GroupProgress(
                name,
                topics,
                context.now(),
                OffsetProgress.begin(
                        findExpectation(
                                paces.groups(),
                                name,
                                move.subscriptions().containsKey(name),
                                FirstRequest.measureAge(move, context)),
                        committed.stream()
                                .filter(group -> group.name().equals(name))
                                .mapToLong(GroupState::sumCommittedOffsets)
                                .sum()));
    }

    private TopicProgress beginTopic(String name, boolean isAbandoned, Duration stoppedFor) {
        return new TopicProgress(
                name,
                isAbandoned,
                sumEnds(route.source(), name),
                0,
                OffsetProgress.begin(
                        findExpectation(loadSourcePaces().topics(), name, false, stoppedFor),
                        sumEnds(route.destination(), name)));
    }

    private static Optional<Pace.Expectation> findExpectation(
            Map<String, Pace> paces, String name, boolean hasMembers, Duration stoppedFor) {
        return Optional.ofNullable(paces.get(name)).flatMap(pace -> pace.toExpectation(hasMembers, stoppedFor));
    }

    /** Adds this poll's reading, unless it has been added. */
    ApplicationProgress observe(ApplicationProgress known) {
        if (!context.now().isAfter(known.at())) {
            return known;
        }
        Duration elapsed = Duration.between(known.at(), context.now());
        List<GroupProgress> groups = known.groups().stream()
                .map(group -> observeGroup(group, known.isStarted(), elapsed))
                .toList();
        boolean isOutputDue =
                known.isStarted() && (!known.isProcessor() || groups.stream().anyMatch(this::hasJustAdvanced));
        ApplicationProgress updated = new ApplicationProgress(
                known.name(),
                context.now(),
                known.isStarted(),
                known.isProcessor(),
                groups,
                known.topics().stream()
                        .map(topic -> observeTopic(topic, isOutputDue, elapsed))
                        .toList());
        updated.storeIn(context.notes());
        return updated;
    }

    private boolean hasJustAdvanced(GroupProgress group) {
        return group.commits().hasAdvanced()
                && context.now().isBefore(group.advancedAt().plus(Pace.MIN_TIMEOUT.dividedBy(2)));
    }

    private GroupProgress observeGroup(GroupProgress known, boolean isStarted, Duration elapsed) {
        if (known.advancedAt().equals(context.now())) {
            return known;
        }
        GroupState group = clusters.readConsumption(route.destination())
                .findGroup(known.name())
                .orElseGet(() -> new GroupState(known.name(), 0, Set.of(), Map.of()));
        OffsetProgress commits = known.commits();
        long position = group.sumCommittedOffsets();
        long advance = position - commits.position();
        // A consumer that fails at its first record may still pass one transaction marker in each partition.
        boolean isAdvance = advance > 0
                && (commits.hasAdvanced()
                        || advance > group.committed().size()
                        || !hasUnreadRecords(group, known.topics()));
        if (isStarted && commits.isGap(elapsed) && isCommitDue(known, group)) {
            return new GroupProgress(
                    known.name(), known.topics(), known.advancedAt(), commits.resumeAt(position, isAdvance, elapsed));
        }
        if (isAdvance) {
            return new GroupProgress(known.name(), known.topics(), context.now(), commits.advanceTo(position));
        }
        boolean isDue = isStarted && isCommitDue(known, group);
        return new GroupProgress(
                known.name(), known.topics(), known.advancedAt(), commits.stayAt(position, isDue, elapsed));
    }

    private boolean isCommitDue(GroupProgress known, GroupState group) {
        return known.commits().expectation().isPresent()
                && !hasJustAdvanced(known)
                && !StepObjections.isWaived(
                        context, GroupWaivers.toObjection(known.name(), "").name())
                && hasUnreadRecords(group, known.topics());
    }

    /** A lag of one offset is not examined, because every copy ends with a marker. */
    private boolean hasUnreadRecords(GroupState group, Set<String> topics) {
        LogReader reader = clusters.openLogs(route.destination());
        return topics.stream()
                .flatMap(topic -> selectLogs(route.destination(), topic).entrySet().stream())
                .anyMatch(entry -> {
                    LogSpan log = entry.getValue();
                    long lag = log.lagFrom(group.committed()
                            .getOrDefault(entry.getKey(), route.prefix().isPresent() ? log.end() : log.start()));
                    return lag > 1 && !reader.hasNoRecordsBetween(entry.getKey(), log.end() - lag, log.end());
                });
    }

    /** Growth counts only while MirrorMaker has nothing to copy into the topic. */
    private TopicProgress observeTopic(TopicProgress known, boolean isOutputDue, Duration elapsed) {
        String name = known.name();
        long sourceEnd = sumEnds(route.source(), name);
        long end = sumEnds(route.destination(), name);
        int readings = sourceEnd == known.sourceEnd() ? known.copiedReadings() : 0;
        OffsetProgress growth = known.growth();
        if (route.prefix().equals(Optional.of("")) && readings < COPIED_READINGS) {
            growth = OffsetProgress.begin(growth.expectation(), end);
            if (sourceEnd == known.sourceEnd() && (readings > 0 || isCopied(name))) {
                readings++;
            }
        }
        boolean isDue = isOutputDue
                && known.isAbandoned()
                && !selectLogs(route.source(), name).isEmpty()
                && (readings == COPIED_READINGS
                        || !StepObjections.isWaived(
                                context, LastRecords.toObjection(name, "").name()));
        boolean isAdvance = end > growth.position();
        if (isDue && growth.isGap(elapsed)) {
            growth = growth.resumeAt(end, isAdvance, elapsed);
        } else {
            growth = isAdvance ? growth.advanceTo(end) : growth.stayAt(end, isDue, elapsed);
        }
        return new TopicProgress(name, known.isAbandoned(), sourceEnd, readings, growth);
    }

    /** An offset beyond the end is that of a deleted topic, and MirrorMaker will copy the new one from its start. */
    private boolean isCopied(String topic) {
        Map<PartitionId, LogSpan> logs = selectLogs(route.source(), topic);
        Function<PartitionId, Optional<Long>> copied = clusters.readCopiedOffsets(route.source(), route.destination());
        return MirrorBacklog.findBacklog(
                        logs,
                        id -> copied.apply(id)
                                .filter(offset -> offset
                                        <= Objects.requireNonNull(logs.get(id)).end()),
                        clusters.openLogs(route.source()))
                .isEmpty();
    }

    private long sumEnds(String datacenter, String topic) {
        return selectLogs(datacenter, topic).values().stream()
                .mapToLong(LogSpan::end)
                .sum();
    }

    private Map<PartitionId, LogSpan> selectLogs(String datacenter, String topic) {
        return clusters.readConsumption(datacenter).selectLogs(Set.of(topic));
    }
}
