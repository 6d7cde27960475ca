package io.convoy.simulation.run;

import java.time.Instant;
import java.util.PriorityQueue;

/**
 * The virtual clock and event queue of a simulation. Events run in order of their second, and within a second in the
 * order in which they were scheduled.
 */
final class Agenda {

    static final long NEVER = Long.MAX_VALUE;

    private final PriorityQueue<Entry> entries = new PriorityQueue<>();
    private long arranged;
    private long second;
    private Instant now;

    private record Entry(long at, long number, Runnable what) implements Comparable<Entry> {
        @Override
        public int compareTo(Entry other) {
            int byTime = Long.compare(at, other.at);
            return byTime == 0 ? Long.compare(number, other.number) : byTime;
        }
    }

    Agenda(Instant begin) {
        second = secondOf(begin);
        now = Instant.ofEpochSecond(second);
    }

    /** Rounds an instant up to a whole epoch second. */
    static long secondOf(Instant instant) {
        return instant.getNano() == 0 ? instant.getEpochSecond() : instant.getEpochSecond() + 1;
    }

    Instant now() {
        return now;
    }

    long second() {
        return second;
    }

    void in(long seconds, Runnable what) {
        at(second + seconds, what);
    }

    void at(long when, Runnable what) {
        entries.add(new Entry(Math.max(when, second), arranged++, what));
    }

    long next() {
        Entry first = entries.peek();
        return first == null ? NEVER : first.at();
    }

    /** Sets the clock and runs all due events, including those that they schedule for the same second. */
    void goTo(long when) {
        second = when;
        now = Instant.ofEpochSecond(when);
        while (next() <= when) {
            entries.remove().what().run();
        }
    }
}
