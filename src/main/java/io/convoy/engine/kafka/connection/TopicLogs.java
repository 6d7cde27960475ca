package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;

/** Read access to the user topics of one cluster and to their offsets. A failed read always throws an exception. */
public interface TopicLogs extends LogReader {

    /** Stands for the id of a topic in a cluster that has no topic ids, which Kafka 2.8 introduced. */
    String NO_ID = "";

    /** Reads the offset range of every partition. */
    Map<PartitionId, LogSpan> readLogs();

    /** Reads the id of every topic, by name. */
    Map<String, String> readTopicIds();

    /** Reads the last stable offset of every partition, below which no transaction is open. */
    Map<PartitionId, Long> readStableOffsets();

    /**
     * Reads, for each partition of the named source cluster, the offset up to which MirrorMaker has copied it to this
     * cluster.
     */
    Function<PartitionId, Optional<Long>> readCopiedOffsets(String source);

    /** Counts the transactional producers that the partition remembers; empty if the cluster cannot report them. */
    OptionalInt countTransactionalProducers(PartitionId partition);

    /** Lists the compacted ones among the topics that were last read, without reading the settings of the skipped ones. */
    List<TopicDefinition> listCompactedTopics(Set<String> skipped);

    List<GroupState> readGroups();

    /**
     * Lists the topics in which one of these partitions has an idempotent or transactional producer other than the
     * given source's MirrorMaker.
     */
    Set<String> listTopicsWithOtherProducers(Set<PartitionId> partitions, String source);

    /** Lists the partitions with a producer that is certainly not MirrorMaker, even if its transactional ids are hidden. */
    Set<PartitionId> listPartitionsWithKnownClients(Set<PartitionId> partitions, String source);

    /** Returns a reader of records. Each of its reads borrows a consumer, and returns it. */
    RecordLogs openRecords();
}
