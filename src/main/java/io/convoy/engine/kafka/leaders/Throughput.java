package io.convoy.engine.kafka.leaders;

import java.util.List;

/**
 * The records that some partitions got together, and how evenly.
 *
 * @param deviation the sum of each interval's squared difference from the mean rate, weighted by its length
 */
record Throughput(double records, double seconds, int intervals, double deviation) {

    /** Fewer intervals do not show how much a rate varies. */
    static final int MIN_INTERVALS = 3;

    /** Sums series that end with the same sample, over the length of the shortest. */
    static Throughput of(List<List<AnonymousWrites.Reading>> partitions) {
        int intervals = partitions.stream().mapToInt(List::size).min().orElseThrow() - 1;
        double records = 0;
        double seconds = 0;
        double squares = 0;
        for (int age = 1; age <= intervals; age++) {
            double written = 0;
            double length = 0;
            for (List<AnonymousWrites.Reading> readings : partitions) {
                AnonymousWrites.Reading start = readings.get(readings.size() - age - 1);
                AnonymousWrites.Reading end = readings.get(readings.size() - age);
                written += end.records() - start.records();
                length = (end.millis() - start.millis()) / 1e3;
            }
            records += written;
            seconds += length;
            squares += written * written / length;
        }
        return new Throughput(
                Math.max(0, records), seconds, intervals, seconds > 0 ? squares - records * records / seconds : 0);
    }

    double rate() {
        return seconds > 0 ? records / seconds : 0;
    }

    /** Returns the deviation that records at independent, random times would have. */
    double expectedDeviation() {
        return Math.max(0, intervals - 1) * rate();
    }
}
