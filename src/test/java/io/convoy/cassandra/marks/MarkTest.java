package io.convoy.cassandra.marks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MarkTest {

    @Test
    void theCountsOfALostNodeHideNoLaterEventOnAnotherOne() {
        Mark before = mark(Map.of("lost", 1L, "other", 1L), 0).without(List.of("lost"), List.of("10.0.0.1"));
        Mark now = mark(Map.of("other", 1L), 0);

        assertThat(now.hasNoWritesSince(before, "old", "shop")).isFalse();
        assertThat(now.hasKeptAllHintsSince(before)).isFalse();
    }

    @Test
    void aComparisonThatSkipsDataDoesNotExcuseUndeliveredHints() {
        Mark first = mark(Map.of("node", 1L), 0);
        Mark later = mark(Map.of("node", 1L), 5);

        assertThat(later.hasMoreUndeliveredHints(later.keepingUndeliveredOf(first), "old"))
                .isTrue();
        assertThat(later.hasMoreUndeliveredHints(later, "old")).isFalse();
    }

    private static Mark mark(Map<String, Long> started, long undelivered) {
        return new Mark(
                Instant.EPOCH,
                started,
                Map.of("10.0.1.1", 1L),
                true,
                Optional.of(Map.of(Mark.writesKey("old", "shop"), 1L)),
                Optional.of(Map.of("old", undelivered)));
    }
}
