package io.convoy.engine.kafka.partitions;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The run note with the brokers that were missing for so long that Convoy's reassignments left them out. After their
 * return, such a shorter list of replicas would look like a lower replication factor.
 */
record DroppedBrokers(Set<Integer> ids) {

    private static final NoteKey<DroppedBrokers> KEY = new NoteKey<>("kafka/dropped-brokers", DroppedBrokers.class);

    static DroppedBrokers load(RunNotes notes) {
        return notes.find(KEY).orElse(new DroppedBrokers(Set.of()));
    }

    /** Returns whether a broker is new. The note must then be stored before a reassignment leaves it out. */
    static boolean add(Collection<BrokerId> brokers, RunNotes notes) {
        Set<Integer> all = new TreeSet<>(load(notes).ids());
        boolean hasGrown = all.addAll(brokers.stream().map(BrokerId::value).toList());
        if (hasGrown) {
            notes.put(KEY, new DroppedBrokers(all));
        }
        return hasGrown;
    }

    /** Returns the decision with the lists of replicas that only these brokers' absence explains. */
    AssignmentDecision explain(AssignmentDecision decision, List<PartitionState> partitions) {
        if (ids.isEmpty()) {
            return decision;
        }
        Set<BrokerId> dropped = ids.stream().map(BrokerId::new).collect(Collectors.toSet());
        return decision.withObserved(partitions.stream()
                .filter(partition -> decision.hasChangedReplicationFactor(partition, Set.of())
                        && !decision.hasChangedReplicationFactor(partition, dropped))
                .collect(Collectors.toMap(
                        PartitionState::id,
                        partition -> partition.reportedReplicas().assigned())));
    }
}
