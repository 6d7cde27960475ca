package io.convoy.engine.kafka.sharedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.reassignment.CopyWorkload;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The sample's throttle is 20 MiB a second. */
class LinkThroughputTest {

    private static final CopyWorkload TERABYTE = new CopyWorkload(1L << 40, 0, 0);

    @Test
    void onAHighLatencyLinkTheOldBrokersBuffersLimitThroughputAndThePlanSaysSo() {
        LinkThroughput far = new LinkThroughput(apart(Duration.ofMillis(50), Map.of()));

        assertThat(far.rates().crossSiteRate()).isEqualTo(3 * 102_400 * 20);
        assertThat(far.checkSendBuffer(TERABYTE).orElseThrow().message())
                .contains("takes 50 ms", "socket.send.buffer.bytes=102400", "instead of");
        assertThat(far.brokerSettings())
                .containsEntry("replica.socket.receive.buffer.bytes", "-1")
                .containsEntry("num.replica.fetchers", "3");
        assertThat(JoiningBrokerSettings.provisionBrokers(far.migration()).settings())
                .containsAllEntriesOf(far.brokerSettings());
    }

    @Test
    void systemDefaultBuffersOrALowLatencyLinkCauseNoFinding() {
        LinkThroughput tuned =
                new LinkThroughput(apart(Duration.ofMillis(50), Map.of("socket.send.buffer.bytes", "-1")));
        LinkThroughput near = new LinkThroughput(apart(Duration.ofMillis(1), Map.of()));

        assertThat(tuned.checkSendBuffer(TERABYTE)).isEmpty();
        assertThat(near.checkSendBuffer(TERABYTE)).isEmpty();
        assertThat(near.brokerSettings()).isEmpty();
        assertThat(near.rates().crossSiteRate()).isEqualTo(20L << 20);
    }

    private static SharedClusterMigration apart(Duration roundTrip, Map<String, String> file) {
        SharedClusterMigration migration = PaymentsClusterFixture.withBrokerSettings(file);
        return new SharedClusterMigration(
                migration.nodes(),
                migration.observed(),
                migration.quorum(),
                migration.zookeeper(),
                migration.sourceConfiguration(),
                migration.traffic(),
                Set.of(),
                Optional.empty(),
                Optional.of(roundTrip),
                Map.of());
    }
}
