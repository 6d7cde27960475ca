package io.convoy.engine.cassandra.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.store.JsonNotes;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RepairPeriodTest {

    private final RunNotes notes = JsonNotes.empty();

    @Test
    void aGapBetweenCommandsBelongsToNoPeriod() {
        poll(0, true);
        poll(5, true);
        poll(10, false);
        poll(11, false);
        poll(12, true);
        poll(14, false);

        assertThat(RepairPeriod.listEnded(notes)).containsExactly(between(0, 10), between(12, 14));
    }

    @Test
    void thePeriodOfARestingRunEndsWhenJobsGetPermitsAgain() {
        poll(0, true);
        FreezeCycle.beginFreeze(minute(0), Duration.ofHours(2), minute(0))
                .withLeaseUntil(minute(3))
                .saveTo(notes, FreezeCycle.REPAIRS);

        poll(600, false);

        assertThat(RepairPeriod.listEnded(notes)).containsExactly(between(0, 3));
    }

    private void poll(int minute, boolean isRunning) {
        RepairPeriod.recordPoll(notes, "shop", isRunning, minute(minute));
    }

    private static RepairPeriod between(int since, int until) {
        return new RepairPeriod("shop", minute(since), minute(until));
    }

    private static Instant minute(int minute) {
        return Instant.EPOCH.plus(Duration.ofMinutes(minute));
    }
}
