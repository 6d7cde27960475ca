package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.kafka.connection.OwnedTopics;
import io.convoy.engine.kafka.connection.TenantAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides, for one poll, which of the source's topic settings the destination gets.
 *
 * <ul>
 * <li>A new topic gets all of them once.
 * <li>After its writer's release, only the values that Convoy set temporarily are replaced.
 * <li>A change that may delete records is made only to a new, empty topic. Otherwise it is an objection.
 * <li>A retention that was copied during a purge is an objection until the purge has ended.
 * </ul>
 */
final class SettingAlignment {

    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);
    private static final NoteKey<TopicNames> CONFIGURED_KEY =
            new NoteKey<>("kafka/configured-topics", TopicNames.class);

    /** Convoy 0.3.0 listed here the topics that it had created but not yet configured. */
    private static final NoteKey<TopicNames> UNFINISHED_KEY =
            new NoteKey<>("kafka/unfinished-topics", TopicNames.class);

    record TopicNames(Set<String> names) {}

    /** Which settings of a topic follow the source between its first alignment and its release. */
    enum Extent {
        /** All of them, in a {@code MakeTopics} step. */
        STEP,
        /** Those that MirrorMaker would synchronise. Without it, only a longer retention. */
        BETWEEN_STEPS
    }

    /** The changes that Convoy may make, and the objections to the others. */
    final class Result {

        private final TopicDiff diff;
        private final List<StepObjection> objections;

        private Result(TopicDiff diff, List<StepObjection> objections) {
            this.diff = diff;
            this.objections = objections;
        }

        TopicDiff diff() {
            return diff;
        }

        List<StepObjection> objections() {
            return objections;
        }

        /** Creates a batch of the missing topics, or updates the topics if none is missing. */
        void applyChanges() {
            if (diff.toCreate().isEmpty()) {
                updateTopics();
            } else {
                destination.createTopics(diff.toCreate().stream()
                        .limit(TenantAdmin.TOPICS_PER_REQUEST)
                        .toList());
            }
        }

        void updateTopics() {
            if (!diff.toGrow().isEmpty()) {
                destination.increasePartitions(diff.toGrow());
            }
            if (!diff.toConfigure().isEmpty()) {
                configureTopics(diff.toConfigure());
            }
        }

        Optional<Outcome> raise(StepContext context) {
            return StepObjections.raise(
                    KafkaCode.TOPIC_SETTINGS_UNSAFE,
                    context,
                    "Convoy does not copy topic settings that could delete records",
                    objections,
                    BLOCKED_POLL_INTERVAL);
        }
    }

    private final MakeTopics step;
    private final Extent extent;
    private final StepContext context;
    private final TopicAndGroupAdmin destination;
    private final Predicate<TopicDefinition> isReleased;
    private @Nullable Map<String, Long> endOffsetSums;

    SettingAlignment(MakeTopics step, Extent extent, StepContext context, TopicAndGroupAdmin destination) {
        this.step = step;
        this.extent = extent;
        this.context = context;
        this.destination = destination;
        this.isReleased = TopicOwnership.loadReleaseFilter(context.notes());
    }

    /** Compares the topics, and records those that have got their first settings. */
    Result compare(List<TopicDefinition> desired, List<TopicDefinition> actual, int brokerCount) {
        TopicDiff all = TopicDiff.of(desired, actual, brokerCount);
        Optional<Set<String>> stored = findNames(CONFIGURED_KEY);
        Set<String> known = stored.orElseGet(() -> assumeConfigured(actual));
        Set<String> configured = new TreeSet<>();
        Map<String, Map<String, String>> allowed = new TreeMap<>();
        List<StepObjection> objections = new ArrayList<>();
        Set<String> desiredNames = desired.stream().map(TopicDefinition::name).collect(Collectors.toSet());
        for (TopicDefinition topic : actual) {
            boolean isNew = !known.contains(topic.name());
            Map<String, String> changes = new TreeMap<>(all.toConfigure().getOrDefault(topic.name(), Map.of()));
            changes.entrySet()
                    .removeIf(change ->
                            !isNew && !isMarker(topic, change) && !follows(topic, change.getKey(), change.getValue()));
            Optional<StepObjection> objection = withholdDeletions(topic, isNew, changes);
            objection.ifPresent(objections::add);
            if (objection.isEmpty() && desiredNames.contains(topic.name())) {
                objectToPurge(topic).ifPresent(objections::add);
            }
            if (!changes.isEmpty()) {
                allowed.put(topic.name(), changes);
            }
            if (!isNew || (changes.isEmpty() && objection.isEmpty())) {
                configured.add(topic.name());
            }
        }
        if (!stored.equals(Optional.of(configured))) {
            context.notes().put(CONFIGURED_KEY, new TopicNames(configured));
        }
        return new Result(
                new TopicDiff(all.toCreate(), all.toGrow(), allowed, all.conflicts(), all.unsupportedKeys()),
                objections);
    }

    private void configureTopics(Map<String, Map<String, String>> allowed) {
        DeletionProof.issue(
                subject -> subject instanceof Deletable.RetainedRecords records
                        && records.newSettings().equals(allowed.get(records.topic())),
                proof -> {
                    destination.configureTopics(allowed, proof);
                    return allowed;
                });
    }

    private Optional<Set<String>> findNames(NoteKey<TopicNames> key) {
        return context.notes().find(key).map(TopicNames::names);
    }

    /** Topics that exist before the first comparison may be in use, unless the run has just adopted them. */
    private Set<String> assumeConfigured(List<TopicDefinition> actual) {
        Set<String> adopted = OwnedTopics.load(context.notes()).borrowed();
        Set<String> unfinished = findNames(UNFINISHED_KEY).orElse(Set.of());
        return actual.stream()
                .map(TopicDefinition::name)
                .filter(name -> !unfinished.contains(name) && !adopted.contains(name))
                .collect(Collectors.toSet());
    }

    private boolean follows(TopicDefinition topic, String key, String value) {
        if (isReleased.test(topic)) {
            return extent == Extent.STEP
                    && step.prefix().isEmpty()
                    && (valueOf(topic, key)
                                    .equals(MirrorSettings.timestampPreservingSettings()
                                            .get(key))
                            || RecordSizeLimit.isLifted(key, valueOf(topic, key)));
        }
        return extent == Extent.STEP
                || (step.forCopies().isPresent() && MirrorSettings.isSynchronised(key))
                || RetentionSettings.keepsRecordsLonger(key, valueOf(topic, key), value);
    }

    private boolean isMarker(TopicDefinition topic, Map.Entry<String, String> change) {
        return change.getKey().equals(TenantTopics.MARKER_KEY)
                && TenantTopics.toggleMarker(valueOf(topic, change.getKey()), context.run())
                        .equals(change.getValue());
    }

    /** Removes the changes that may delete records, and returns the objection to them unless it is waived. */
    private Optional<StepObjection> withholdDeletions(
            TopicDefinition topic, boolean isNew, Map<String, String> changes) {
        List<String> keys = changes.entrySet().stream()
                .filter(change -> !isMarker(topic, change)
                        && RetentionSettings.mayDeleteRecords(
                                change.getKey(), valueOf(topic, change.getKey()), change.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (keys.isEmpty() || (isNew && isUnused(topic))) {
            return Optional.empty();
        }
        String description = keys.stream()
                .map(key -> key + " from " + valueOf(topic, key) + " to " + changes.get(key))
                .collect(Collectors.joining(", "));
        keys.forEach(changes::remove);
        return objectUnlessWaived(
                topic,
                "Changing " + description + " could delete records in " + step.destination()
                        + ". Make that change there with kafka-configs.sh, or waive this to keep the present values");
    }

    /** After the writer's release, the end of a purge in the source would no longer reach the destination. */
    private Optional<StepObjection> objectToPurge(TopicDefinition topic) {
        return RetentionSettings.findPurgingLimit(topic.settings())
                .filter(limit -> !isReleased.test(topic))
                .flatMap(limit -> objectUnlessWaived(
                        topic,
                        "It has " + limit + ", as during a purge, and would keep that in " + step.destination()
                                + ". Restore its usual retention in " + step.source()
                                + ", or waive this to keep the value"));
    }

    private Optional<StepObjection> objectUnlessWaived(TopicDefinition topic, String text) {
        return Optional.of(StepObjection.waivable("retention", topic.name(), text))
                .filter(objection -> !StepObjections.isWaived(context, objection.name()));
    }

    private boolean isUnused(TopicDefinition topic) {
        if (endOffsetSums == null) {
            endOffsetSums = new ConsumptionSnapshot(destination.readLogSpans(), List.of()).endOffsetSums();
        }
        return endOffsetSums.getOrDefault(topic.name(), -1L) == 0;
    }

    private static String valueOf(TopicDefinition topic, String key) {
        return topic.settings().getOrDefault(key, "");
    }
}
