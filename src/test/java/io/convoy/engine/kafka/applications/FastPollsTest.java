package io.convoy.engine.kafka.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FastPollsTest {
    @ParameterizedTest
    @CsvSource({"0, 100, 1000", "0, 3000, 2000", "4400, 4500, 500", "0, 6000, 0", "5000, 8000, 1000"})
    void aPollStartsWhenTheQuietTimeEnds(long startMillis, long endMillis, long delayMillis) {
        assertThat(FastPolls.chooseDelay(
                        Instant.ofEpochMilli(startMillis), Instant.ofEpochMilli(endMillis), Stream.of(Instant.EPOCH)))
                .hasMillis(delayMillis);
    }
}
