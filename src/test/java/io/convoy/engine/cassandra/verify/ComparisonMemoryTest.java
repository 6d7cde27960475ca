package io.convoy.engine.cassandra.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.rows.SampleSubrangeProgress;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.execution.store.StepMemoryRoundTrip;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ComparisonMemoryTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final ComparisonMemory SOME = new ComparisonMemory(
            Map.of(
                    "shop",
                    new KeyspaceRepairProgress(
                            "ring",
                            new RepairSize(1L << 40, 7),
                            80_000,
                            "0 1z",
                            Map.of(77, new RunningRepair(3, 1_700_000_000_000L)),
                            Map.of(
                                    77,
                                    RepairAttempts.NONE
                                            .withTablesFingerprint("tables")
                                            .withFailure("broken")),
                            Optional.of(new CommandCoverage("ring", "work", "ranges", List.of("host"))))),
            Map.of(new TablePart("shop", "orders", new TokenSubrange(-5, 17)), SampleSubrangeProgress.interrupted()),
            Map.of("shop", new ComparedRows(2, 1_000)),
            Map.of("10.0.0.1", NOON),
            NOON);

    @Test
    void theMemorySurvivesSerialization() {
        assertThat(StepMemoryRoundTrip.writeAndReadBack(SOME, ComparisonMemory.class))
                .isEqualTo(SOME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", \"addresses\": {\"byHostId\": {\"a\": \"127.0.1.1\"}}, \"resumeSnapshot\": null"})
    void progressThatWasStoredByAddressOpens(String furtherScope) {
        String stored = """
                {"trees": {"shop": {"ring": "abc", "size": {"bytes": 1, "tables": 1}, "commands": 9, "ended": "0 4",
                                    "running": {}, "tries": {}}},
                 "open": {}, "equal": {}, "absent": {}, "seen": "2026-11-20T12:00:00Z",
                 "scope": {"begun": {"at": "2026-11-20T11:00:00Z", "started": {"a": 1}, "abandoned": {}, "keepsHints": true},
                           "since": "2026-11-19T11:00:00Z", "lacking": ["127.0.1.1"], "whole": []%s}}
                """.formatted(furtherScope);

        ComparisonMemory memory = ComparisonMemory.load(
                new JsonStepMemory(Optional.of(stored))
                        .deserialize(ComparisonMemory.class)
                        .orElseThrow(),
                NOON);

        assertThat(memory.trees().values())
                .extracting(KeyspaceRepairProgress::countCompleted)
                .containsExactly(4);
        assertThat(memory.scope().orElseThrow().findNodesToCompare("shop")).contains(Set.of("127.0.1.1"));
    }

    @Test
    void theMemoryOfAnOlderVersionIsDiscarded() {
        String old =
                "{\"trees\":{\"running\":{},\"results\":{},\"tries\":{}},\"slices\":{},\"seen\":\"2026-11-20T12:00:00Z\"}";

        assertThat(new JsonStepMemory(Optional.of(old)).deserialize(ComparisonMemory.class))
                .isEmpty();
    }

    @Test
    void resultsWithoutHintCountersExpireAfterAnInterruptionAsLongAsTheHintWindow() {
        StepMemory<ComparisonMemory> memory = new StepMemory<>(Optional.of(SOME));

        assertThat(ComparisonMemory.load(memory, NOON.plus(Duration.ofHours(2))))
                .isEqualTo(SOME);
        assertThat(ComparisonMemory.load(memory, NOON.plus(Duration.ofHours(3))).trees())
                .isEmpty();
    }

    @Test
    void aNodeMayHaveBeenDownSinceTheLastPoll() {
        ComparisonMemory later = new ComparisonMemory(
                SOME.trees(), SOME.openParts(), SOME.equalRows(), SOME.downSince(), NOON.plusSeconds(5));

        assertThat(later.updateDownSince(Set.of("10.0.0.1", "10.0.0.3")))
                .isEqualTo(Map.of("10.0.0.1", NOON, "10.0.0.3", NOON.plusSeconds(5)));
    }
}
