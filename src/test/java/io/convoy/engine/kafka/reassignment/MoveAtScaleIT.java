package io.convoy.engine.kafka.reassignment;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.BenchmarkCluster;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.engine.kafka.reassignment.ReassignmentScheduler.Limits;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Tests in simulated time how much longer moves of 100 TB take than their copies. */
@Tag("kafka")
class MoveAtScaleIT {

    private static final long TOTAL = 100_000_000_000_000L;

    @Test
    void aHundredTerabytesTakeLittleLongerThanTheBusiestBrokerCopies() {
        move(20_000, 30, 50, Duration.ofSeconds(10));
    }

    /** Half a minute of processor time: {@code -Dtest=MoveAtScaleIT -Dconvoy.scale=true}. */
    @Test
    @EnabledIfSystemProperty(named = "convoy.scale", matches = "true")
    void twiceAsManyBrokersWithSmallPartitionsStayCloseToTheCopyTime() {
        move(66_667, 60, 100, Duration.ofSeconds(2));
    }

    private static void move(int partitions, int brokers, int megabytesPerSecond, Duration pollInterval) {
        ReassignmentRequest request = BenchmarkCluster.replaced(partitions, brokers, brokers)
                .holding(TOTAL)
                .request(AssignmentDecision.NONE);
        ReassignmentPlan plan = ReassignmentFixtures.plan(request);
        CopyRates rates = new CopyRates(megabytesPerSecond * 1_000_000L, 300_000_000L);
        Duration busiest = CopyWorkload.of(plan).durationAt(rates);

        Duration took = new SimulatedCluster(request, rates).simulateReassignment(plan, new Limits(3, 1), pollInterval);

        System.out.printf(
                "%d partitions, %d + %d brokers, %d MB/s: %.1f h, busiest broker alone %.1f h%n",
                partitions, brokers, brokers, megabytesPerSecond, took.toMinutes() / 60.0, busiest.toMinutes() / 60.0);
        assertThat(took).isBetween(busiest, busiest.multipliedBy(5).dividedBy(4));
    }
}
