package io.convoy.engine.kafka.leaders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A producer without idempotence shares its topic with a busy idempotent one. Rates are records a second in each partition. */
class AnonymousWritesJudgeTest {

    private static final int SEEDS = 100;

    @ParameterizedTest
    @CsvSource({"2, 0, 3", "5, 0, 1", "5, 5, 3", "30, 30, 1"})
    void aBlockedProducerIsRescuedWithinAMinute(double rate, double neighboursRate, int blockedBrokers) {
        assertThat(IntStream.range(0, SEEDS).filter(seed -> !createMove(seed, rate, neighboursRate, blockedBrokers)
                        .rescues()))
                .hasSizeLessThanOrEqualTo(SEEDS / 50);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.5, 2, 20})
    void aHealthyProducerCausesNoRetreat(double rate) {
        for (int seed = 0; seed < SEEDS; seed++) {
            TrialMove move = createMove(seed, rate, 0, 0);

            assertThat(move.stops()).isFalse();
            assertThat(move.retreats).isZero();
        }
    }

    @Test
    void aLoadThatFallsAtTheElectionDoesNotStopTheMove() {
        TrialMove move = new TrialMove()
                .addTopic("clicks", 6, new TrialMove.Producer("rdkafka", false, 0, second -> second <= 16 ? 100 : 20));

        assertThat(move.stops()).isFalse();
        assertThat(move.retreats).isOne();
    }

    private static TrialMove createMove(int seed, double rate, double neighboursRate, int blockedBrokers) {
        SplittableRandom random = new SplittableRandom(seed);
        return new TrialMove()
                .addTopic(
                        "clicks",
                        6,
                        new TrialMove.Producer("java", true, 0, TrialMove.writeAtRandom(random, 20)),
                        new TrialMove.Producer("neighbour", false, 0, TrialMove.writeAtRandom(random, neighboursRate)),
                        new TrialMove.Producer(
                                "rdkafka", false, blockedBrokers, TrialMove.writeAtRandom(random, rate)));
    }
}
