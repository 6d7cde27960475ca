package io.convoy.engine.cassandra.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot.NodeCounters;
import io.convoy.engine.cassandra.baseline.RingObservation.ObservedNode;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CleanShutdownsTest {
    private static final String GOSSIP_INFO = """
            /10.0.0.1
              generation:1030
              heartbeat:2147483647
              STATUS:77:shutdown,true
              HOST_ID:2:other
            db2/10.0.0.2
              generation:%d
              heartbeat:812
              HOST_ID:2:host
              STATUS_WITH_PORT:18:%s,true
              TOKENS:17:<hidden>
            """;

    /** The known process starts at second 1000 and answers at 2000. The node is seen down at 3000. */
    @ParameterizedTest
    @CsvSource({
        "shutdown, 1030, 3030, 3060, true",
        "NORMAL, 1030, 3030, 3060, false",
        "shutdown, 500, 3030, 3060, false",
        "shutdown, 2500, 3030, 3060, false",
        "shutdown, 1030, 3200, 3060, false",
        "shutdown, 1030, 5000, 6000, false"
    })
    void aRestartIsCleanOnlyIfNoProcessCanHaveEndedUnseen(
            String status, long generation, long nextStart, long seenUp, boolean isClean) {
        NodeCounters counters = new NodeCounters(
                "10.0.0.2", "old", 1_000_000, Map.of(), true, 0, Optional.empty(), Optional.empty(), Optional.empty());
        ObservedNode known = new ObservedNode(
                "old",
                Optional.of(counters),
                Instant.ofEpochSecond(2000),
                Instant.EPOCH,
                0,
                Optional.empty(),
                Optional.empty());

        CleanShutdowns shutdowns = new CleanShutdowns(Map.of())
                .withView(GOSSIP_INFO.formatted(generation, status), Instant.ofEpochSecond(3000))
                .withView("", Instant.ofEpochSecond(seenUp));

        assertThat(shutdowns.isCleanRestart("host", known, Instant.ofEpochSecond(nextStart)))
                .isEqualTo(isClean);
    }
}
