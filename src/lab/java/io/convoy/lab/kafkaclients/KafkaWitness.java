package io.convoy.lab.kafkaclients;

import io.convoy.lab.servers.LabKafkaClientFactory;
import io.convoy.lab.witness.ErrorTally;
import io.convoy.lab.witness.ReceivedRecords;
import io.convoy.lab.witness.RecordFaults;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;

/**
 * A test client, called a witness, that produces and consumes numbered records throughout a migration. At the end it
 * reports whether every acknowledged record exists exactly once and in order. Run only one instance per cluster,
 * because it assumes that no other client writes to its topic.
 */
public final class KafkaWitness implements AutoCloseable {

    public static final String TOPIC = "witness";
    public static final String GROUP = "witness";

    private static final Duration LAST_DELIVERY_TIMEOUT = Duration.ofSeconds(30);

    private final ErrorTally errors = new ErrorTally();
    private final WitnessProducer producer;
    private final WitnessConsumer consumer;
    private volatile LabKafkaClientFactory clientFactory;
    private boolean stopped;

    private KafkaWitness(LabKafkaClientFactory clientFactory, int partitions, int recordsPerSecond) {
        this.clientFactory = clientFactory;
        this.producer = new WitnessProducer(clientFactory, partitions, recordsPerSecond, errors);
        this.consumer = new WitnessConsumer(clientFactory, partitions, errors);
    }

    /** Creates this test client's topic with the brokers' default replication factor, unless it exists. */
    public static void createTopic(String bootstrapServers, int partitions) {
        try (LabTopicCreator topics = new LabTopicCreator(new LabKafkaClientFactory(bootstrapServers))) {
            topics.createTopic(TOPIC, partitions);
        }
    }

    /** Starts a producer and a consumer of numbered test records on background threads. */
    public static KafkaWitness start(String bootstrapServers, int recordsPerSecond) {
        LabKafkaClientFactory clientFactory = new LabKafkaClientFactory(bootstrapServers);
        KafkaWitness witness = new KafkaWitness(
                clientFactory, NumberedTopicReader.countPartitions(clientFactory, TOPIC), recordsPerSecond);
        witness.consumer.start();
        witness.producer.start();
        return witness;
    }

    /** Starts a new named phase. Latencies are reported per phase. */
    public void beginPhase(String name) {
        producer.phases().begin(name);
    }

    /**
     * Restarts the producer and then the consumer with other bootstrap servers, as a redeployment would, and returns
     * when both run again.
     */
    public void cutOver(String bootstrapServers) {
        LabKafkaClientFactory newFactory = new LabKafkaClientFactory(bootstrapServers);
        producer.restart(newFactory);
        consumer.restart(newFactory);
        clientFactory = newFactory;
    }

    public long acknowledgedCount() {
        return producer.acknowledgedCount();
    }

    /** Returns the number of records that the consumer group received, including redeliveries. */
    public long deliveredCount() {
        return consumer.delivered().count();
    }

    public long errorCount() {
        return errors.count();
    }

    /** Stops the producer, waits for the delivery of all acknowledged records, and then stops the consumer. */
    public synchronized void stop() {
        if (stopped) {
            return;
        }
        stopped = true;
        producer.stop();
        consumer.awaitDelivery(producer.acknowledgedByPartition(), LAST_DELIVERY_TIMEOUT);
        consumer.stop();
    }

    /** Stops the workload and verifies the whole topic through the current bootstrap servers. */
    public KafkaWitnessReport stopAndReport() {
        stop();
        List<BitSet> acknowledged = producer.acknowledgedByPartition();
        ReceivedRecords topicRecords = NumberedTopicReader.readAll(clientFactory, TOPIC);
        return new KafkaWitnessReport(
                producer.acknowledgedCount(),
                RecordFaults.compare(acknowledged, topicRecords, consumer.delivered()),
                new KafkaWitnessReport.Errors(errors.count(), errors.messages()),
                consumer.slowestCommitMillis(),
                producer.phases().reports());
    }

    @Override
    public void close() {
        stop();
    }
}
