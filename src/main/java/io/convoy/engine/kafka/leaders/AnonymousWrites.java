package io.convoy.engine.kafka.leaders;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The readings of one partition's {@linkplain ClientPosition#anonymousRecords records without a producer id}. The interval of the
 * election is left out, because the new leader may remember other producers than the old one.
 *
 * @param hasDropped whether the {@link AnonymousWritesJudge} has found that some of these producers have stopped
 */
record AnonymousWrites(List<Reading> before, List<Reading> after, boolean hasDropped) {

    static final AnonymousWrites NONE = new AnonymousWrites(List.of(), List.of(), false);

    private static final int MAX_READINGS_BEFORE = 16;

    /** The number of records at a time. */
    record Reading(long millis, long records) {}

    AnonymousWrites add(long records, boolean hasNewLeader, Instant now) {
        List<Reading> readings = new ArrayList<>(hasNewLeader ? after : before);
        if (!hasNewLeader && isRecreated(records)) {
            readings.clear();
        }
        readings.add(new Reading(now.toEpochMilli(), records));
        if (hasNewLeader) {
            return new AnonymousWrites(before, readings, hasDropped);
        }
        return new AnonymousWrites(
                readings.subList(Math.max(0, readings.size() - MAX_READINGS_BEFORE), readings.size()),
                after,
                hasDropped);
    }

    /** The count otherwise falls only by the writes in flight. A baseline across a recreation would have a negative rate. */
    private boolean isRecreated(long records) {
        return !before.isEmpty()
                && Math.max(0, records) < before.get(before.size() - 1).records() / 2;
    }

    boolean hasBaseline() {
        return before.size() > Throughput.MIN_INTERVALS;
    }

    AnonymousWrites markDropped() {
        return new AnonymousWrites(before, after, true);
    }

    /** Returns how many records the old leader's count lacks for a rate that has regained three quarters of its drop. */
    double measureShortfall(long records, Instant now) {
        double rate = Throughput.of(List.of(before)).rate();
        Throughput reduced = Throughput.of(List.of(after));
        Reading last = before.get(before.size() - 1);
        double seconds = (now.toEpochMilli() - last.millis()) / 1e3 - reduced.seconds();
        return reduced.records() + (3 * rate + reduced.rate()) / 4 * seconds - (records - last.records());
    }

    /** Returns by how many records the old leader's count exceeds the earlier rate. Half of the missing records may stay missing. */
    double measureSurplus(long records, Instant now) {
        double rate = Throughput.of(List.of(before)).rate();
        Throughput reduced = Throughput.of(List.of(after));
        Reading last = before.get(before.size() - 1);
        double missing = rate * reduced.seconds() - reduced.records();
        return missing / 2 + (records - last.records()) - rate * (now.toEpochMilli() - last.millis()) / 1e3;
    }
}
