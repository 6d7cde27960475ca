package io.convoy.engine.kafka.clients;

import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The consumer groups that had members before the first leader moved, with their members' hosts. */
public record ActiveGroups(Map<String, Set<String>> hostsByGroup) {

    private static final NoteKey<ActiveGroups> KEY = new NoteKey<>("kafka-clients/active-groups", ActiveGroups.class);

    public static void recordOnce(RunNotes notes, Supplier<List<GroupMember>> members) {
        if (notes.find(KEY).isEmpty()) {
            notes.put(
                    KEY,
                    new ActiveGroups(members.get().stream()
                            .collect(Collectors.groupingBy(
                                    GroupMember::group, Collectors.mapping(GroupMember::host, Collectors.toSet())))));
        }
    }

    /** Lists the groups that have lost all members. They may have died of the move, so they do not count as moved. */
    public static List<StepObjection> listVanished(RunNotes notes, Stream<GroupMember> present) {
        Map<String, Set<String>> vanished =
                new TreeMap<>(notes.find(KEY).map(ActiveGroups::hostsByGroup).orElse(Map.of()));
        present.map(GroupMember::group).forEach(vanished::remove);
        return vanished.entrySet().stream()
                .map(group -> StepObjection.waivable(
                        "group",
                        group.getKey(),
                        "it had members at " + MigrationBlocker.abbreviateList(new TreeSet<>(group.getValue()))
                                + " before the leaders moved, and has none now"))
                .toList();
    }
}
