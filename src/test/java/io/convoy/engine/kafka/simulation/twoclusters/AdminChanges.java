package io.convoy.engine.kafka.simulation.twoclusters;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import io.convoy.engine.kafka.connection.AdminResults;
import io.convoy.engine.kafka.twoclusters.RecordSizeLimit;
import io.convoy.engine.kafka.twoclusters.TenantAcls;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult.TopicMetadataAndConfig;
import org.apache.kafka.clients.admin.DeleteAclsResult;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** Carries out the admin client's changes, and returns the arguments for their results' constructors. */
@SuppressWarnings("unchecked")
record AdminChanges(RecordCluster cluster, ClusterLink link) {

    List<?> answer(String method, Object[] arguments) {
        return switch (method) {
            case "createTopics" ->
                List.of(createTopics(
                        (Collection<NewTopic>) arguments[0],
                        arguments.length > 1 && ((CreateTopicsOptions) arguments[1]).shouldValidateOnly()));
            case "deleteTopics" ->
                arguments[0] instanceof TopicCollection.TopicIdCollection ids
                        ? Arrays.asList(runEach(ids.topicIds(), id -> deleteTopic(findName(id))), null)
                        : Arrays.asList(null, runEach((Collection<String>) arguments[0], this::deleteTopic));
            case "createPartitions" ->
                List.of(runEntries((Map<String, NewPartitions>) arguments[0], this::addPartitions));
            case "incrementalAlterConfigs" ->
                List.of(runEntries(
                        (Map<ConfigResource, Collection<AlterConfigOp>>) arguments[0], this::configureTopic));
            case "alterClientQuotas" ->
                List.of(runEntries(
                        Maps.uniqueIndex(
                                (Collection<ClientQuotaAlteration>) arguments[0], ClientQuotaAlteration::entity),
                        this::alterQuota));
            case "createAcls" -> List.of(runEach((Collection<AclBinding>) arguments[0], this::addAcl));
            case "deleteAcls" ->
                List.of(link.completeEach(sort((Collection<AclBindingFilter>) arguments[0]), this::removeAcls));
            case "alterConsumerGroupOffsets" ->
                List.of(link.complete(
                        () -> commit((String) arguments[0], (Map<TopicPartition, OffsetAndMetadata>) arguments[1])));
            default -> throw new AssertionError("The simulation has no " + method);
        };
    }

    private Map<String, ?> createTopics(Collection<NewTopic> topics, boolean isTrial) {
        return topics.stream()
                .collect(Collectors.toMap(NewTopic::name, topic -> link.complete(() -> createTopic(topic, isTrial))));
    }

    private TopicMetadataAndConfig createTopic(NewTopic topic, boolean isTrial) {
        if (cluster.topics.containsKey(topic.name())) {
            throw new TopicExistsException(topic.name());
        }
        if (Long.parseLong(topic.configs().getOrDefault(RecordSizeLimit.KEY, "0")) > cluster.largestNewSizeLimit) {
            throw new PolicyViolationException(RecordSizeLimit.KEY);
        }
        // KRaft also places replicas on fenced brokers.
        if (topic.replicationFactor() > cluster.brokers.size()) {
            throw new InvalidReplicationFactorException(topic.name());
        }
        Uuid id = Uuid.ZERO_UUID;
        if (!isTrial) {
            id = cluster.createTopic(topic.name(), topic.numPartitions(), topic.replicationFactor(), topic.configs())
                    .id;
            link.acknowledge("creates " + topic.name());
        }
        return new TopicMetadataAndConfig(
                id, topic.numPartitions(), topic.replicationFactor(), AdminReads.toTopicConfig(topic.configs()));
    }

    private String findName(Uuid id) {
        return cluster.topics.values().stream()
                .filter(topic -> topic.id.equals(id))
                .map(topic -> topic.name)
                .findFirst()
                .orElseThrow(() -> new UnknownTopicIdException(id.toString()));
    }

    private void deleteTopic(String name) {
        cluster.beforeDestruction.accept(cluster.getTopic(name));
        cluster.deleteTopic(name);
        link.acknowledge("deletes " + name);
    }

    private void addPartitions(String topic, NewPartitions partitions) {
        if (partitions.totalCount() <= cluster.getTopic(topic).logs.size()) {
            throw new InvalidPartitionsException(topic);
        }
        cluster.getTopic(topic).growTo(partitions.totalCount());
        link.acknowledge("adds partitions to " + topic);
    }

    private void configureTopic(ConfigResource topic, Collection<AlterConfigOp> operations) {
        Map<String, String> settings = new TreeMap<>();
        operations.forEach(operation -> settings.put(
                operation.configEntry().name(), operation.configEntry().value()));
        cluster.getTopic(topic.name()).overrides.putAll(settings);
        link.acknowledge("sets " + settings + " on " + topic.name());
    }

    private void addAcl(AclBinding acl) {
        cluster.authorizer.acls.add(acl);
        link.acknowledge("adds " + TenantAcls.describe(acl));
    }

    private DeleteAclsResult.FilterResults removeAcls(AclBindingFilter filter) {
        List<AclBinding> matching =
                cluster.authorizer.acls.stream().filter(filter::matches).toList();
        cluster.authorizer.acls.removeAll(matching);
        link.acknowledge(
                "removes " + matching.stream().map(TenantAcls::describe).toList());
        return AdminResults.create(DeleteAclsResult.FilterResults.class, List.of());
    }

    private Map<TopicPartition, Errors> commit(String name, Map<TopicPartition, OffsetAndMetadata> offsets) {
        ConsumerGroup group = cluster.getOrCreateGroup(name);
        if (group.assignment.isPresent()) {
            return Maps.transformValues(offsets, offset -> Errors.UNKNOWN_MEMBER_ID);
        }
        offsets.forEach((partition, offset) -> group.commit(cluster.getLog(partition).id, offset.offset()));
        offsets.keySet()
                .forEach(partition ->
                        cluster.getLog(partition).groupsWithGivenOffset.add(name));
        link.acknowledge("commits " + Maps.transformValues(offsets, OffsetAndMetadata::offset) + " for " + name);
        return Maps.transformValues(offsets, offset -> Errors.NONE);
    }

    private void alterQuota(ClientQuotaEntity entity, ClientQuotaAlteration change) {
        Map<String, Double> values = new TreeMap<>(cluster.quotas.getOrDefault(entity, Map.of()));
        change.ops().forEach(op -> values.compute(op.key(), (key, old) -> op.value()));
        cluster.quotas.compute(entity, (key, old) -> values.isEmpty() ? null : values);
        link.acknowledge("limits " + entity.entries().get(ClientQuotaEntity.CLIENT_ID) + " to " + values);
    }

    private <K, V> Map<K, ?> runEntries(Map<K, V> request, BiConsumer<K, V> change) {
        return runEach(request.keySet(), key -> change.accept(key, requireNonNull(request.get(key))));
    }

    private <K> Map<K, ?> runEach(Collection<K> keys, Consumer<K> change) {
        Map<K, KafkaFuture<K>> results = link.completeEach(sort(keys), key -> {
            change.accept(key);
            return key;
        });
        results.replaceAll((key, result) -> result.thenApply(done -> null));
        return results;
    }

    /** The hash codes of some keys depend on enums, and so differ between processes. */
    private static <K> List<K> sort(Collection<K> keys) {
        return keys.stream().sorted(Comparator.comparing(Object::toString)).toList();
    }
}
