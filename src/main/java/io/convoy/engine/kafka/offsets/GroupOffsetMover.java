package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Set;

/**
 * Gives stopped consumer groups the offsets at which they continue in the other cluster of a MirrorMaker migration. Each
 * method is safe to repeat. A move or rehearsal returns a result for every group.
 */
@Singleton
public final class GroupOffsetMover {
    private final KafkaConnections connections;

    public GroupOffsetMover(KafkaConnections connections) {
        this.connections = connections;
    }

    public Map<String, GroupMove> moveToDestination(MirrorRoute route, Set<String> groups, StepContext context) {
        return GroupTransfer.toDestination(connections, route, context).move(groups);
    }

    /**
     * Moves groups back. The caller must know that what they wrote in the destination is not about to be discarded.
     *
     * @param brokenCopies the topics whose copies may lack records that the source has. In these, a group keeps its offsets in the
     *     source, or starts at the oldest record.
     */
    public Map<String, GroupMove> moveToSource(
            MirrorRoute route, Set<String> groups, Set<String> brokenCopies, StepContext context) {
        return GroupTransfer.toSource(connections, route, brokenCopies, context).move(groups);
    }

    /**
     * Prepares groups that go back without a translation. A partition in which a group has an offset only in the
     * destination, because it is new or the source's offset has expired, gets the source's earliest offset. Otherwise
     * {@code auto.offset.reset} could skip its records. Only changed and refused groups have a result.
     */
    public Map<String, GroupMove> fillSourceOffsets(MirrorRoute route, Set<String> groups, StepContext context) {
        return GroupTransfer.toSource(connections, route, Set.of(), context).fillSourceOffsets(groups);
    }

    /** Translates the present offsets of groups that may still be running, and commits nothing. */
    public Map<String, GroupMove> rehearse(MirrorRoute route, Set<String> groups, StepContext context) {
        return GroupTransfer.toDestination(connections, route, context).rehearse(groups);
    }
}
