package io.convoy.engine.cassandra.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.streams.RebuildCall;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CallSizerTest {

    private static final Instant START = Instant.parse("2027-01-30T22:00:00Z");

    private final CallSizer sizer = new CallSizer();

    @Test
    void eachNodeStartsAtAQuarterOfTheThrottleAndThenUsesItsOwnRate() {
        assertThat(sizeCall("a", 0)).isEqualTo(100 * 60);
        sizer.recordStart(callOf("a"), 6_000, START);

        assertThat(sizeCall("a", 20)).isEqualTo(300 * 60);
        assertThat(sizeCall("b", 20)).isEqualTo(100 * 60);
    }

    @Test
    void aVeryShortOrDiscardedCallDoesNotLowerTheRate() {
        sizer.recordStart(callOf("a"), 1, START);
        sizer.recordStart(callOf("b"), 6_000, START);
        sizer.discardCall("b");

        assertThat(sizeCall("a", 1)).isEqualTo(100 * 60);
        assertThat(sizeCall("b", 3_600)).isEqualTo(100 * 60);
    }

    @Test
    void theOverheadOfASmallKeyspaceDoesNotShrinkTheNextCall() {
        sizer.recordStart(callOf("a"), 10, START);

        assertThat(sizeCall("a", 20)).isEqualTo(100 * 60);
    }

    @Test
    void aSlowNodeStillGetsTheMinimumSize() {
        sizer.recordStart(callOf("a"), 600, START);

        assertThat(sizeCall("a", 600)).isEqualTo(100 * 5);
    }

    @Test
    void aCallThatNeverRanDoesNotRaiseTheRate() {
        sizer.recordStart(callOf("a"), 6_000, START);
        sizer.recordStart(callOf("b"), 6_000, START);

        sizer.retainCalls(Set.of(callOf("b")));

        assertThat(sizeCall("a", 2)).isEqualTo(100 * 60);
        assertThat(sizeCall("b", 20)).isEqualTo(300 * 60);
    }

    private static RebuildCall callOf(String node) {
        return new RebuildCall(node, "shop", Map.of("source", List.of(new TokenRange("0", "1"))));
    }

    private long sizeCall(String node, int second) {
        return sizer.sizeNextCall(node, Duration.ofMinutes(1), Optional.of(400L), START.plusSeconds(second));
    }
}
