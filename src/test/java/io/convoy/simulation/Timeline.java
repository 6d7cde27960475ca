package io.convoy.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Supplier;

/**
 * The time and the pending events of one simulated cluster. A fleet has one for each, and always continues the one that is due
 * first. A call that takes time thus delays only its own cluster, as in a server with enough workers.
 */
public final class Timeline {

    private record Event(long dueNanos, long sequence, Runnable action) {}

    private static Timeline current = new Timeline(VirtualTime.START, 0);

    final Random ids = new Random();
    long nanos;

    /** When the last of the tasks that the current one has forked ends. */
    long forkEndNanos;

    Runnable observer = () -> {};

    private final Instant start;
    private final long seed;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::dueNanos).thenComparingLong(Event::sequence));
    private final Map<Class<?>, Object> locals = new HashMap<>();
    private long sequence;

    /** Creates a timeline. The seed decides its UUIDs. */
    public Timeline(Instant start, long seed) {
        this.start = start;
        this.seed = seed;
    }

    /** Returns the timeline that {@link VirtualTime} shows. */
    public static Timeline current() {
        return current;
    }

    /** Makes this the current timeline during some work. */
    public <T> T call(Supplier<T> work) {
        Timeline callers = enter(this);
        try {
            return work.get();
        } finally {
            enter(callers);
        }
    }

    public void run(Runnable work) {
        call(() -> {
            work.run();
            return this;
        });
    }

    private static Timeline enter(Timeline next) {
        Timeline previous = current;
        current = next;
        return previous;
    }

    /** Keeps a value that static code needs for this cluster, as a {@code ThreadLocal} does for a thread. */
    public <T> void putLocal(Class<T> type, T value) {
        locals.put(type, value);
    }

    public <T> Optional<T> findLocal(Class<T> type) {
        return Optional.ofNullable(locals.get(type)).map(type::cast);
    }

    public Instant now() {
        return start.plusNanos(nanos);
    }

    /** Returns when the next event is due, or {@link Instant#MAX}. */
    public Instant findNextEventTime() {
        return events.isEmpty() ? Instant.MAX : start.plusNanos(events.element().dueNanos());
    }

    void reset() {
        events.clear();
        ids.setSeed(seed);
        observer = () -> {};
        nanos = 0;
        forkEndNanos = 0;
    }

    void schedule(Instant at, Runnable action) {
        events.add(new Event(Duration.between(start, at).toNanos(), sequence++, action));
    }

    void advanceTo(Supplier<Instant> end) {
        while (true) {
            long endNanos = Math.max(nanos, Duration.between(start, end.get()).toNanos());
            if (events.isEmpty() || events.element().dueNanos() > endNanos) {
                nanos = endNanos;
                return;
            }
            Event event = events.remove();
            nanos = Math.max(nanos, event.dueNanos());
            runBeside(event.action());
            observer.run();
        }
    }

    /** Runs an action without using the caller's time, and returns when it has ended. */
    long runBeside(Runnable action) {
        long callersTime = nanos;
        long callersForkEnd = forkEndNanos;
        forkEndNanos = callersTime;
        try {
            action.run();
            return nanos;
        } finally {
            nanos = callersTime;
            forkEndNanos = callersForkEnd;
        }
    }
}
