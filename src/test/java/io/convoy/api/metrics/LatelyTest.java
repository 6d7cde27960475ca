package io.convoy.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LatelyTest {

    private final AtomicInteger asked = new AtomicInteger();

    @Test
    void allFiguresOfOneReadingAskOnce() {
        CachedReading<Integer> lately = new CachedReading<>(asked::incrementAndGet);

        assertThat(lately.extractMetric(number -> number)).isEqualTo(1);
        assertThat(lately.extractMetric(number -> number * 2)).isEqualTo(2);
    }

    @Test
    void whatCannotBeAskedIsWaitedForOnceAndKeepsNobodyFromOtherFigures() {
        CachedReading<Integer> lately = new CachedReading<>(() -> {
            throw new IllegalStateException("The database is away, for the " + asked.incrementAndGet() + ". time");
        });

        assertThat(lately.extractMetric(number -> number)).isNaN();
        assertThat(lately.extractMetric(number -> number * 2)).isNaN();
        assertThat(asked).hasValue(1);
    }
}
