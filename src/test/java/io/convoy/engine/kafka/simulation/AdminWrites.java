package io.convoy.engine.kafka.simulation;

import io.convoy.engine.kafka.connection.AdminResults;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.quota.ClientQuotaAlteration;

/** Carries out the admin client's calls that change a {@link VirtualKafka}. */
@SuppressWarnings("unchecked")
record AdminWrites(VirtualKafka kafka, boolean isDelivered) {

    /** Returns the arguments for the constructor of the call's result. */
    List<?> write(String method, Object[] arguments) {
        return switch (method) {
            case "createTopics" ->
                List.of(((Collection<NewTopic>) arguments[0])
                        .stream().collect(Collectors.toMap(NewTopic::name, topic -> run(() -> createTopic(topic)))));
            case "deleteTopics" -> Arrays.asList(null, runEach((Collection<String>) arguments[0], kafka::deleteTopic));
            case "incrementalAlterConfigs" ->
                List.of(runEntries((Map<ConfigResource, Collection<AlterConfigOp>>) arguments[0], this::alterConfig));
            case "alterPartitionReassignments" ->
                List.of(runEntries(
                        (Map<TopicPartition, Optional<NewPartitionReassignment>>) arguments[0],
                        (id, change) -> change.ifPresentOrElse(
                                target -> kafka.reassign(kafka.getPartition(id), target.targetReplicas(), false),
                                () -> kafka.getPartition(id).cancelReassignment())));
            case "electLeaders" ->
                List.of(deliver(() -> ((Set<TopicPartition>) arguments[1])
                        .stream().collect(Collectors.toMap(id -> id, this::electLeader))));
            case "alterClientQuotas" ->
                List.of(runEach((Collection<ClientQuotaAlteration>) arguments[0], this::alterQuota));
            case "addRaftVoter" -> List.of(changeQuorum(() -> kafka.quorum.addVoter((Integer) arguments[0])));
            case "removeRaftVoter" -> List.of(changeQuorum(() -> kafka.quorum.removeVoter((Integer) arguments[0])));
            case "updateFeatures" ->
                List.of(Map.of("kraft.version", changeQuorum(() -> kafka.quorum.isStatic &= !kafka.isAtLeast("4.1"))));
            case "unregisterBroker" -> List.of(changeQuorum(() -> unregister((Integer) arguments[0])));
            case "unregisterController" -> List.of(changeQuorum(() -> unregisterController((Integer) arguments[0])));
            default -> throw new AssertionError("The simulation has no " + method);
        };
    }

    /** Describes a request for the trace, in an order that does not depend on the JVM. */
    static String describe(Object request) {
        if (request instanceof Map<?, ?> map) {
            return describe(map.entrySet());
        }
        if (request instanceof Collection<?> items) {
            return items.stream().map(AdminWrites::describe).sorted().toList().toString();
        }
        if (request instanceof Map.Entry<?, ?> entry) {
            return describe(entry.getKey()) + "=" + describe(entry.getValue());
        }
        if (request instanceof Optional<?> target) {
            return target.map(present -> ((NewPartitionReassignment) present)
                            .targetReplicas()
                            .toString())
                    .orElse("cancel");
        }
        if (request instanceof AlterConfigOp operation) {
            return operation.opType() + " " + operation.configEntry().name() + " "
                    + operation.configEntry().value();
        }
        if (request instanceof NewTopic topic) {
            return topic.name();
        }
        return request instanceof ConfigResource resource ? resource.name() : request.toString();
    }

    private void createTopic(NewTopic topic) {
        if (topic.replicasAssignments() == null) {
            kafka.createTopic(topic.name(), topic.numPartitions(), topic.replicationFactor());
        } else {
            kafka.createTopic(topic.name(), List.copyOf(new TreeMap<>(topic.replicasAssignments()).values()));
        }
    }

    private Optional<Throwable> electLeader(TopicPartition id) {
        try {
            return kafka.getPartition(id).electPreferredLeader();
        } catch (UnknownTopicOrPartitionException e) {
            return Optional.of(e);
        }
    }

    private void alterConfig(ConfigResource resource, Collection<AlterConfigOp> operations) {
        VirtualAdmin.requireResource(kafka, resource);
        operations.forEach(operation -> kafka.configure(
                resource,
                operation.configEntry().name(),
                operation.opType() == AlterConfigOp.OpType.SET
                        ? operation.configEntry().value()
                        : null));
    }

    private void alterQuota(ClientQuotaAlteration change) {
        change.ops()
                .forEach(operation -> kafka.quotas.compute(
                        change.entity(),
                        (entity, old) ->
                                operation.value() == null ? null : Map.of(operation.key(), operation.value())));
    }

    private void unregister(int broker) {
        if (kafka.registered.remove(broker) == null) {
            throw new BrokerIdNotRegisteredException("Broker " + broker + " is not registered");
        }
        kafka.fence(broker);
    }

    private void unregisterController(int id) {
        VirtualAdmin.requireSupport(kafka.isAtLeast("4.4"));
        if (kafka.quorum.voters.containsKey(id)) {
            throw new AssertionError("Controller " + id + " still votes");
        }
    }

    private KafkaFuture<?> changeQuorum(Runnable change) {
        return run(() -> {
            VirtualAdmin.requireSupport(!kafka.usesZooKeeper());
            kafka.change(change);
        });
    }

    private <K, A> Map<K, ?> runEntries(Map<K, A> request, BiConsumer<K, A> action) {
        return runEach(request.keySet(), key -> action.accept(key, Objects.requireNonNull(request.get(key))));
    }

    private <K> Map<K, ?> runEach(Collection<K> keys, Consumer<K> action) {
        return keys.stream().collect(Collectors.toMap(key -> key, key -> run(() -> action.accept(key))));
    }

    private KafkaFuture<?> run(Runnable action) {
        return deliver(() -> {
                    action.run();
                    return true;
                })
                .thenApply(done -> null);
    }

    private <T> KafkaFuture<T> deliver(Supplier<T> request) {
        return isDelivered ? AdminResults.complete(request) : new KafkaFutureImpl<>();
    }
}
