package io.convoy.lab.kafkaclients;

import io.convoy.lab.servers.KafkaRoute;
import io.convoy.lab.witness.Arrivals;
import io.convoy.lab.witness.ErrorTally;
import io.convoy.lab.witness.RecordFaults;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;

/**
 * A lab client that produces and consumes numbered records throughout a migration. At the end it reports whether every
 * acknowledged record exists exactly once and in order. Run only one witness per cluster, because it assumes that it
 * owns the whole topic.
 */
public final class KafkaWitness implements AutoCloseable {

    public static final String TOPIC = "witness";
    public static final String GROUP = "witness";

    private static final Duration LAST_DELIVERY_LIMIT = Duration.ofSeconds(30);

    private final ErrorTally errors = new ErrorTally();
    private final WitnessProducer producer;
    private final WitnessConsumer consumer;
    private volatile KafkaRoute route;
    private boolean stopped;

    private KafkaWitness(KafkaRoute route, int partitions, int perSecond) {
        this.route = route;
        this.producer = new WitnessProducer(route, partitions, perSecond, errors);
        this.consumer = new WitnessConsumer(route, partitions, errors);
    }

    /** Creates the witness's topic with the brokers' default replication factor, unless it exists. */
    public static void createTopic(String bootstrapServers, int partitions) {
        try (TopicMaker topics = new TopicMaker(new KafkaRoute(bootstrapServers))) {
            topics.create(TOPIC, partitions);
        }
    }

    /** Starts the witness's producer and consumer on background threads. */
    public static KafkaWitness start(String bootstrapServers, int perSecond) {
        KafkaRoute route = new KafkaRoute(bootstrapServers);
        KafkaWitness witness = new KafkaWitness(route, TopicReading.partitions(route, TOPIC), perSecond);
        witness.consumer.start();
        witness.producer.start();
        return witness;
    }

    /** Starts a new named phase. Latencies are reported per phase. */
    public void phase(String name) {
        producer.phases().begin(name);
    }

    /**
     * Restarts the producer and then the consumer with other bootstrap servers, as a redeployment would, and returns
     * when both run again.
     */
    public void cutOver(String bootstrapServers) {
        KafkaRoute next = new KafkaRoute(bootstrapServers);
        producer.restart(next);
        consumer.restart(next);
        route = next;
    }

    public long acknowledged() {
        return producer.acknowledgedCount();
    }

    /** Returns the number of records that the consumer group received, including redeliveries. */
    public long delivered() {
        return consumer.delivered().count();
    }

    public long errors() {
        return errors.count();
    }

    /** Stops the producer, waits for the delivery of all acknowledged records, and then stops the consumer. */
    public synchronized void stop() {
        if (stopped) {
            return;
        }
        stopped = true;
        producer.stop();
        consumer.awaitAll(producer.acknowledged(), LAST_DELIVERY_LIMIT);
        consumer.stop();
    }

    /** Stops the workload and verifies the whole topic through the current bootstrap servers. */
    public KafkaWitnessReport report() {
        stop();
        List<BitSet> acknowledged = producer.acknowledged();
        Arrivals topic = TopicReading.whole(route, TOPIC);
        return new KafkaWitnessReport(
                producer.acknowledgedCount(),
                RecordFaults.between(acknowledged, topic, consumer.delivered()),
                new KafkaWitnessReport.Errors(errors.count(), errors.messages()),
                consumer.slowestCommitMillis(),
                producer.phases().reports());
    }

    @Override
    public void close() {
        stop();
    }
}
