package io.convoy.engine.kafka.leaders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Counts the moves of 2,000 partitions with healthy producers that stop for the operator. */
class FalseStopBenchmark {

    private static final int MOVES = Integer.getInteger("convoy.seeds", 300);
    private static final int TOPICS = 400;
    private static final double[] MEAN_GAPS = {0.2, 1, 2, 5, 10, 30, 60};

    @Test
    void recordsAtRandomTimesStopAtMostOneMoveInAHundred() {
        assertThat(countStops(0)).isLessThanOrEqualTo(MOVES / 100);
    }

    @Test
    void mostMovesSurviveBursts() {
        assertThat(countStops(40)).isLessThanOrEqualTo(MOVES / 25);
    }

    private static int countStops(int burstyTopics) {
        int stops = 0;
        int retreating = 0;
        for (int seed = 0; seed < MOVES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            TrialMove move = new TrialMove();
            for (int topic = 0; topic < TOPICS; topic++) {
                move.addTopic(
                        "topic" + topic,
                        5,
                        createProducer(random, topic < burstyTopics),
                        createProducer(random, false));
            }
            stops += move.stops() ? 1 : 0;
            retreating += Math.min(1, move.retreats);
        }
        System.out.printf(
                "%d bursty producers: of %d moves, %d retreated and %d stopped%n",
                burstyTopics, MOVES, retreating, stops);
        return stops;
    }

    private static TrialMove.Producer createProducer(SplittableRandom random, boolean isBursty) {
        return new TrialMove.Producer(
                "producer" + random.nextLong(),
                random.nextBoolean(),
                0,
                isBursty
                        ? writeInBursts(random)
                        : TrialMove.writeAtRandom(random, 1 / MEAN_GAPS[random.nextInt(MEAN_GAPS.length)]));
    }

    /** Bursts last 15 seconds on average, and pauses 30. */
    private static TrialMove.Traffic writeInBursts(SplittableRandom random) {
        TrialMove.Traffic burst = TrialMove.writeAtRandom(random, 5);
        List<Boolean> isWriting = new ArrayList<>(List.of(false));
        return second -> {
            while (isWriting.size() <= second) {
                isWriting.add(isWriting.get(isWriting.size() - 1) ? random.nextInt(15) > 0 : random.nextInt(30) == 0);
            }
            return isWriting.get(second) ? burst.countRecords(second) : 0;
        };
    }
}
