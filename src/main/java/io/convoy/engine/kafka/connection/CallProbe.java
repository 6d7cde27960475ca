package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.InternalTopics;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;

/** Finds out which calls a cluster refuses, by making each once. It changes nothing. */
public record CallProbe(Admin admin, ClusterStateReader.FutureAwaiter awaiter) {

    /** Lists the refused calls. {@code DescribeProducers} is tried only if the login may read one of these topics. */
    public List<OptionalCall> listRefused(List<OptionalCall> calls, Collection<String> topics) {
        return calls.stream()
                .filter(call -> OptionalCall.attempt(() -> send(call, topics)).isEmpty())
                .toList();
    }

    private Object send(OptionalCall call, Collection<String> topics) {
        ClusterStateReader state = new ClusterStateReader(admin, awaiter, UnaryOperator.identity());
        String action = "trying " + call.request();
        return switch (call) {
            case LOG_DIRS ->
                awaiter.await(
                        admin.describeLogDirs(state.readLiveBrokers().ids().subList(0, 1))
                                .allDescriptions(),
                        action);
            case REASSIGNMENTS ->
                awaiter.await(admin.listPartitionReassignments().reassignments(), action);
            case QUORUM -> state.readQuorum();
            case BROKER_CONFIGS ->
                new BrokerConfigReader(admin, awaiter)
                        .readBrokerConfigs(
                                List.of(state.readLiveBrokers().brokers().get(0).id()));
            case ACLS -> new AccessAdmin(admin, awaiter).readAcls();
            case QUOTAS -> new AccessAdmin(admin, awaiter).readQuotas();
            case USERS -> awaiter.await(admin.describeUserScramCredentials().all(), action);
            case PRODUCERS ->
                findReadablePartition(topics)
                        .map(partition -> awaiter.await(
                                admin.describeProducers(List.of(partition)).all(), action));
            case TRANSACTIONS -> awaiter.await(admin.listTransactions().all(), action);
        };
    }

    /** Returns whether the cluster reports one of these topics without an id. */
    public boolean lacksTopicIds(Collection<String> topics) {
        return describeSome(topics)
                .anyMatch(topic -> topic.topicId() == null || topic.topicId().equals(Uuid.ZERO_UUID));
    }

    private Optional<TopicPartition> findReadablePartition(Collection<String> topics) {
        return describeSome(topics)
                .filter(topic -> topic.authorizedOperations() == null
                        || topic.authorizedOperations().isEmpty()
                        || topic.authorizedOperations().contains(AclOperation.READ))
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() != null
                                && !partition.leader().isEmpty())
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .findFirst();
    }

    private Stream<TopicDescription> describeSome(Collection<String> topics) {
        return new TenantAdmin(admin, awaiter)
                        .describeTopics(topics.stream()
                                .filter(InternalTopics::isUserTopic)
                                .sorted()
                                .limit(TenantAdmin.TOPICS_PER_REQUEST)
                                .toList())
                        .values()
                        .stream();
    }
}
