package io.convoy.engine.kafka.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class PollSnapshotTest {
    private final PollSnapshot.Latest<Integer> latest = new PollSnapshot.Latest<>();

    @Test
    void aReadingIsReusedOnlyOnRequestAndIsThenTheLatest() {
        assertThat(latest.read(true, () -> 1)).isEqualTo(1);
        assertThat(latest.read(false, () -> 2)).isEqualTo(2);
        assertThat(latest.read(true, () -> 3)).isEqualTo(2);
    }

    @Test
    void anOlderReadingDoesNotStandInForAFailedOne() {
        latest.read(false, () -> 1);
        assertThatThrownBy(() -> latest.read(false, () -> {
                    throw new UnreachableKafkaException("down");
                }))
                .hasMessageContaining("down");
        assertThat(latest.read(true, () -> 2)).isEqualTo(2);
    }
}
