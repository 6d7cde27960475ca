package io.convoy.migration.execution.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class FailureCountersTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final OptionalDouble UNMEASURED = OptionalDouble.empty();

    @Test
    void failedPollsAreCountedUntilOneSucceeds() {
        FailureCounters two = FailureCounters.NONE.withFailedPoll(Instant.EPOCH).withFailedPoll(Instant.EPOCH);

        assertThat(two.looks()).isEqualTo(2);
        assertThat(two.withSuccessfulPoll().withFailedPoll(Instant.EPOCH).looks())
                .isEqualTo(1);
    }

    @Test
    void attemptsThatFailAtTheSamePositionAreCountedDespiteSuccessfulPollsInBetween() {
        FailureCounters two = half(half(FailureCounters.NONE).withSuccessfulPoll());

        assertThat(two.attempts()).isEqualTo(2);
        assertThat(two.withFailedAttempt(OptionalDouble.of(0.4), "another", NOON)
                        .attempts())
                .isEqualTo(3);
    }

    @Test
    void progressBeyondEveryEarlierFailureResetsTheCount() {
        FailureCounters two = half(half(FailureCounters.NONE)).withFailedAttempt(OptionalDouble.of(0.2), "", NOON);

        assertThat(half(two).attempts()).isEqualTo(4);
        assertThat(two.withFailedAttempt(OptionalDouble.of(0.51), "", NOON).attempts())
                .isEqualTo(1);
    }

    @Test
    void withoutAMeasurementTheStepMemoryIndicatesProgress() {
        FailureCounters two = FailureCounters.NONE
                .withFailedAttempt(UNMEASURED, "node 1", NOON)
                .withFailedAttempt(UNMEASURED, "node 1", NOON);

        assertThat(two.attempts()).isEqualTo(2);
        assertThat(two.withFailedAttempt(UNMEASURED, "node 2", NOON).attempts()).isEqualTo(1);
    }

    private static FailureCounters half(FailureCounters before) {
        return before.withFailedAttempt(OptionalDouble.of(0.5), "", NOON);
    }
}
