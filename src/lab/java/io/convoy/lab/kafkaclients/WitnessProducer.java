package io.convoy.lab.kafkaclients;

import io.convoy.lab.files.LabWaits;
import io.convoy.lab.servers.LabKafkaClientFactory;
import io.convoy.lab.witness.AcknowledgedRows;
import io.convoy.lab.witness.ErrorTally;
import io.convoy.lab.witness.NumberedRecord;
import io.convoy.lab.witness.PhaseLatencies;
import io.convoy.lab.witness.WitnessPhases;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * The producer of a {@link KafkaWitness}, the test client that checks during a migration that no acknowledged record is
 * lost. It sends numbered records at a steady rate, round-robin across all partitions.
 */
final class WitnessProducer {

    private static final int MAX_IN_FLIGHT = 4_096;

    /**
     * The records that fall due within one tick are sent as one batch per partition. The brokers' work follows the
     * number of requests, not of records.
     */
    private static final long LONGEST_TICK_MILLIS = 500;

    private static final int BATCH_SIZE = 50;

    private final int recordsPerSecond;
    private final List<AcknowledgedRows> acknowledged;
    private final WitnessPhases phases = new WitnessPhases();
    private final ErrorTally errors;
    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
    private final Thread worker = new Thread(this::runUntilStopped, "witness-producer");
    private Producer<byte[], byte[]> producer;
    private volatile boolean stopped;

    WitnessProducer(LabKafkaClientFactory clientFactory, int partitions, int recordsPerSecond, ErrorTally errors) {
        this.producer = clientFactory.createProducer(Map.of());
        this.recordsPerSecond = recordsPerSecond;
        this.acknowledged = IntStream.range(0, partitions)
                .mapToObj(partition -> new AcknowledgedRows())
                .toList();
        this.errors = errors;
        worker.setDaemon(true);
    }

    void start() {
        worker.start();
    }

    WitnessPhases phases() {
        return phases;
    }

    long acknowledgedCount() {
        return acknowledged.stream().mapToLong(AcknowledgedRows::count).sum();
    }

    /** Returns the numbers of the acknowledged records, indexed by partition. */
    List<BitSet> acknowledgedByPartition() {
        return acknowledged.stream().map(AcknowledgedRows::toBitSet).toList();
    }

    private void runUntilStopped() {
        long startNanos = System.nanoTime();
        long sent = 0;
        while (!stopped) {
            long dueCount = (System.nanoTime() - startNanos) * recordsPerSecond / TimeUnit.SECONDS.toNanos(1);
            while (sent < dueCount && !stopped) {
                sendRecord(NumberedRecord.nextRoundRobin(sent++, acknowledged.size()));
            }
            LabWaits.sleepMillis(Math.min(LONGEST_TICK_MILLIS, BATCH_SIZE * 1000L / recordsPerSecond));
        }
    }

    /**
     * Sends one record. The method is synchronized so that {@code restart} cannot replace the producer meanwhile. The
     * latency is measured only after the lock is acquired, so that waiting for a restart does not count as cluster
     * latency.
     */
    private synchronized void sendRecord(NumberedRecord record) {
        inFlight.acquireUninterruptibly();
        PhaseLatencies phase = phases.current();
        long startNanos = System.nanoTime();
        try {
            // The returned future is ignored, because the callback receives the same result.
            var unused = producer.send(
                    record.toProducerRecord(KafkaWitness.TOPIC),
                    (metadata, failure) -> recordResult(record, phase, System.nanoTime() - startNanos, failure));
        } catch (KafkaException e) {
            recordResult(record, phase, System.nanoTime() - startNanos, e);
        }
    }

    private void recordResult(NumberedRecord record, PhaseLatencies phase, long nanos, @Nullable Exception failure) {
        inFlight.release();
        if (failure == null) {
            phase.recordLatency(nanos);
            acknowledged.get(record.partition()).add(record.number());
        } else {
            phase.recordFailure(nanos);
            errors.add(failure);
        }
    }

    /**
     * Replaces the producer. Records in flight complete before the new producer sends any, which preserves their order.
     */
    synchronized void restart(LabKafkaClientFactory clientFactory) {
        Producer<byte[], byte[]> newProducer = clientFactory.createProducer(Map.of());
        producer.close();
        producer = newProducer;
    }

    /** Stops sending and waits for records in flight. */
    void stop() {
        stopped = true;
        try {
            worker.join();
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
        close();
    }

    private synchronized void close() {
        producer.close();
    }
}
