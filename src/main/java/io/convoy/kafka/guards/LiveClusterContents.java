package io.convoy.kafka.guards;

import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.acls.AclReader;
import io.convoy.kafka.acls.TopicVisibility;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.TopicAndGroupAdmin;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.kafka.model.LogSpan;
import io.convoy.kafka.model.PartitionId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;

/** Implements {@link ClusterContents} by reading a running cluster. */
record LiveClusterContents(TopicAndGroupAdmin admin) implements ClusterContents {

    static Factory createFactory(KafkaConnections connections) {
        return new Factory() {
            @Override
            public ClusterContents openShared(Cluster cluster) {
                return new LiveClusterContents(connections.getTopicAdmin(cluster));
            }

            @Override
            public ClusterContents openSide(Cluster cluster, String datacenter) {
                return new LiveClusterContents(connections.getTopicAdminForSide(cluster, datacenter));
            }
        };
    }

    @Override
    public LiveBrokers readBrokers() {
        return admin.readLiveBrokers();
    }

    @Override
    public TopicVisibility readVisibility(Collection<Integer> brokers, Set<String> previouslyHidden) {
        return admin.withAdmin(AclReader::new).readVisibility(brokers, previouslyHidden);
    }

    @Override
    public Map<PartitionId, LogSpan> readLogs() {
        return admin.readLogSpans();
    }

    @Override
    public List<GroupState> readGroups() {
        return admin.listConsumerGroups();
    }

    @Override
    public boolean hasNoRecordsBetween(PartitionId partition, long fromOffset, long endOffset) {
        return admin.hasNoRecordsBetween(partition, fromOffset, endOffset);
    }

    @Override
    public Function<PartitionId, Optional<Long>> readCopiedOffsets(String source) {
        return admin.mirrorReader(source).readOffsets()::findCopiedOffset;
    }

    @Override
    public Set<String> listTopicsWithOtherProducers(Set<PartitionId> partitions, String source) {
        List<TopicPartition> topicPartitions = partitions.stream()
                .map(id -> new TopicPartition(id.topic(), id.partition()))
                .toList();
        return admin.withAdmin((client, awaiter) -> {
            Map<Long, String> transactionalIds = new HashMap<>();
            awaiter.await(client.listTransactions().all(), "listing transactions")
                    .forEach(listing -> transactionalIds.put(listing.producerId(), listing.transactionalId()));
            return awaiter
                    .await(client.describeProducers(topicPartitions).all(), "describing producers")
                    .entrySet()
                    .stream()
                    .filter(partition -> partition.getValue().activeProducers().stream()
                            .anyMatch(producer -> isOtherProducer(producer, transactionalIds, source)))
                    .map(partition -> partition.getKey().topic())
                    .collect(Collectors.toSet());
        });
    }

    /**
     * Returns whether the producer is certainly not MirrorMaker. MirrorMaker writes only in transactions, with
     * transactional ids that start with {@code <source>-mm2-}. The result is false for a transactional producer whose
     * transactional id is no longer listed, because it may be an earlier MirrorMaker producer.
     */
    private static boolean isOtherProducer(ProducerState producer, Map<Long, String> transactionalIds, String source) {
        String id = transactionalIds.get(producer.producerId());
        return id == null
                ? producer.coordinatorEpoch().isEmpty()
                        && producer.currentTransactionStartOffset().isEmpty()
                : !id.startsWith(source + "-mm2-");
    }
}
