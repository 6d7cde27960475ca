package io.convoy.cassandra.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.cassandra.rows.Stretch;
import io.convoy.cassandra.rows.TestProgress;
import io.convoy.execution.run.StepMemory;
import io.convoy.execution.store.JsonStepMemory;
import io.convoy.execution.store.Remembered;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ComparisonMemoryTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final ComparisonMemory SOME = new ComparisonMemory(
            Map.of(
                    "shop",
                    new KeyspaceRepair(
                            "ring",
                            new RepairSize(1L << 40, 7),
                            80_000,
                            "0 1z",
                            Map.of(77, new RunningRepair(3, 1_700_000_000_000L)),
                            Map.of(77, RepairTries.NONE.saw("tables").failed("broken")))),
            Map.of(new TablePart("shop", "orders", new Stretch(-5, 17)), TestProgress.cutShort()),
            Map.of("shop", new ComparedRows(2, 1_000)),
            Map.of("10.0.0.1", NOON),
            NOON);

    @Test
    void itIsTheSameAfterItWasWrittenAndRead() {
        assertThat(Remembered.again(SOME, ComparisonMemory.class)).isEqualTo(SOME);
    }

    @Test
    void whatAnOlderConvoyRememberedIsForgotten() {
        String old =
                "{\"trees\":{\"running\":{},\"results\":{},\"tries\":{}},\"slices\":{},\"seen\":\"2026-11-20T12:00:00Z\"}";

        assertThat(new JsonStepMemory(Optional.of(old)).deserialize(ComparisonMemory.class)).isEmpty();
    }

    @Test
    void whatWasComparedIsKnownUntilNobodyHasLookedForAsLongAsHintsAreKept() {
        StepMemory<ComparisonMemory> memory = new StepMemory<>(Optional.of(SOME));

        assertThat(ComparisonMemory.of(memory, NOON.plus(Duration.ofHours(2)))).isEqualTo(SOME);
        assertThat(ComparisonMemory.of(memory, NOON.plus(Duration.ofHours(3))).trees())
                .isEmpty();
    }

    @Test
    void onlyANodeThatWasAwayForLongerThanHintsAreKeptIsComparedAgainBackOrNot() {
        Instant late = NOON.plus(Duration.ofHours(3));

        assertThat(SOME.absentForLong(NOON.plus(Duration.ofHours(2)))).isEmpty();
        assertThat(SOME.absentForLong(late)).containsExactly("10.0.0.1");
        assertThat(new ComparisonMemory(SOME.trees(), SOME.open(), SOME.equal(), SOME.absent(), late)
                        .absentForLong(late.plusSeconds(5)))
                .isEmpty();
    }

    @Test
    void aNodeMayHaveBeenDownSinceTheLastLook() {
        ComparisonMemory later =
                new ComparisonMemory(SOME.trees(), SOME.open(), SOME.equal(), SOME.absent(), NOON.plusSeconds(5));

        assertThat(later.absentAt(Set.of("10.0.0.1", "10.0.0.3")))
                .isEqualTo(Map.of("10.0.0.1", NOON, "10.0.0.3", NOON.plusSeconds(5)));
    }
}
