package io.convoy.engine.kafka.partitions;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.common.base.DaemonThreads;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.kafka.connection.KafkaConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.RetriableException;
import org.jboss.logging.Logger;

/**
 * A probe producer that measures how a partition reassignment affects write latency. It continuously writes to every
 * partition of a topic, one record at a time per partition, and times the acknowledgements.
 *
 * <p>It stops itself if {@code readLatency()} has not been called for a minute, or if the brokers reject its
 * credentials. A new instance is then created on demand, which reads the credentials again.
 */
final class Canary implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(Canary.class);
    private static final Duration SEND_INTERVAL = Duration.ofMillis(50);
    /** The value of {@code loginRejectedAtNanos} while the brokers have not rejected the credentials. */
    private static final long NEVER = 0;

    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);
    /**
     * The delay before a new producer is started after the brokers have rejected the credentials. Retries are spaced
     * out because some authentication systems count failed logins.
     */
    private static final Duration LOGIN_RETRY_DELAY = Duration.ofSeconds(15);

    private static final byte[] EMPTY_RECORD = {};

    private final CanaryTarget target;
    private final Producer<byte[], byte[]> producer;
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("kafka-canary"));
    /** The {@code System.nanoTime()} at which each partition's unacknowledged record was sent, by partition number. */
    private final Map<Integer, Long> waitingSinceNanos = new ConcurrentHashMap<>();

    private final AtomicLong maxWaitNanos = new AtomicLong();
    private final AtomicLong lastReadAtNanos = new AtomicLong(System.nanoTime());
    /**
     * The partitions that have acknowledged a record. The first write to a partition is not measured, because it
     * includes the connection setup.
     */
    private final Set<Integer> acknowledgedPartitions = ConcurrentHashMap.newKeySet();

    private final AtomicLong loginRejectedAtNanos = new AtomicLong(NEVER);
    private volatile String lastFailure = "none has been acknowledged yet";

    Canary(CanaryTarget target, Producer<byte[], byte[]> producer) {
        this.target = target;
        this.producer = producer;
        var unused = executor.scheduleWithFixedDelay(
                this::sendToIdlePartitions, 0, SEND_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The cluster and the topic to which the latency probe writes its records. */
    record CanaryTarget(@JsonProperty("way") KafkaConnection connection, String topic) {}

    CanaryTarget target() {
        return target;
    }

    /**
     * Returns whether this probe producer has stopped and a new one may be started. After the brokers have rejected its
     * credentials, that is allowed only once {@code LOGIN_RETRY_DELAY} has passed.
     */
    boolean isReplaceable() {
        return executor.isShutdown()
                && (!isLoginRejected() || hasElapsed(loginRejectedAtNanos.get(), LOGIN_RETRY_DELAY));
    }

    private boolean isLoginRejected() {
        return loginRejectedAtNanos.get() != NEVER;
    }

    private static boolean hasElapsed(long sinceNanos, Duration duration) {
        return System.nanoTime() - sinceNanos > duration.toNanos();
    }

    /**
     * Returns the longest time that a probe record has waited for its acknowledgement since the previous call. The
     * reading is marked as failed until the first record has been acknowledged: a topic that cannot be written at all
     * says nothing about the load that the reassignment causes.
     */
    ProducerLatency.LatencyReading readLatency() {
        long now = System.nanoTime();
        lastReadAtNanos.set(now);
        long maxPendingNanos = waitingSinceNanos.entrySet().stream()
                .filter(partition -> acknowledgedPartitions.contains(partition.getKey()))
                .mapToLong(partition -> now - partition.getValue())
                .max()
                .orElse(0);
        long maxNanos = Math.max(maxWaitNanos.getAndSet(0), maxPendingNanos);
        return acknowledgedPartitions.isEmpty() || isLoginRejected()
                ? ProducerLatency.LatencyReading.failed("of its records in " + target.topic() + " " + lastFailure)
                : ProducerLatency.LatencyReading.of(Duration.ofNanos(maxNanos));
    }

    private void sendToIdlePartitions() {
        if (isLoginRejected() || hasElapsed(lastReadAtNanos.get(), IDLE_TIMEOUT)) {
            close();
            return;
        }
        try {
            producer.partitionsFor(target.topic()).stream()
                    .map(PartitionInfo::partition)
                    .filter(partition -> waitingSinceNanos.putIfAbsent(partition, System.nanoTime()) == null)
                    .forEach(this::sendRecord);
        } catch (KafkaException e) {
            recordFailure(e);
        }
    }

    @NeedsNoProof("A record without a key replaces no other.")
    private void sendRecord(int partition) {
        try {
            var unused = producer.send(
                    new ProducerRecord<>(target.topic(), partition, null, EMPTY_RECORD),
                    (metadata, failure) -> recordResponse(partition, Optional.ofNullable(failure)));
        } catch (KafkaException e) {
            waitingSinceNanos.remove(partition);
            throw e;
        }
    }

    private void recordResponse(int partition, Optional<Exception> failure) {
        Long sentAtNanos = waitingSinceNanos.remove(partition);
        if (sentAtNanos != null && acknowledgedPartitions.contains(partition)) {
            maxWaitNanos.accumulateAndGet(System.nanoTime() - sentAtNanos, Math::max);
        }
        failure.ifPresentOrElse(
                exception -> recordFailure(partition, exception), () -> acknowledgedPartitions.add(partition));
    }

    /**
     * Records a failed test write. After a retriable failure, the partition's latency is still measured and includes
     * the time until the failure. After any other failure, the partition is left out of the measurement, so that an
     * immediate rejection is not mistaken for low latency.
     */
    private void recordFailure(int partition, Exception exception) {
        recordFailure(exception);
        if (!(exception instanceof RetriableException)) {
            acknowledgedPartitions.remove(partition);
        }
    }

    private void recordFailure(Exception exception) {
        String reason =
                String.valueOf(exception.getMessage()).lines().findFirst().orElse("");
        LOG.debugf("The canary cannot write to %s: %s", target.topic(), reason);
        if (isLoginRejected()) {
            return;
        }
        lastFailure = "none is acknowledged: " + reason;
        if (exception instanceof AuthenticationException) {
            loginRejectedAtNanos.set(System.nanoTime());
        }
    }

    @Override
    public void close() {
        executor.shutdown();
        producer.close(Duration.ZERO);
    }
}
