package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The run note with the source's groups that commit without members. Stream processors do so, but resume from their own
 * checkpoints, whose offsets fit only one cluster. The destination cannot tell them apart, because Convoy commits there for every group.
 */
record StandaloneGroups(Set<String> names) {

    private static final NoteKey<StandaloneGroups> KEY =
            new NoteKey<>("kafka/standalone-groups", StandaloneGroups.class);

    static StandaloneGroups load(RunNotes notes) {
        return notes.find(KEY).orElse(new StandaloneGroups(Set.of()));
    }

    /** A group stays listed when the source forgets it. */
    static void observe(List<GroupState> groups, RunNotes notes) {
        Set<String> known = load(notes).names;
        Set<String> names = new TreeSet<>(known);
        for (GroupState group : groups) {
            if (group.isStandalone()) {
                names.add(group.name());
            } else if (group.hasMembers()) {
                names.remove(group.name());
            }
        }
        if (!names.equals(known)) {
            notes.put(KEY, new StandaloneGroups(names));
        }
    }

    static StandaloneGroups of(ApplicationChecks checks) {
        Set<String> names = new TreeSet<>(load(checks.poll().context().notes()).names);
        names.retainAll(checks.application().groups());
        return new StandaloneGroups(names);
    }

    Optional<String> describeTask() {
        return describe(
                "These groups commit without members: %s. Offsets in their own checkpoints, as in Flink or Spark, would skip records in the other cluster."
                        + " Commit before a stop, discard the stored offsets, and start at the group's committed ones, with auto.offset.reset=earliest.");
    }

    Optional<String> describeMissingProof() {
        return describe("commits without members do not show where reading resumed (%s)");
    }

    private Optional<String> describe(String format) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(format.formatted(MigrationBlocker.abbreviateList(names)));
    }
}
