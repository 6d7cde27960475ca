package io.convoy.common.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class IdleModeTest {

    private long seconds;
    private final IdleMode mode = new IdleMode(() -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void aJobSlowsDownAfterAQuietMinuteUntilARunOrAnAuditEntryAppears() {
        assertThat(countTurnsInAMinute(false, 7)).isEqualTo(60);
        assertThat(countTurnsInAMinute(false, 7)).isEqualTo(4);
        assertThat(countTurnsInAMinute(false, 8)).isEqualTo(60);
        assertThat(countTurnsInAMinute(true, 8)).isEqualTo(60);
    }

    @Test
    void aServerThatIsNoLongerObservedIsNotIdle() {
        countTurnsInAMinute(false, 7);
        countTurnsInAMinute(false, 7);
        assertThat(mode.isIdle()).isTrue();

        seconds++;

        assertThat(mode.isIdle()).isFalse();
    }

    private int countTurnsInAMinute(boolean hasActiveRun, long auditSequence) {
        int turns = 0;
        for (int second = 0; second < 60; second++) {
            seconds++;
            mode.recordObservation(hasActiveRun, auditSequence);
            turns += mode.claimTurn("job") ? 1 : 0;
        }
        return turns;
    }
}
