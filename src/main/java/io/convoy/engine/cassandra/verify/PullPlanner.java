package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.streams.PullPair;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Splits the pulls of a batch into repair commands. The same ring always gives the same commands in the same order. */
final class PullPlanner {

    private PullPlanner() {}

    static List<RepairCommand> planCommands(PullJob job, List<PullPair> pairs, RepairSize size) {
        RingBatch batch = new RingBatch(
                job.batch(),
                PullJob.countBatches(job.bytesPerNode()),
                Long.SIZE - Integer.numberOfTrailingZeros(job.sectors()));
        List<RepairCommand> commands = new ArrayList<>();
        for (PullPair pair : pairs) {
            List<TokenRange> ranges = pair.ranges().stream()
                    .flatMap(range -> batch.intersect(range).stream())
                    .toList();
            CoordinatorRanges.ReplicaGroup group =
                    new CoordinatorRanges.ReplicaGroup(Set.of(pair.target(), pair.source()), ranges);
            commands.addAll(RepairCommandPlanner.planCommands(
                    job.keyspace(), List.of(new CoordinatorRanges(pair.target(), List.of(group))), size));
        }
        return sortByBacklog(commands);
    }

    /** Puts those commands first whose nodes have the most left to read, because the batch ends with its busiest node. */
    private static List<RepairCommand> sortByBacklog(List<RepairCommand> commands) {
        Map<String, Long> backlogs = new HashMap<>();
        return commands.stream()
                .sorted(Comparator.comparingLong(RepairCommand::bytesPerNode))
                .map(command -> Map.entry(
                        command,
                        command.nodes().stream()
                                .mapToLong(node -> backlogs.merge(node, command.bytesPerNode(), Long::sum))
                                .max()
                                .orElse(0)))
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
