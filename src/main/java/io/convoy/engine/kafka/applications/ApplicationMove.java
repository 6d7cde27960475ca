package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.model.GroupState;
import io.convoy.inventory.applications.ClientPatterns;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How far one application has moved. It is a run note, so that it outlasts the step.
 *
 * @param returns how often the application has gone back to the source
 * @param isReturning whether it is on its way back
 * @param since when the stage began
 * @param patterns its patterns when it stopped or was released; later edits of the application do not affect its move
 * @param subscriptions the topics of each of its groups that had members in the source when it was first asked
 * @param movedGroups the topics of each group whose offsets are in the destination; the source forgets it after a week
 * @param finalEnds the sum of the end offsets of each of its ordered topics when it was released
 * @param evidence what was proven before its release
 */
record ApplicationMove(
        String name,
        int returns,
        boolean isReturning,
        Stage stage,
        Instant since,
        Optional<ClientPatterns> patterns,
        Map<String, Set<String>> subscriptions,
        Map<String, Set<String>> movedGroups,
        Map<String, Long> finalEnds,
        List<String> evidence) {

    private static final NoteKey<ApplicationMove> KEY = new NoteKey<>("kafka/application-move", ApplicationMove.class);

    /** The stages of a move in either direction. An application that needs no stop skips the second and third. */
    enum Stage {
        PENDING,
        STOPPING,
        STOPPED,
        /** It has been asked to use the other cluster. */
        RELEASED,
        PROVEN
    }

    static ApplicationMove pending(String name, int returns, Instant now) {
        return new ApplicationMove(
                name, returns, false, Stage.PENDING, now, Optional.empty(), Map.of(), Map.of(), Map.of(), List.of());
    }

    static List<ApplicationMove> listIn(RunNotes notes) {
        return notes.findAll(KEY);
    }

    void storeIn(RunNotes notes) {
        notes.put(KEY.child(name), this);
    }

    boolean hasReached(Stage other) {
        return stage.compareTo(other) >= 0;
    }

    /** Returns whether it is proven in the destination. */
    boolean hasMoved() {
        return !isReturning && stage == Stage.PROVEN;
    }

    /** Returns whether it has not been asked to move, or is proven in the source again. */
    boolean isInSource() {
        return stage == (isReturning ? Stage.PROVEN : Stage.PENDING);
    }

    boolean hasGoneBack() {
        return !hasMoved() && (isReturning || returns > 0);
    }

    boolean mayUseDestination() {
        return isReturning ? stage != Stage.PROVEN : hasReached(Stage.RELEASED);
    }

    /** Returns a key that differs for every question that the application can be asked. */
    String questionKey() {
        return (stage == Stage.STOPPING ? "stop" : "start") + (isReturning ? "-back-" : "-") + (returns + 1);
    }

    ApplicationMove enter(Stage next, Instant now) {
        return new ApplicationMove(
                name, returns, isReturning, next, now, patterns, subscriptions, movedGroups, finalEnds, evidence);
    }

    /** Begins the way back. An application that was never released has nothing to stop in the destination. */
    ApplicationMove turnBack(Instant now) {
        Stage first =
                hasReached(Stage.RELEASED) ? Stage.PENDING : stage == Stage.STOPPED ? Stage.STOPPED : Stage.RELEASED;
        return new ApplicationMove(
                name, returns, true, first, now, patterns, subscriptions, movedGroups, Map.of(), List.of());
    }

    ApplicationMove release(Map<String, Long> ends, Instant now) {
        return new ApplicationMove(
                name, returns, isReturning, Stage.RELEASED, now, patterns, subscriptions, movedGroups, ends, evidence);
    }

    ApplicationMove withEvidence(String line) {
        List<String> lines = Stream.concat(evidence.stream(), Stream.of(line)).toList();
        return new ApplicationMove(
                name, returns, isReturning, stage, since, patterns, subscriptions, movedGroups, finalEnds, lines);
    }

    ApplicationMove withOffsetsMoved(String group, Set<String> topics) {
        Map<String, Set<String>> groups = new TreeMap<>(movedGroups);
        if (isReturning) {
            groups.remove(group);
        } else {
            groups.put(group, topics);
        }
        return new ApplicationMove(
                name, returns, isReturning, stage, since, patterns, subscriptions, groups, finalEnds, evidence);
    }

    /** Returns a copy with the application's present patterns, and with the topics that its active groups are reading. */
    ApplicationMove withClients(Optional<ClientPatterns> present, Set<String> groups, List<GroupState> activeGroups) {
        Map<String, Set<String>> seen = new TreeMap<>(stage == Stage.PENDING ? Map.of() : subscriptions);
        seen.keySet().retainAll(groups);
        boolean takesNewGroups = seen.isEmpty();
        for (GroupState group : activeGroups) {
            Set<String> topics = new TreeSet<>(group.assignedTopics());
            topics.addAll(seen.getOrDefault(group.name(), Set.of()));
            if (takesNewGroups || seen.containsKey(group.name())) {
                seen.put(group.name(), topics);
            }
        }
        return new ApplicationMove(
                name, returns, isReturning, stage, since, present, seen, movedGroups, finalEnds, evidence);
    }
}
