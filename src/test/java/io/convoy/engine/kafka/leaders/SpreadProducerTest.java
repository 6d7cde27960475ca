package io.convoy.engine.kafka.leaders;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.reassignment.ReassignmentScheduler;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves the partitions of one producer to three new brokers, in the batches that the trials allow. */
class SpreadProducerTest {

    private static final int SEEDS = Integer.getInteger("convoy.seeds", 300);

    @ParameterizedTest
    @CsvSource({
        "PRODUCER, 100, 50, 3",
        "PRODUCER, 100, 50, 1",
        "WRITES, 100, 50, 3",
        "WRITES, 100, 50, 1",
        "PRODUCER, 3, 2.5, 3"
    })
    void aBusyProducerIsRescuedWithinAMinute(
            ClientPosition.Kind kind, int partitions, double rate, int blockedBrokers) {
        List<Integer> outages = IntStream.range(0, SEEDS)
                .mapToObj(seed -> move(kind, partitions, blockedBrokers, writeAtRandom(seed, rate / partitions))
                        .orElse(Integer.MAX_VALUE))
                .sorted()
                .toList();

        // By chance, the first partitions can get too few records to measure.
        assertThat(outages).filteredOn(seconds -> seconds > 50).hasSizeLessThanOrEqualTo(SEEDS / 50);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.005, 0.02, 0.1, 0.2, 0.5})
    void aHealthyProducerPasses(double ratePerPartition) {
        for (int seed = 0; seed < SEEDS / 15; seed++) {
            assertThat(move(ClientPosition.Kind.PRODUCER, 300, 0, writeAtRandom(seed, ratePerPartition)))
                    .isEmpty();
        }
    }

    @Test
    void oneBurstOverManyPartitionsIsNoRate() {
        assertThat(move(ClientPosition.Kind.PRODUCER, 100, 0, second -> second == 14 || second == 16 ? 50 : 0))
                .isEmpty();
    }

    private static IntUnaryOperator writeAtRandom(int seed, double rate) {
        SplittableRandom random = new SplittableRandom(seed);
        return second -> {
            int records = 0;
            for (double time = random.nextExponential(); time < 2 * rate; time += random.nextExponential()) {
                records++;
            }
            return records;
        };
    }

    /** Returns the seconds from the first election to the retreat, if there is one. */
    private static Optional<Integer> move(
            ClientPosition.Kind kind, int partitions, int blockedBrokers, IntUnaryOperator writes) {
        TrialBatch batch = TrialBatch.first(3);
        Map<PartitionId, Optional<BrokerId>> moving = new TreeMap<>();
        long[] ends = new long[partitions];
        int started = 0;
        int outage = 0;
        for (int second = 0; started < partitions || !moving.isEmpty(); second += 2) {
            Map<PartitionId, List<ClientPosition>> positions = new HashMap<>();
            for (var entry : moving.entrySet()) {
                int index = entry.getKey().partition();
                ends[index] +=
                        entry.getValue().isPresent() && index % 3 < blockedBrokers ? 0 : writes.applyAsInt(second);
                positions.put(entry.getKey(), List.of(new ClientPosition(kind, "producer", ends[index])));
            }
            batch = batch.addSample(moving, positions, Instant.ofEpochSecond(1000L + second));
            if (!batch.listOverdue().isEmpty()) {
                return Optional.of(outage);
            }
            outage += outage > 0 || moving.values().stream().anyMatch(Optional::isPresent) ? 2 : 0;
            ReassignmentScheduler.Holds holds = batch.toHolds(moving.keySet());
            moving.keySet().retainAll(holds.finishes());
            moving.replaceAll((id, leader) ->
                    holds.elections().contains(id) ? leader : Optional.of(new BrokerId(4 + id.partition() % 3)));
            for (int slot = 0; slot < holds.starts() && started < partitions; slot++) {
                moving.put(new PartitionId("clicks", started++), Optional.empty());
            }
        }
        return Optional.empty();
    }
}
