package io.convoy.lab.kafkaclients;

import io.convoy.lab.files.LabWaits;
import io.convoy.lab.servers.LabKafkaClientFactory;
import io.convoy.lab.witness.ReceivedRecords;
import io.convoy.lab.witness.ErrorTally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/**
 * A client application that switches from one Kafka cluster to another while it produces numbered records and consumes
 * them. In the end, a record may be in either cluster.
 */
public final class PairWitness implements AutoCloseable {

    public static final String TOPIC = KafkaWitness.TOPIC;
    public static final String GROUP = KafkaWitness.GROUP;

    private static final Duration LAST_DELIVERY_LIMIT = Duration.ofMinutes(5);

    private final ErrorTally errors = new ErrorTally();
    private final int partitions;
    private final WitnessProducer producer;
    private final List<WitnessConsumer> consumers = new ArrayList<>();
    private boolean stopped;

    /**
     * The witness's counts after a migration.
     *
     * @param lost the acknowledged records that are in none of the topics read at the end
     * @param undelivered the acknowledged records that the group received in neither cluster
     * @param duplicated the extra copies of records in the topics
     * @param redelivered the times that the group received a record again
     * @param outOfOrder the records that came after a later one of the same partition in the same cluster
     */
    public record Report(
            long acknowledged,
            long lost,
            long undelivered,
            long duplicated,
            long redelivered,
            long outOfOrder,
            long errors) {

        public String text() {
            return String.format(
                    Locale.ROOT,
                    "Witness: %d records acknowledged, %d lost, %d undelivered, %d duplicated, %d redelivered,"
                            + " %d out of order within a cluster, %d errors",
                    acknowledged,
                    lost,
                    undelivered,
                    duplicated,
                    redelivered,
                    outOfOrder,
                    errors);
        }
    }

    private PairWitness(LabKafkaClientFactory route, int perSecond) {
        this.partitions = NumberedTopicReader.countPartitions(route, TOPIC);
        this.producer = new WitnessProducer(route, partitions, perSecond, errors);
        readToo(route);
        producer.start();
    }

    public static PairWitness start(String bootstrapServers, int perSecond) {
        return new PairWitness(new LabKafkaClientFactory(bootstrapServers), perSecond);
    }

    /** Adds a member of the consumer group in the given cluster. */
    public void readToo(String bootstrapServers) {
        readToo(new LabKafkaClientFactory(bootstrapServers));
    }

    private void readToo(LabKafkaClientFactory route) {
        WitnessConsumer consumer = new WitnessConsumer(route, partitions, errors);
        consumers.add(consumer);
        consumer.start();
    }

    /** Waits for outstanding acknowledgements, and then produces to the given cluster. */
    public void sendTo(String bootstrapServers) {
        producer.restart(new LabKafkaClientFactory(bootstrapServers));
    }

    /** Makes the consumer in the first cluster commit its offsets and leave the group. */
    public void leaveFirst() {
        consumers.get(0).stop();
    }

    public long acknowledged() {
        return producer.acknowledgedCount();
    }

    public synchronized void stop() {
        if (stopped) {
            return;
        }
        stopped = true;
        producer.stop();
        LabWaits.waitUntil(LAST_DELIVERY_LIMIT, () -> undelivered() == 0);
        consumers.forEach(WitnessConsumer::stop);
    }

    private long undelivered() {
        return missing(consumers.stream().map(WitnessConsumer::delivered).toList());
    }

    private long missing(List<ReceivedRecords> arrivals) {
        return unseen(arrivals).stream().mapToLong(BitSet::cardinality).sum();
    }

    /** Returns, for each partition, the acknowledged record numbers that none of the given readers received. */
    private List<BitSet> unseen(List<ReceivedRecords> arrivals) {
        List<BitSet> left = producer.acknowledgedByPartition();
        for (ReceivedRecords some : arrivals) {
            List<BitSet> present = some.findPresent(left);
            for (int partition = 0; partition < left.size(); partition++) {
                left.get(partition).andNot(present.get(partition));
            }
        }
        return left;
    }

    /** Describes the acknowledged records that the topics lack, to help diagnose a failure. */
    public String lacking(List<Holding> topics) {
        return unseen(topics.stream().map(topic -> topic.arrivals).toList()).toString();
    }

    /** Reads the whole topic now, for a cluster that is about to be deleted. */
    public Holding holding(String bootstrapServers) {
        return new Holding(NumberedTopicReader.readAll(new LabKafkaClientFactory(bootstrapServers), TOPIC));
    }

    /** Reads the whole topic now, without the records of aborted transactions. */
    public Holding holdingCommitted(String bootstrapServers) {
        return new Holding(NumberedTopicReader.readCommitted(new LabKafkaClientFactory(bootstrapServers), TOPIC));
    }

    /** A topic's records at one moment. */
    public static final class Holding {

        private final ReceivedRecords arrivals;

        private Holding(ReceivedRecords arrivals) {
            this.arrivals = arrivals;
        }

        public long records() {
            return arrivals.count();
        }
    }

    /** Stops the witness, and compares what it sent with what the topics hold. */
    public Report report(List<Holding> topics) {
        stop();
        List<ReceivedRecords> kept = topics.stream().map(topic -> topic.arrivals).toList();
        List<ReceivedRecords> delivered =
                consumers.stream().map(WitnessConsumer::delivered).toList();
        long acknowledged = producer.acknowledgedCount();
        long lost = missing(kept);
        long undelivered = missing(delivered);
        return new Report(
                acknowledged,
                lost,
                undelivered,
                kept.stream().mapToLong(ReceivedRecords::count).sum() - (acknowledged - lost),
                delivered.stream().mapToLong(ReceivedRecords::count).sum() - (acknowledged - undelivered),
                kept.stream().mapToLong(ReceivedRecords::outOfOrder).sum()
                        + delivered.stream().mapToLong(ReceivedRecords::outOfOrder).sum(),
                errors.count());
    }

    @Override
    public void close() {
        stop();
    }
}
