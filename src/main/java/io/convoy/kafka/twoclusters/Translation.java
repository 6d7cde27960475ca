package io.convoy.kafka.twoclusters;

import io.convoy.base.Digest;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.ReadingView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The state of MirrorMaker's offset translation for the source's consumer groups.
 *
 * @param translatedGroups descriptions of the groups that have an offset in every partition, with the number of records
 *     that they will read again
 * @param missingByGroup the groups that lack offsets, each with the number of partitions
 * @param digest a value that changes whenever a translated offset changes
 */
record Translation(List<String> found, Map<String, String> missing, String digest) {

    static Translation of(ReadingView source, ReadingView destination, String prefix) {
        List<String> found = new ArrayList<>();
        Map<String, String> missing = new TreeMap<>();
        StringBuilder offsets = new StringBuilder();
        for (GroupState group : source.groups()) {
            GroupState there = destination
                    .group(group.name())
                    .orElseGet(() -> new GroupState(group.name(), 0, Set.of(), Map.of()));
            long needed = needed(source, group).size();
            long lacking = needed(source, group).stream()
                    .filter(partition -> !there.committed().containsKey(copied(partition, prefix)))
                    .count();
            offsets.append(there.name()).append(there.committed());
            if (lacking > 0) {
                missing.put(group.name(), "no translated offset in " + lacking + " of " + needed + " partitions");
            } else if (needed > 0) {
                found.add(group.name() + ": continues in " + Plurals.format(needed, "partition") + ", with "
                        + again(source, destination, group, there, prefix) + " records that it has already read");
            }
        }
        return new Translation(found, missing, Digest.of(offsets.toString()).brief());
    }

    static PartitionId copied(PartitionId partition, String prefix) {
        return new PartitionId(prefix + partition.topic(), partition.partition());
    }

    /**
     * Lists the partitions that need a translated offset. A partition of which the group has read nothing needs none,
     * because the group starts at its beginning.
     */
    private static List<PartitionId> needed(ReadingView source, GroupState group) {
        return group.committed().entrySet().stream()
                .filter(read -> Optional.ofNullable(source.logs().get(read.getKey()))
                        .filter(log -> !log.isEmpty() && read.getValue() > log.start())
                        .isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static long again(
            ReadingView source, ReadingView destination, GroupState group, GroupState there, String prefix) {
        return needed(source, group).stream()
                .mapToLong(partition -> {
                    PartitionId copy = copied(partition, prefix);
                    long unread = source.log(partition).behind(group.readTo(partition));
                    long unreadThere = destination.log(copy).behind(there.readTo(copy));
                    return Math.max(0, unreadThere - unread);
                })
                .sum();
    }
}
