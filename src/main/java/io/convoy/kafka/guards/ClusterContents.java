package io.convoy.kafka.guards;

import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.acls.TopicVisibility;
import io.convoy.kafka.client.LogReader;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.kafka.model.LogSpan;
import io.convoy.kafka.model.PartitionId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Read access to one Kafka cluster for the safety checks that run just before brokers or topics are deleted. A failed
 * read always throws an exception, so that it cannot be mistaken for an empty cluster.
 */
interface ClusterContents extends LogReader {

    LiveBrokers readBrokers();

    /**
     * Reads which topics in these brokers' log directories are hidden from Convoy. See {@link
     * io.convoy.kafka.acls.AclReader#readVisibility(Collection, Set)}.
     */
    TopicVisibility readVisibility(Collection<Integer> brokers, Set<String> previouslyHidden);

    /** Reads the offset range of every partition, except those of internal topics. */
    Map<PartitionId, LogSpan> readLogs();

    List<GroupState> readGroups();

    /**
     * Reads, for each partition of the named source cluster, the offset up to which MirrorMaker has copied it to this
     * cluster.
     */
    Function<PartitionId, Optional<Long>> readCopiedOffsets(String source);

    /**
     * Lists the topics in which one of these partitions has an idempotent or transactional producer other than the
     * given source's MirrorMaker.
     */
    Set<String> listTopicsWithOtherProducers(Set<PartitionId> partitions, String source);

    /** Creates the {@code ClusterContents} for the Kafka clusters that take part in a migration. */
    interface Factory {

        /** Opens the cluster of a migration in which the new brokers join the same cluster as the old ones. */
        ClusterContents openShared(Cluster cluster);

        /** Opens the source or the destination of a two-cluster migration. */
        ClusterContents openSide(Cluster cluster, String datacenter);
    }
}
