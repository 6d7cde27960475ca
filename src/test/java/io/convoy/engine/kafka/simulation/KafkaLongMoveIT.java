package io.convoy.engine.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.simulation.MoveFigures;
import io.convoy.simulation.OnVirtualTime;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares simulated moves with their estimates. The reference cluster has 30 brokers and 40,000 partitions. */
@Tag("nightly")
@ExtendWith(OnVirtualTime.class)
class KafkaLongMoveIT {

    /** Lists {@code convoy.seeds} seeds, starting with {@code convoy.seed}. */
    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("convoy.seed", 1), seed -> seed + 1)
                .limit(Long.getLong("convoy.seeds", 20));
    }

    /** The window is so short that it closes while partitions move. */
    @ParameterizedTest
    @ValueSource(longs = {1, 4})
    void aSmallClusterMovesInShortWindows(long seed) {
        MoveFigures figures = new BusyKafkaWorld(6, 200, ByteSize.parse("1200MiB"), seed)
                .withOrdinaryLife(Duration.ofHours(2))
                .move("{name: nights, from: \"22:00\", to: \"22:40\"}");

        assertThat(figures.workingTimePerEstimate()).isBetween(0.8, 1.25);
    }

    /** With these seeds, an old broker loses its last replica in the hour before the retirement's window opens. */
    @ParameterizedTest
    @ValueSource(longs = {2, 5})
    void noClientOfADeletedTopicIsReported(long seed) {
        new BusyKafkaWorld(30, 200, ByteSize.parse("200MiB"), seed)
                .withOrdinaryLife(Duration.ofDays(7).dividedBy(60))
                .move("{name: nights, from: \"22:00\", to: \"01:00\"}");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theReferenceClusterMovesWithAnswersOnly(long seed) {
        // On average, each of the 60 machines reboots once a week.
        MoveFigures figures = new BusyKafkaWorld(30, 40_000, ByteSize.parse("200MiB"), seed)
                .withOrdinaryLife(Duration.ofDays(7).dividedBy(60))
                .move("{name: nights, from: \"22:00\", to: \"01:00\"}");

        assertThat(figures.workingTimePerEstimate()).isBetween(0.8, 1.25);
    }
}
