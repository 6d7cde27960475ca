package io.convoy.reporting.export.destination;

import io.convoy.common.base.Digest;
import io.convoy.common.base.Failures;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.reporting.export.format.Segment;
import io.convoy.reporting.export.format.StoredCopy;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Stores each segment as one record in partition 0 of a topic, with its path as the key.
 *
 * <p>Kafka has no conditional write. Instead, all writers of an export use one transactional id. Starting a producer
 * fences the earlier ones and ends their open transaction. Convoy then reads what the topic already has, and writes
 * only what is missing. Readers must use {@code isolation.level=read_committed}.
 */
public final class KafkaDestination implements Destination {

    static final String TRANSACTIONAL_ID_PREFIX = "convoy-export-";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

    /**
     * How much earlier than necessary a search by timestamp starts, in case the broker stamps records with its own
     * clock and that clock is behind.
     */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(10);

    private final Properties common = new Properties();
    private final TopicPartition partition;
    private final Map<String, Digest> stored = new HashMap<>();
    private @Nullable Producer<String, byte[]> producer;

    /**
     * Creates a destination. Each object may write only one export, because its transactional id is derived from the
     * export's id. {@code clientProperties} is the text of a properties file.
     */
    public KafkaDestination(String bootstrapServers, String topic, String clientProperties) {
        this.partition = new TopicPartition(topic, 0);
        try {
            common.load(new StringReader(clientProperties));
        } catch (IOException | IllegalArgumentException e) {
            throw new DestinationException("The Kafka client properties are not a properties file");
        }
        common.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        common.putIfAbsent(ProducerConfig.CLIENT_ID_CONFIG, "convoy-export");
        common.putIfAbsent(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        common.putIfAbsent(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, (int)
                TIMEOUT.dividedBy(3).toMillis());
    }

    @Override
    @NeedsNoProof("It appends to the topic of Convoy's own export.")
    public void putOnce(String path, byte[] content, Instant notBefore) {
        call(() -> {
            Producer<String, byte[]> writer =
                    producer == null ? takeOver(path.substring(0, path.indexOf('/')), notBefore) : producer;
            Digest existing = stored.get(path);
            if (existing == null) {
                writer.beginTransaction();
                writer.send(new ProducerRecord<>(partition.topic(), partition.partition(), path, content))
                        .get();
                writer.commitTransaction();
                stored.put(path, Digest.of(content));
            } else if (!existing.equals(Digest.of(content))) {
                throw DestinationException.ofConflict(path);
            }
        });
    }

    /** Fences the export's other writers, and then reads which of its segments the topic has. */
    private Producer<String, byte[]> takeOver(String export, Instant notBefore)
            throws ExecutionException, InterruptedException {
        try (Admin admin = createClient(() -> Admin.create(common))) {
            // The topic is described first, because a producer would create a missing one.
            admin.describeTopics(List.of(partition.topic())).allTopicNames().get();
            Producer<String, byte[]> writer = createProducer(export);
            try {
                writer.initTransactions();
                scan(admin, notBefore.minus(CLOCK_TOLERANCE), (key, content) -> {
                    if (key.startsWith(export + "/")) {
                        stored.put(key, Digest.of(content));
                    }
                });
            } catch (RuntimeException | ExecutionException | InterruptedException e) {
                writer.close(Duration.ZERO);
                throw e;
            }
            producer = writer;
            return writer;
        }
    }

    /**
     * Reads the committed records from a time up to the high watermark. A consumer's own end offset would stop at
     * another producer's open transaction, and hide the committed records behind it.
     */
    private void scan(Admin admin, Instant from, BiConsumer<String, byte[]> reader)
            throws ExecutionException, InterruptedException {
        long end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
        try (KafkaConsumer<String, byte[]> consumer = createConsumer()) {
            consumer.assign(List.of(partition));
            OffsetAndTimestamp start = consumer.offsetsForTimes(Map.of(partition, Math.max(0, from.toEpochMilli())))
                    .get(partition);
            long position = start == null ? end : start.offset();
            consumer.seek(partition, position);
            long lastProgress = System.nanoTime();
            while (position < end) {
                for (ConsumerRecord<String, byte[]> record : consumer.poll(POLL_TIMEOUT)) {
                    reader.accept(
                            Objects.toString(record.key(), ""), record.value() == null ? new byte[0] : record.value());
                }
                if (consumer.position(partition) > position) {
                    position = consumer.position(partition);
                    lastProgress = System.nanoTime();
                } else if (System.nanoTime() - lastProgress > TIMEOUT.toNanos()) {
                    throw new DestinationException("Topic " + partition.topic() + " cannot be read beyond offset "
                            + position + ": its broker does not answer, or another producer has an open transaction");
                }
            }
        }
    }

    /** The probe's transaction is aborted, so readers never see it. */
    @Override
    @NeedsNoProof("It appends to the topic of Convoy's own export.")
    public void check(Consumer<String> passed) {
        call(() -> {
            Instant start = Instant.ofEpochMilli(System.currentTimeMillis());
            Producer<String, byte[]> writer = takeOver("check-" + UUID.randomUUID(), start);
            passed.accept("Started a transactional producer");
            writer.beginTransaction();
            writer.send(new ProducerRecord<>(partition.topic(), partition.partition(), PROBE_PATH, new byte[1]))
                    .get();
            writer.abortTransaction();
            passed.accept("Wrote a record, and aborted its transaction");
            try (Admin admin = createClient(() -> Admin.create(common))) {
                scan(admin, start.minus(CLOCK_TOLERANCE), (key, content) -> {});
            }
            passed.accept("Read the topic");
        });
    }

    @Override
    public void readAll(Consumer<StoredCopy> reader) {
        call(() -> {
            try (Admin admin = createClient(() -> Admin.create(common))) {
                admin.describeTopics(List.of(partition.topic())).allTopicNames().get();
                scan(admin, Instant.EPOCH, (key, content) -> {
                    if (key.endsWith(Segment.SUFFIX)) {
                        reader.accept(new StoredCopy(key, content, false));
                    }
                });
            }
        });
    }

    private Producer<String, byte[]> createProducer(String export) {
        Properties properties = copyCommon();
        properties.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, TRANSACTIONAL_ID_PREFIX + export);
        properties.put(ProducerConfig.ACKS_CONFIG, "all");
        properties.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, Segment.MAX_BYTES);
        properties.putIfAbsent(ProducerConfig.MAX_BLOCK_MS_CONFIG, (int) TIMEOUT.toMillis());
        properties.putIfAbsent(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        properties.putIfAbsent(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, (int) TIMEOUT.toMillis());
        return createClient(() -> new KafkaProducer<>(properties, new StringSerializer(), new ByteArraySerializer()));
    }

    private KafkaConsumer<String, byte[]> createConsumer() {
        Properties properties = copyCommon();
        properties.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        properties.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        properties.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        properties.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        properties.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, (int) POLL_TIMEOUT.toMillis());
        return createClient(
                () -> new KafkaConsumer<>(properties, new StringDeserializer(), new ByteArrayDeserializer()));
    }

    private Properties copyCommon() {
        Properties properties = new Properties();
        properties.putAll(common);
        return properties;
    }

    private static <T> T createClient(Supplier<T> factory) {
        try {
            return factory.get();
        } catch (KafkaException e) {
            // The cause is dropped, because its message might quote a password from the properties.
            throw new DestinationException(
                    "No Kafka client can be created: check the bootstrap servers and the client properties");
        }
    }

    private interface KafkaCall {
        void run() throws ExecutionException, InterruptedException;
    }

    /**
     * Runs the call and translates Kafka's exceptions. A failure leaves the outcome of the transaction unknown, so the
     * producer is closed, and the next write starts again with {@link #takeOver}.
     */
    private void call(KafkaCall call) {
        try {
            call.run();
        } catch (KafkaException | ExecutionException e) {
            close();
            throw new DestinationException("Topic " + partition.topic()
                    + (e.getCause() instanceof UnknownTopicOrPartitionException
                            ? " does not exist. Create it"
                            : " cannot be used: " + Failures.describeRootCause(e)));
        } catch (InterruptedException e) {
            close();
            Thread.currentThread().interrupt();
            throw new DestinationException("Convoy was stopped while it used topic " + partition.topic());
        }
    }

    @Override
    public void close() {
        if (producer != null) {
            producer.close(Duration.ZERO);
            producer = null;
        }
    }
}
