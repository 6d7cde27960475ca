package io.convoy.engine.kafka.clients;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.inventory.applications.ClientObserver;
import io.convoy.inventory.applications.ObservedClient;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists a cluster's consumer groups with their members, and the producers that its partitions remember. */
@Singleton
public final class KafkaClientObserver implements ClientObserver {

    private final KafkaConnections connections;

    public KafkaClientObserver(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public ClusterKind kind() {
        return ClusterKind.KAFKA;
    }

    @Override
    public Census listClients(Cluster cluster, Instant now) {
        TopicAndGroupAdmin source = connections.getTopicAdminForSide(
                cluster, cluster.datacenters().get(0).name());
        Map<String, List<GroupMember>> members = GroupMemberReader.listMembers(source.describeConsumerGroups()).stream()
                .collect(Collectors.groupingBy(GroupMember::group));
        List<ObservedClient> clients = new ArrayList<>();
        source.listConsumerGroups()
                .forEach(group -> clients.addAll(listConsumers(group, members.getOrDefault(group.name(), List.of()))));
        ProducerReader reader = ProducerReader.of(source);
        ProducerSample producers = reader.sampleProducers();
        producers.traces().forEach(trace -> clients.add(trace.toObservedClient()));
        NonIdempotentWrites untraceable = reader.tryFindNonIdempotentWrites(now).withoutCanaryOf(cluster);
        untraceable.topics().forEach(topic -> clients.add(NonIdempotentWrites.toObservedClient(topic)));
        return new Census(
                clients, producers.failure().or(untraceable::failure).stream().toList());
    }

    private static List<ObservedClient> listConsumers(GroupState group, List<GroupMember> members) {
        Set<String> topics = Stream.concat(group.assigned().stream(), group.committed().keySet().stream())
                .map(PartitionId::topic)
                .collect(Collectors.toSet());
        return members.isEmpty()
                ? List.of(ObservedClient.ofConsumer(
                        "group " + group.name() + ", without members", group.name(), Optional.empty(), topics))
                : members.stream()
                        .map(member -> ObservedClient.ofConsumer(
                                member.describe(), group.name(), Optional.of(member.clientId()), topics))
                        .toList();
    }
}
