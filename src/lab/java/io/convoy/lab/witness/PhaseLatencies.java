package io.convoy.lab.witness;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.ConcurrentHistogram;

/** Records the request latencies and the number of failures in one named phase of a migration. */
public final class PhaseLatencies {

    private static final long MAX_LATENCY_MICROS = TimeUnit.MINUTES.toMicros(10);

    private final String name;
    /** The latencies in microseconds, with a precision of three significant digits. */
    private final ConcurrentHistogram histogram = new ConcurrentHistogram(MAX_LATENCY_MICROS, 3);

    private final AtomicLong errors = new AtomicLong();

    public PhaseLatencies(String name) {
        this.name = name;
    }

    public void recordLatency(long nanos) {
        histogram.recordValue(Math.min(MAX_LATENCY_MICROS, TimeUnit.NANOSECONDS.toMicros(nanos)));
    }

    public void recordFailure(long nanos) {
        recordLatency(nanos);
        errors.incrementAndGet();
    }

    public WitnessReport.Phase report() {
        return new WitnessReport.Phase(
                name,
                histogram.getTotalCount(),
                errors.get(),
                toMillis(histogram.getValueAtPercentile(50)),
                toMillis(histogram.getValueAtPercentile(99)),
                toMillis(histogram.getMaxValue()));
    }

    /** Converts microseconds to milliseconds, rounded to one decimal place. */
    private static double toMillis(long micros) {
        return Math.round(micros / 100.0) / 10.0;
    }
}
