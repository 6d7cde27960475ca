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

/** The reads that deletion guards make on one Kafka cluster. A failed read always throws an exception. */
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

    /** Reads up to which offset MirrorMaker has copied each partition of the given source to this cluster. */
    Function<PartitionId, Optional<Long>> readCopiedOffsets(String source);

    /**
     * Lists the topics in which one of these partitions has an idempotent or transactional producer other than the
     * given source's MirrorMaker.
     */
    Set<String> listTopicsWithOtherProducers(Set<PartitionId> partitions, String source);

    /** Opens the clusters of a run. */
    interface Factory {

        /** Opens the one cluster to which old and new brokers belong. */
        ClusterContents openShared(Cluster cluster);

        /** Opens the source or the destination of a two-cluster migration. */
        ClusterContents openSide(Cluster cluster, String datacenter);
    }
}
