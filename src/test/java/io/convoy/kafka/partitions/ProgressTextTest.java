package io.convoy.kafka.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressTextTest {

    @Test
    void noTimeIsEstimatedWhenOnlyElectionsAreLeft() {
        assertThat(MovingProgress.estimate(0, Optional.of(Duration.ZERO))).isEmpty();
        assertThat(MovingProgress.estimate(10, Optional.of(Duration.ZERO))).isEmpty();
        assertThat(MovingProgress.estimate(10, Optional.of(Duration.ofMinutes(2))))
                .isEqualTo(", about 2 min of copying");
    }

    @Test
    void aSlowerPaceWithoutACanaryIsACompletePhrase() {
        assertThat(new MovePace(1, Instant.EPOCH, 1, Optional.empty()).words(3))
                .isEqualTo("each broker copies 1 instead of 3 partitions at a time");
    }
}
