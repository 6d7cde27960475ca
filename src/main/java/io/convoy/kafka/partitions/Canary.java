package io.convoy.kafka.partitions;

import io.convoy.kafka.client.KafkaConnection;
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
 * A producer that continuously writes to every partition of a topic, one record at a time per partition, and measures
 * how long it waits for acknowledgements. It stops when its latency is no longer read, and when its login is rejected;
 * its replacement reads the secrets again.
 */
final class Canary implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(Canary.class);
    private static final Duration EVERY = Duration.ofMillis(50);
    private static final long NEVER = 0;
    private static final Duration UNASKED = Duration.ofMinutes(1);
    /** The delay before a rejected login is retried, because some systems count failed logins. */
    private static final Duration REFUSED = Duration.ofSeconds(15);

    private static final byte[] RECORD = {};

    private final Perch perch;
    private final Producer<byte[], byte[]> producer;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(Canary::thread);
    private final Map<Integer, Long> waitingSinceNanos = new ConcurrentHashMap<>();
    private final AtomicLong longestNanos = new AtomicLong();
    private final AtomicLong askedAtNanos = new AtomicLong(System.nanoTime());
    /**
     * The partitions that have acknowledged a record. The first write to a partition is not measured, because it
     * includes the connection setup.
     */
    private final Set<Integer> heard = ConcurrentHashMap.newKeySet();

    private final AtomicLong refusedAtNanos = new AtomicLong(NEVER);
    private volatile String lastFailure = "none has been acknowledged yet";

    Canary(Perch perch, Producer<byte[], byte[]> producer) {
        this.perch = perch;
        this.producer = producer;
        var unused = thread.scheduleWithFixedDelay(this::sing, 0, EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The cluster and the topic to which a canary writes. */
    record Perch(KafkaConnection way, String topic) {}

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "kafka-canary");
        thread.setDaemon(true);
        return thread;
    }

    Perch perch() {
        return perch;
    }

    /** Returns whether this canary has stopped and a new one may be started. */
    boolean isOver() {
        return thread.isShutdown() && (!isRefused() || isLater(refusedAtNanos.get(), REFUSED));
    }

    private boolean isRefused() {
        return refusedAtNanos.get() != NEVER;
    }

    private static boolean isLater(long sinceNanos, Duration span) {
        return System.nanoTime() - sinceNanos > span.toNanos();
    }

    /**
     * Returns the longest wait since the previous call. There is no measurement until a record has been acknowledged,
     * because an unwritable topic reveals nothing about the reassignment.
     */
    ProducerLatency.Felt felt() {
        long now = System.nanoTime();
        askedAtNanos.set(now);
        long waiting = waitingSinceNanos.entrySet().stream()
                .filter(partition -> heard.contains(partition.getKey()))
                .mapToLong(partition -> now - partition.getValue())
                .max()
                .orElse(0);
        long longest = Math.max(longestNanos.getAndSet(0), waiting);
        return heard.isEmpty() || isRefused()
                ? ProducerLatency.Felt.silent("of its records in " + perch.topic() + " " + lastFailure)
                : ProducerLatency.Felt.of(Duration.ofNanos(longest));
    }

    private void sing() {
        if (isRefused() || isLater(askedAtNanos.get(), UNASKED)) {
            close();
            return;
        }
        try {
            producer.partitionsFor(perch.topic()).stream()
                    .map(PartitionInfo::partition)
                    .filter(partition -> waitingSinceNanos.putIfAbsent(partition, System.nanoTime()) == null)
                    .forEach(this::send);
        } catch (KafkaException e) {
            failed(e);
        }
    }

    private void send(int partition) {
        try {
            var unused = producer.send(
                    new ProducerRecord<>(perch.topic(), partition, null, RECORD),
                    (where, failure) -> answered(partition, Optional.ofNullable(failure)));
        } catch (KafkaException e) {
            waitingSinceNanos.remove(partition);
            throw e;
        }
    }

    private void answered(int partition, Optional<Exception> failure) {
        Long since = waitingSinceNanos.remove(partition);
        if (since != null && heard.contains(partition)) {
            longestNanos.accumulateAndGet(System.nanoTime() - since, Math::max);
        }
        failure.ifPresentOrElse(thrown -> failed(partition, thrown), () -> heard.add(partition));
    }

    /**
     * Records a failed write. A retriable failure counts as a wait. After any other failure the partition is no longer
     * measured, so that an immediate rejection is not mistaken for low latency.
     */
    private void failed(int partition, Exception thrown) {
        failed(thrown);
        if (!(thrown instanceof RetriableException)) {
            heard.remove(partition);
        }
    }

    private void failed(Exception thrown) {
        String reason = String.valueOf(thrown.getMessage()).lines().findFirst().orElse("");
        LOG.debugf("The canary cannot write to %s: %s", perch.topic(), reason);
        if (isRefused()) {
            return;
        }
        lastFailure = "none is acknowledged: " + reason;
        if (thrown instanceof AuthenticationException) {
            refusedAtNanos.set(System.nanoTime());
        }
    }

    @Override
    public void close() {
        thread.shutdown();
        producer.close(Duration.ZERO);
    }
}
