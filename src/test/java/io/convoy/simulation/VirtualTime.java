package io.convoy.simulation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The clock and the event queue of the current {@link Timeline}. Everything runs on the test's thread. Under {@link OnVirtualTime},
 * production code reads this clock where it would read the system's.
 */
public final class VirtualTime {

    /** A Monday. */
    public static final Instant START = Instant.parse("2027-02-01T12:00:00Z");

    public static final Clock CLOCK = ((InstantSource) VirtualTime::now).withZone(ZoneOffset.UTC);

    /**
     * Runs each task at once. Tasks of {@code CompletableFuture.supplyAsync} overlap in time until one is joined,
     * whereas a submitted task takes its caller's time.
     */
    public static final ExecutorService EXECUTOR = new InlineExecutor();

    private VirtualTime() {}

    public static void reset() {
        Timeline.current().reset();
    }

    /** Sets what runs after every event, until the next reset. */
    public static void observeEvents(Runnable action) {
        Timeline.current().observer = action;
    }

    public static Duration since(Instant start) {
        return Duration.between(start, now());
    }

    public static Instant now() {
        return Timeline.current().now();
    }

    public static long nanoTime() {
        return Timeline.current().nanos;
    }

    public static long currentTimeMillis() {
        return now().toEpochMilli();
    }

    public static void sleep(long millis) {
        spend(Duration.ofMillis(millis));
    }

    /** Lets time pass within a call. Events that become due wait until the poll has ended. */
    public static void spend(Duration time) {
        Timeline.current().nanos += time.toNanos();
    }

    public static ExecutorService newCachedThreadPool() {
        return EXECUTOR;
    }

    public static ExecutorService newCachedThreadPool(ThreadFactory threads) {
        return EXECUTOR;
    }

    public static <T> T join(CompletableFuture<T> future) {
        Timeline timeline = Timeline.current();
        timeline.nanos = Math.max(timeline.nanos, timeline.forkEndNanos);
        if (!future.isDone()) {
            throw new AssertionError("The simulation has one thread, so this future would never complete");
        }
        return future.join();
    }

    public static void schedule(Instant at, Runnable action) {
        Timeline.current().schedule(at, action);
    }

    public static void after(Duration delay, Runnable action) {
        schedule(now().plus(delay), action);
    }

    public static void every(Duration interval, Runnable action) {
        after(interval, () -> {
            every(interval, action);
            action.run();
        });
    }

    /** Runs the events up to a time, which they may change. An event does not delay what follows it. */
    public static void advanceTo(Supplier<Instant> end) {
        Timeline.current().advanceTo(end);
    }

    private static final class InlineExecutor extends AbstractExecutorService {

        @Override
        public void execute(Runnable task) {
            if (task instanceof FutureTask) {
                task.run();
            } else {
                Timeline timeline = Timeline.current();
                timeline.forkEndNanos = Math.max(timeline.forkEndNanos, timeline.runBeside(task));
            }
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }
}
