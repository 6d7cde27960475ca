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

/** What the guards read from one Kafka cluster. Every failed read is thrown. */
interface ClusterContents extends LogReader {

    LiveBrokers readBrokers();

    /** See {@link io.convoy.kafka.acls.AclReader#readVisibility(Collection, Set)}. */
    TopicVisibility readVisibility(Collection<Integer> brokers, Set<String> suspects);

    /** Reads the offset range of every partition, except those of internal topics. */
    Map<PartitionId, LogSpan> readLogs();

    List<GroupState> readGroups();

    /** Reads up to which offset MirrorMaker has copied each partition of that source to this cluster. */
    Function<PartitionId, Optional<Long>> readCopiedOffsets(String source);

    /** Lists the topics of those partitions that know an idempotent or transactional producer other than that source's MirrorMaker. */
    Set<String> listTopicsWithOtherProducers(Set<PartitionId> partitions, String source);

    /** Opens the clusters of a run. */
    interface Source {

        /** Opens the one cluster to which old and new brokers belong. */
        ClusterContents openShared(Cluster cluster);

        /** Opens one of two separate clusters. */
        ClusterContents open(Cluster cluster, String datacenter);
    }
}
