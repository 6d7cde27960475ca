package io.convoy.engine.cassandra.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallSizerTest {

    private static final Instant START = Instant.parse("2027-01-30T22:00:00Z");

    private final CallSizer sizer = new CallSizer();

    @Test
    void eachNodeStartsAtAQuarterOfTheThrottleAndThenUsesItsOwnRate() {
        assertThat(sizeCall("a", 0)).isEqualTo(100 * 60);
        sizer.recordStart("a", 6_000, START);

        assertThat(sizeCall("a", 20)).isEqualTo(300 * 60);
        assertThat(sizeCall("b", 20)).isEqualTo(100 * 60);
    }

    @Test
    void aVeryShortOrDiscardedCallDoesNotLowerTheRate() {
        sizer.recordStart("a", 1, START);
        sizer.recordStart("b", 6_000, START);
        sizer.discardCall("b");

        assertThat(sizeCall("a", 1)).isEqualTo(100 * 60);
        assertThat(sizeCall("b", 3_600)).isEqualTo(100 * 60);
    }

    @Test
    void theOverheadOfASmallKeyspaceDoesNotShrinkTheNextCall() {
        sizer.recordStart("a", 10, START);

        assertThat(sizeCall("a", 20)).isEqualTo(100 * 60);
    }

    @Test
    void aSlowNodeStillGetsTheMinimumSize() {
        sizer.recordStart("a", 600, START);

        assertThat(sizeCall("a", 600)).isEqualTo(100 * 5);
    }

    private long sizeCall(String node, int second) {
        return sizer.sizeNextCall(node, Duration.ofMinutes(1), Optional.of(400L), START.plusSeconds(second));
    }
}
