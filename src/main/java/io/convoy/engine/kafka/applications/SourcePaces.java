package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The run note with the {@link Pace} of the source's topics and groups. */
record SourcePaces(Instant at, Map<String, Pace> topics, Map<String, Pace> groups) {

    private static final NoteKey<SourcePaces> KEY = new NoteKey<>("kafka/source-paces", SourcePaces.class);

    static SourcePaces load(StepContext context) {
        return context.notes().find(KEY).orElseGet(() -> new SourcePaces(context.now(), Map.of(), Map.of()));
    }

    /** Adds a reading. The paces of released applications stay as they are, for a second attempt. */
    static void observe(ConsumptionSnapshot source, StepContext context) {
        Map<String, Long> ends = source.endOffsetSums();
        Map<String, Long> commits = new TreeMap<>();
        source.groups().forEach(group -> commits.put(group.name(), group.sumCommittedOffsets()));
        Set<String> releasedTopics = new HashSet<>();
        Set<String> releasedGroups = new HashSet<>();
        for (ApplicationProgress released : ApplicationProgress.listIn(context.notes())) {
            released.topics().forEach(topic -> releasedTopics.add(topic.name()));
            released.groups().forEach(group -> releasedGroups.add(group.name()));
        }
        SourcePaces known = load(context);
        NewTopics.observe(ends.keySet(), known, context);
        Duration elapsed = Duration.between(known.at, context.now());
        context.notes()
                .put(
                        KEY,
                        new SourcePaces(
                                context.now(),
                                update(known.topics, ends, releasedTopics, elapsed),
                                update(known.groups, commits, releasedGroups, elapsed)));
    }

    private static Map<String, Pace> update(
            Map<String, Pace> known, Map<String, Long> positions, Set<String> released, Duration elapsed) {
        Map<String, Pace> paces = new TreeMap<>();
        positions.forEach((name, position) -> paces.put(
                name,
                Optional.ofNullable(known.get(name))
                        .map(pace -> released.contains(name) ? pace : pace.observe(position, elapsed))
                        .orElseGet(() -> Pace.begin(position))));
        return paces;
    }
}
