package io.convoy.engine.kafka.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CopyAdvanceTest {

    private static final Instant FIRST = Instant.EPOCH.plusSeconds(3600);
    private static final Instant SECOND = FIRST.plusSeconds(3600);

    private final CopyAdvance begun = CopyAdvance.begin(1, Instant.EPOCH);

    @Test
    void onlyTwoSamplesShowThatACopyStandsStill() {
        CopyAdvance sampled = begun.update(1, () -> OptionalLong.of(100), FIRST);

        assertThat(sampled.at()).isEqualTo(FIRST);
        assertThat(sampled.update(1, () -> OptionalLong.of(100), SECOND).at()).isEqualTo(FIRST);
        assertThat(sampled.update(1, () -> OptionalLong.of(99), SECOND).at()).isEqualTo(SECOND);
    }

    @Test
    void aCopyThatCannotBeReadDoesNotAdvance() {
        assertThat(begun.update(1, OptionalLong::empty, FIRST).at()).isEqualTo(Instant.EPOCH);
    }
}
