package io.convoy.engine.cassandra.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.streams.RebuildCall;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallTimesTest {
    @ParameterizedTest
    @CsvSource({"30,0,30", "0,0,", "30,40,10", "20,40,", "20,30,5", "24,180,0"})
    void aLongPaxosRepairBeginsOnlyEarlyInAFreeze(long callMinutes, long repairMinutes, @Nullable Long streamMinutes) {
        CallTimes times = new CallTimes(Duration.ofMinutes(callMinutes), Duration.ofMinutes(24), Map.of());

        assertThat(times.findStreamTime(Duration.ofMinutes(repairMinutes)).map(Duration::toMinutes))
                .isEqualTo(Optional.ofNullable(streamMinutes));
    }

    @Test
    void onlyACallThatHasReceivedNothingMayBeSilentForLonger() {
        CallTimes times = new CallTimes(Duration.ZERO, Duration.ZERO, Map.of("shop", Duration.ofMinutes(30)));
        RebuildCall call = new RebuildCall("127.0.2.1", "shop", Map.of());

        assertThat(times.findAllowedSilence(new OpenRebuildCall(call, Instant.EPOCH, 0, Instant.EPOCH)))
                .hasHours(2);
        assertThat(times.findAllowedSilence(new OpenRebuildCall(call, Instant.EPOCH, 1, Instant.EPOCH)))
                .isZero();
    }
}
