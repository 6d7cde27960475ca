package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.Stubs;
import io.convoy.engine.kafka.connection.AdminResults;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.VirtualTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TimeoutException;

/** Convoy's connection to one cluster. Each part of a request can time out by itself. */
record ClusterLink(RecordCluster cluster, ConvoyLink network, Optional<ApiException> refusal) {

    private static final Duration ROUND_TRIP = Duration.ofMillis(5);
    private static final Duration API_TIMEOUT = Duration.ofSeconds(15);

    ClusterLink(RecordCluster cluster, ConvoyLink network) {
        this(cluster, network, Optional.empty());
    }

    Admin openAdmin() {
        return Stubs.create(Admin.class, (method, arguments) -> {
            if (method.equals("close")) {
                return null;
            }
            cluster.beforeCall.run();
            VirtualTime.spend(isOpen() ? ROUND_TRIP : API_TIMEOUT);
            return AdminResults.ofMethod(
                    method,
                    method.startsWith("describe") || method.startsWith("list")
                            ? new AdminReads(
                                            cluster,
                                            new ClusterLink(cluster, network, cluster.service.findRefusal(method)))
                                    .answer(method, arguments)
                            : new AdminChanges(cluster, this).answer(method, arguments));
        });
    }

    @SuppressWarnings("unchecked")
    Consumer<byte[], byte[]> openConsumer() {
        return Stubs.create(Consumer.class, new LogConsumer(this));
    }

    @SuppressWarnings("unchecked")
    Producer<byte[], byte[]> openProducer() {
        return Stubs.create(Producer.class, (method, arguments) -> switch (method) {
            case "send" -> complete(() -> append((ProducerRecord<byte[], byte[]>) arguments[0]));
            case "close" -> null;
            default -> throw new AssertionError("The simulation has no " + method);
        });
    }

    private RecordMetadata append(ProducerRecord<byte[], byte[]> record) {
        RecordLog log = cluster.getLog(new TopicPartition(record.topic(), record.partition()));
        log.append(
                Payload.of(
                        new String(record.key(), StandardCharsets.ISO_8859_1),
                        new String(record.value(), StandardCharsets.ISO_8859_1)),
                RecordLog.NO_PRODUCER_ID);
        acknowledge("writes to " + record.topic());
        return new RecordMetadata(log.id, log.end - 1, 0, -1, -1, -1);
    }

    boolean isOpen() {
        return network.isOpen() && cluster.cutFromConvoy.isOver() && cluster.isAvailable();
    }

    void requireOpen() {
        if (!isOpen()) {
            throw new TimeoutException("Timed out waiting for a node assignment");
        }
    }

    /** Reports a change that has taken effect, and fails if its answer is lost. */
    void acknowledge(String change) {
        if (!network.acknowledge(change + " in " + cluster)) {
            throw new TimeoutException("The request timed out");
        }
    }

    <T> KafkaFuture<T> complete(Supplier<T> answer) {
        return AdminResults.complete(() -> {
            requireOpen();
            if (refusal.isPresent()) {
                throw refusal.get();
            }
            return answer.get();
        });
    }

    <K, V> Map<K, KafkaFuture<V>> completeEach(Collection<K> keys, Function<K, V> answer) {
        Map<K, KafkaFuture<V>> futures = new LinkedHashMap<>();
        keys.forEach(key -> futures.put(key, complete(() -> answer.apply(key))));
        return futures;
    }
}
