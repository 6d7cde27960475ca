package io.convoy.lab.kafkaclients;

import io.convoy.lab.files.Pause;
import io.convoy.lab.servers.KafkaRoute;
import io.convoy.lab.witness.AcknowledgedRows;
import io.convoy.lab.witness.Arrivals;
import io.convoy.lab.witness.ErrorTally;
import io.convoy.lab.witness.NumberedRecord;
import io.convoy.lab.witness.RecordFaults;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * A lab client that sends numbered records in transactions throughout a migration and aborts every fifth transaction.
 * Aborted records are sent again, so an aborted record that becomes visible shows up as a duplicate.
 */
public final class TransactionWitness implements AutoCloseable {

    public static final String TOPIC = "transactions";

    private static final int RECORDS = 12;
    private static final int WITHDRAWN_OF = 5;
    private static final Duration RETRY_COMMIT = Duration.ofMinutes(1);

    private final ErrorTally errors = new ErrorTally();
    private final List<AcknowledgedRows> acknowledged;
    private final Duration pause;
    private final Thread worker = new Thread(this::work, "transaction-witness");
    private KafkaRoute route;
    private Producer<byte[], byte[]> producer;
    private long sent;
    private long committed;
    private long withdrawn;
    private volatile boolean stopped;

    private TransactionWitness(KafkaRoute route, Duration pause) {
        this.route = route;
        this.pause = pause;
        this.producer = opened(route);
        this.acknowledged = IntStream.range(0, TopicReading.partitions(route, TOPIC))
                .mapToObj(partition -> new AcknowledgedRows())
                .toList();
        worker.setDaemon(true);
    }

    /** Creates the witness's topic with the brokers' default replication factor, unless it exists. */
    public static void createTopic(String bootstrapServers, int partitions) {
        try (TopicMaker topics = new TopicMaker(new KafkaRoute(bootstrapServers))) {
            topics.create(TOPIC, partitions);
        }
    }

    /** Starts the witness with the given pause between transactions. */
    public static TransactionWitness start(String bootstrapServers, Duration pause) {
        TransactionWitness witness = new TransactionWitness(new KafkaRoute(bootstrapServers), pause);
        witness.worker.start();
        return witness;
    }

    private static Producer<byte[], byte[]> opened(KafkaRoute route) {
        Producer<byte[], byte[]> producer =
                route.producer(Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "transaction-witness"));
        producer.initTransactions();
        return producer;
    }

    private void work() {
        while (!stopped) {
            transact((committed + withdrawn) % WITHDRAWN_OF == WITHDRAWN_OF - 1);
            Pause.millis(pause.toMillis());
        }
    }

    /** Runs one transaction. The method is synchronized so that a cutover cannot replace the producer meanwhile. */
    private synchronized void transact(boolean withdraw) {
        List<NumberedRecord> records = LongStream.range(sent, sent + RECORDS)
                .mapToObj(number -> NumberedRecord.inTurn(number, acknowledged.size()))
                .toList();
        try {
            producer.beginTransaction();
            for (NumberedRecord record : records) {
                // A failed send is reported when the transaction is committed.
                var unused = producer.send(record.to(TOPIC));
            }
            if (withdraw) {
                withdraw();
            } else {
                commit(records);
            }
        } catch (KafkaException e) {
            // The outcome of this transaction is unknown. Sending more records could make the report blame the cluster
            // wrongly.
            errors.add(e);
            stopped = true;
        }
    }

    /** Aborts the transaction after its records have reached the log. */
    private void withdraw() {
        producer.flush();
        producer.abortTransaction();
        withdrawn++;
    }

    private void commit(List<NumberedRecord> records) {
        long deadline = System.nanoTime() + RETRY_COMMIT.toNanos();
        while (true) {
            try {
                producer.commitTransaction();
                break;
            } catch (TimeoutException e) {
                // Kafka allows a timed-out commit to be retried and then reports its outcome.
                if (System.nanoTime() > deadline) {
                    throw e;
                }
            }
        }
        records.forEach(record -> acknowledged.get(record.partition()).add(record.number()));
        sent += records.size();
        committed++;
    }

    /** Restarts the producer with other bootstrap servers, as a redeployment would, and returns when it runs again. */
    public synchronized void cutOver(String bootstrapServers) {
        route = new KafkaRoute(bootstrapServers);
        producer.close();
        producer = opened(route);
    }

    private void stop() {
        stopped = true;
        try {
            worker.join();
        } catch (InterruptedException e) {
            throw Pause.interrupted(e);
        }
        synchronized (this) {
            producer.close();
        }
    }

    /** Stops the workload and verifies the whole topic with a {@code read_committed} consumer. */
    public TransactionReport report() {
        stop();
        List<BitSet> expected =
                acknowledged.stream().map(AcknowledgedRows::copy).toList();
        Arrivals topic = TopicReading.committed(route, TOPIC);
        return new TransactionReport(
                committed,
                withdrawn,
                expected.stream().mapToLong(BitSet::cardinality).sum(),
                topic.count(),
                RecordFaults.between(expected, topic, topic),
                errors.messages());
    }

    @Override
    public void close() {
        stop();
    }
}
