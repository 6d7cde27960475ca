package io.convoy.engine.cassandra.verify;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RepairAttemptsTest {

    @Test
    void aFailureIsAttributedToATableChangeIfTheTablesChangedMeanwhile() {
        assertThat(RepairAttempts.NONE
                        .withTablesFingerprint("a")
                        .withTablesFingerprint("a")
                        .withFailure("broken")
                        .haveTablesChanged())
                .isFalse();
        assertThat(RepairAttempts.NONE
                        .withTablesFingerprint("a")
                        .withTablesFingerprint("b")
                        .withFailure("broken")
                        .withTablesFingerprint("a")
                        .haveTablesChanged())
                .isTrue();
    }

    @Test
    void aCommandIsTriedSixTimes() {
        RepairAttempts made = RepairAttempts.NONE;
        for (int i = 0; i < 6; i++) {
            assertThat(made.hasReachedLimit()).isFalse();
            made = made.withFailure("try " + i);
        }

        assertThat(made.hasReachedLimit()).isTrue();
        assertThat(made.lastFailure()).isEqualTo("try 5");
    }

    @Test
    void theDeadlineOfAStandstillDoublesWithEachHangButNotWithOtherFailures() {
        assertThat(RepairAttempts.NONE.withFailure("a node died").standstillDeadline())
                .hasMinutes(2);
        assertThat(RepairAttempts.NONE
                        .withHang()
                        .withFailure("it hung")
                        .withHang()
                        .standstillDeadline())
                .hasMinutes(8);
    }
}
