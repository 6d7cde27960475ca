package io.convoy.lab.kafkaclients;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.servers.LabKafkaClientFactory;
import io.convoy.lab.witness.ErrorTally;
import io.convoy.lab.witness.NumberedRecord;
import io.convoy.lab.witness.PhaseLatencies;
import io.convoy.lab.witness.ReceivedRecords;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * The consumer of a {@link KafkaWitness}, the test client that sends and reads numbered records during a migration to
 * detect loss, duplication and reordering. It is the only member of its group and commits the offsets that it has read.
 */
final class WitnessConsumer {

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(250);
    private static final long COMMIT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration ASSIGNMENT_TIMEOUT = Duration.ofMinutes(1);
    private static final long REOPEN_DELAY_MILLIS = 500;

    private final ReceivedRecords delivered;
    private final PhaseLatencies commitTimes = new PhaseLatencies("commits");
    private final ErrorTally errors;
    private final Thread worker = new Thread(this::runUntilStopped, "witness-consumer");
    private volatile ConsumerTarget currentTarget;
    private volatile boolean stopped;

    /** The cluster to consume from, with a latch that opens once partitions have been assigned. */
    private record ConsumerTarget(
            @JsonProperty("route") LabKafkaClientFactory clientFactory,
            @JsonProperty("begun") CountDownLatch assigned) {

        ConsumerTarget(LabKafkaClientFactory clientFactory) {
            this(clientFactory, new CountDownLatch(1));
        }
    }

    WitnessConsumer(LabKafkaClientFactory clientFactory, int partitions, ErrorTally errors) {
        this.currentTarget = new ConsumerTarget(clientFactory);
        this.delivered = new ReceivedRecords(partitions);
        this.errors = errors;
        worker.setDaemon(true);
    }

    void start() {
        worker.start();
    }

    ReceivedRecords delivered() {
        return delivered;
    }

    double slowestCommitMillis() {
        return commitTimes.report().maxMillis();
    }

    private void runUntilStopped() {
        while (!stopped) {
            ConsumerTarget target = currentTarget;
            try (Consumer<byte[], byte[]> consumer = target.clientFactory().createGroupConsumer(KafkaWitness.GROUP)) {
                consumer.subscribe(List.of(KafkaWitness.TOPIC), new CommitBeforeRevocation(consumer));
                consumeUntilRestart(consumer, target);
            } catch (KafkaException e) {
                errors.add(e);
                LabWaits.sleepMillis(REOPEN_DELAY_MILLIS);
            }
        }
    }

    private void consumeUntilRestart(Consumer<byte[], byte[]> consumer, ConsumerTarget target) {
        long committedAt = System.nanoTime();
        while (!stopped && target.equals(currentTarget)) {
            for (ConsumerRecord<byte[], byte[]> received : consumer.poll(POLL_TIMEOUT)) {
                delivered.add(NumberedRecord.of(received));
            }
            if (!consumer.assignment().isEmpty()) {
                target.assigned().countDown();
            }
            if (System.nanoTime() - committedAt > COMMIT_INTERVAL_NANOS) {
                commitOffsets(consumer);
                committedAt = System.nanoTime();
            }
        }
        commitOffsets(consumer);
    }

    private void commitOffsets(Consumer<byte[], byte[]> consumer) {
        long startNanos = System.nanoTime();
        consumer.commitSync();
        commitTimes.recordLatency(System.nanoTime() - startNanos);
    }

    /**
     * Commits offsets before partitions are revoked. Otherwise each rebalance would redeliver the records since the
     * last commit.
     */
    private final class CommitBeforeRevocation implements ConsumerRebalanceListener {

        private final Consumer<byte[], byte[]> consumer;

        CommitBeforeRevocation(Consumer<byte[], byte[]> consumer) {
            this.consumer = consumer;
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            commitOffsets(consumer);
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            // Nothing needs to be done, because the consumer resumes at the group's committed offsets.
        }
    }

    /**
     * Commits and leaves the group, rejoins it through the given bootstrap servers, and waits for a partition
     * assignment.
     */
    void restart(LabKafkaClientFactory clientFactory) {
        ConsumerTarget newTarget = new ConsumerTarget(clientFactory);
        currentTarget = newTarget;
        try {
            if (!newTarget.assigned().await(ASSIGNMENT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new LabException(
                        "The witness's consumer got no partitions through " + clientFactory.bootstrapServers());
            }
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }

    /**
     * Waits until all acknowledged records have been delivered. On timeout it returns normally, and the report counts
     * the rest as undelivered.
     */
    void awaitDelivery(List<BitSet> acknowledged, Duration timeout) {
        LabWaits.waitUntil(timeout, () -> delivered.countMissing(acknowledged) == 0);
    }

    void stop() {
        stopped = true;
        try {
            worker.join();
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }
}
