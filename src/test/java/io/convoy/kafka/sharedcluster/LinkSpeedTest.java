package io.convoy.kafka.sharedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.kafka.model.PaymentsView;
import io.convoy.kafka.reassignment.CopyTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The sample's throttle is 20 MiB a second. */
class LinkSpeedTest {

    private static final CopyTime TERABYTE = new CopyTime(1L << 40, 0, 0);

    @Test
    void overALongWayTheOldBrokersBuffersDecideAndThePlanSaysWhatThatCosts() {
        LinkSpeed far = new LinkSpeed(apart(Duration.ofMillis(50), Map.of()));

        assertThat(far.rates().link()).isEqualTo(3 * 102_400 * 20);
        assertThat(far.finding(TERABYTE).orElseThrow().message())
                .contains("takes 50 ms", "socket.send.buffer.bytes=102400", "instead of");
        assertThat(far.settings())
                .containsEntry("replica.socket.receive.buffer.bytes", "-1")
                .containsEntry("num.replica.fetchers", "3");
        assertThat(BrokerSettings.brokers(far.move()).settings()).containsAllEntriesOf(far.settings());
    }

    @Test
    void whereTheyLeaveTheirBuffersToTheSystemOrAreNearNothingIsSaid() {
        LinkSpeed tuned = new LinkSpeed(apart(Duration.ofMillis(50), Map.of("socket.send.buffer.bytes", "-1")));
        LinkSpeed near = new LinkSpeed(apart(Duration.ofMillis(1), Map.of()));

        assertThat(tuned.finding(TERABYTE)).isEmpty();
        assertThat(near.finding(TERABYTE)).isEmpty();
        assertThat(near.settings()).isEmpty();
        assertThat(near.rates().link()).isEqualTo(20L << 20);
    }

    private static SharedClusterMigration apart(Duration roundTrip, Map<String, String> file) {
        SharedClusterMigration move = PaymentsView.whoseFileSays(file);
        return new SharedClusterMigration(
                move.nodes(),
                move.observed(),
                move.quorum(),
                move.zookeeper(),
                move.inherited(),
                move.traffic(),
                Set.of(),
                Optional.empty(),
                Optional.of(roundTrip));
    }
}
