package io.convoy.engine.cassandra.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.rows.SampleSubrangeProgress;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.execution.store.StepMemoryRoundTrip;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SampleMemoryTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final SampleMemory SOME = new SampleMemory(Optional.of(new SampleMemory.State(
            "shop.orders",
            Map.of(new TablePart("shop", "orders", new TokenSubrange(-5, 17)), SampleSubrangeProgress.interrupted()),
            Map.of("shop", new SampleMemory.Tally(1_000, 2, Map.of("shop.carts", "differs"))),
            Duration.ofMinutes(3),
            NOON)));

    @Test
    void theMemorySurvivesSerialization() {
        assertThat(StepMemoryRoundTrip.writeAndReadBack(SOME, SampleMemory.class))
                .isEqualTo(SOME);
    }

    @Test
    void theComparisonOfAnEarlierReleaseCountsAsNotStarted() {
        String stored = """
                {"trees": {"shop": {"ring": "abc", "size": {"bytes": 1, "tables": 1}, "commands": 9, "ended": "0 4",
                                    "running": {}, "tries": {}}},
                 "open": {}, "equal": {}, "absent": {}, "seen": "2026-11-20T12:00:00Z",
                 "scope": {"begun": {"at": "2026-11-20T11:00:00Z", "started": {"a": 1}, "abandoned": {}, "keepsHints": true},
                           "since": "2026-11-19T11:00:00Z", "lacking": ["127.0.1.1"], "whole": []}}
                """;

        assertThat(new JsonStepMemory(Optional.of(stored))
                        .deserialize(SampleMemory.class)
                        .orElseThrow()
                        .get())
                .contains(new SampleMemory(Optional.empty()));
    }
}
