package io.convoy.migration.execution.notes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class FreezeCycleTest {

    private static final Instant START = Instant.parse("2027-01-30T22:00:00Z");
    private static final Duration LONGEST = Duration.ofHours(2);

    private final FreezeCycle freeze = FreezeCycle.beginFreeze(START, LONGEST, START);

    @Test
    void callsThatTakeAlmostTwiceTheirTimeStillEndWithinTheFreeze() {
        Instant now = START;
        while (!freeze.findCallTime(LONGEST, now).isZero()) {
            now = now.plus(freeze.findCallTime(LONGEST, now).multipliedBy(19).dividedBy(10));
        }

        assertThat(now).isBetween(START.plus(Duration.ofMinutes(114)), freeze.until());
    }

    @Test
    void aFreezeCountsFromItsRequestButLeavesHalfOfItsTimeForTheCopy() {
        assertThat(FreezeCycle.beginFreeze(START, LONGEST, START.plus(Duration.ofMinutes(10)))
                        .until())
                .isEqualTo(START.plus(Duration.ofMinutes(117)));
        assertThat(FreezeCycle.beginFreeze(START, LONGEST, START.plus(LONGEST)).until())
                .isEqualTo(START.plus(Duration.ofHours(3)));
    }

    @Test
    void aCronJobThatEndedOneGapReturnsWithinTheNext() {
        Instant served = START.minusSeconds(30);

        FreezeCycle gap = freeze.beginGap(LONGEST, OptionalDouble.empty(), freeze.until());

        assertThat(served.plus(LONGEST)).isBetween(gap.since(), gap.until());
    }

    @Test
    void aBoundThatIsRaisedToAvoidGapsLeavesTheAnnouncedOneShort() {
        FreezeCycle gap = freeze.beginGap(Duration.ofDays(365), OptionalDouble.empty(), freeze.until());

        assertThat(Duration.between(gap.since(), gap.until())).hasMinutes(15);
    }

    @Test
    void anEarlyGapLastsBeyondTheAnnouncedTimeAndAllowsNoCall() {
        Instant early = START.plus(Duration.ofHours(1));
        FreezeCycle gap = freeze.beginGap(LONGEST, OptionalDouble.empty(), early);

        assertThat(gap.until()).isEqualTo(freeze.until().plus(Duration.ofMinutes(3)));
        assertThat(gap.findCallTime(LONGEST, early)).isZero();
        assertThat(FreezeCycle.requestFreeze(gap.fraction(), early).findCallTime(LONGEST, early))
                .isZero();
    }

    @Test
    void theEstimateHasOneGapForEachFullFreeze() {
        assertThat(FreezeCycle.addGaps(Duration.ofHours(1), LONGEST)).hasHours(1);
        assertThat(FreezeCycle.addGaps(Duration.ofHours(24), LONGEST)).hasMinutes(24 * 60 + 12 * 6);
    }
}
