package io.convoy.engine.kafka.network;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.common.base.RunId;
import io.convoy.engine.kafka.connection.ClusterStateReader;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.sharedcluster.NetworkProofSteps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The topic with which one run tests replication. Each partition has a replica on every broker, and another leader. */
public record ProbeTopic(String name, Admin admin, ClusterStateReader.FutureAwaiter awaiter) {

    /** A record of this size needs many packets of the full size. */
    static final int RECORD_BYTES = 64 * 1024;

    static ProbeTopic of(RunId run, LiveCluster cluster) {
        return cluster.withAdmin(
                (admin, awaiter) -> new ProbeTopic(NetworkProofSteps.nameProbeTopic(run), admin, awaiter));
    }

    /** Creates the topic unless it exists. The partition with a broker's index in the list prefers that broker as its leader. */
    void create(List<Integer> brokers) {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        for (int partition = 0; partition < brokers.size(); partition++) {
            List<Integer> rotated = new ArrayList<>(brokers);
            Collections.rotate(rotated, -partition);
            replicas.put(partition, rotated);
        }
        NewTopic topic = new NewTopic(name, replicas)
                .configs(Map.of("cleanup.policy", "delete", "compression.type", "uncompressed"));
        awaitUnless(
                TopicExistsException.class, admin.createTopics(List.of(topic)).all(), "creating the topic " + name);
    }

    boolean isListed() {
        return awaiter.await(admin.listTopics().names(), "listing topics").contains(name);
    }

    @NeedsNoProof("The topic is named after the run, and holds only its test records.")
    void delete() {
        awaitUnless(
                UnknownTopicOrPartitionException.class,
                admin.deleteTopics(List.of(name)).all(),
                "deleting the topic " + name);
    }

    /** Returns the partitions by their numbers. */
    Map<Integer, TopicPartitionInfo> readPartitions() {
        return awaiter
                .await(admin.describeTopics(List.of(name)).allTopicNames(), "describing the topic " + name)
                .values()
                .stream()
                .flatMap(topic -> topic.partitions().stream())
                .collect(Collectors.toMap(TopicPartitionInfo::partition, partition -> partition));
    }

    /** Returns the size of each replica, by broker and partition. The in-sync lists would prove nothing: they start out complete. */
    Map<Integer, Map<Integer, Long>> readSizes(Collection<Integer> brokers) {
        Map<Integer, Map<Integer, Long>> sizes = new TreeMap<>();
        new ReplicaSizeReader(admin, awaiter)
                .readSizes(brokers)
                .forEach((broker, replicas) -> replicas.forEach((partition, size) -> {
                    if (partition.topic().equals(name)) {
                        sizes.computeIfAbsent(broker, unused -> new HashMap<>()).put(partition.partition(), size);
                    }
                }));
        return sizes;
    }

    private void awaitUnless(Class<? extends RuntimeException> harmless, KafkaFuture<Void> result, String action) {
        try {
            awaiter.await(result, action);
        } catch (UnreachableKafkaException e) {
            if (!harmless.isInstance(e.getCause())) {
                throw e;
            }
        }
    }
}
