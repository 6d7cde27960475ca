package io.convoy.engine.kafka.simulation;

import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.simulation.fleet.FleetEntry;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A Kafka cluster with the brokers and the data size of an inventory's entry, in a few large partitions. */
public final class FleetKafkaWorld extends FaultyKafkaWorld {

    private static final int PARTITIONS_PER_BROKER = 2;
    private static final int REPLICAS = 3;

    private FleetKafkaWorld(SharedClusterShape shape, FleetEntry entry, long seed) {
        super(shape, entry.applyTo(shape.createEntry()), seed);
        housekeepingInterval = Duration.ofHours(1);
    }

    public static World create(FleetEntry entry, KafkaMetadata metadata, long seed) {
        int brokers = entry.cluster().nodeCount();
        int partitions = PARTITIONS_PER_BROKER * brokers;
        Chosen options = Chosen.parse(
                "send-buffer=auto version=%s ensemble=%s region=%s old-brokers=%d new-brokers=%d partitions=%d megabytes=%d"
                        .formatted(
                                entry.cluster().profile().version(),
                                metadata.credentials().isPresent()
                                                && metadata.sharedWith().isEmpty()
                                        ? "own"
                                        : "shared",
                                entry.changesRegion() ? "elsewhere" : "here",
                                brokers,
                                entry.countNewNodes(),
                                partitions,
                                (entry.dataBytes() / REPLICAS / partitions) >> 20));
        return new FleetKafkaWorld(
                new SharedClusterShape(metadata.mode() == KafkaMetadata.Mode.ZOOKEEPER, options), entry, seed);
    }

    @Override
    public Optional<Instant> findNextCompletion() {
        return super.findNextCompletion().or(kafka.replication::findNextCompletion);
    }

    /** Brokers keep a client's metrics for this long. */
    @Override
    public Duration longestSkip() {
        return Duration.ofHours(1);
    }
}
