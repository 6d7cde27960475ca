package io.convoy.api.status;

import io.smallrye.common.vertx.VertxContext;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Batches tasks for each Vert.x event loop, so that responding to thousands of connections at once takes one hand-over
 * per thread.
 */
final class EventLoops {

    private final Map<Thread, Loop> loops = new ConcurrentHashMap<>();

    /** Returns the batcher of the calling event loop thread. */
    Loop current() {
        return loops.computeIfAbsent(
                Thread.currentThread(), thread -> new Loop(VertxContext.getRootContext(Vertx.currentContext())));
    }

    static final class Loop {

        private final Context context;
        private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
        private final AtomicBoolean called = new AtomicBoolean();

        private Loop(Context context) {
            this.context = context;
        }

        void run(Runnable task) {
            waiting.add(task);
            if (called.compareAndSet(false, true)) {
                context.runOnContext(now -> runAll());
            }
        }

        private void runAll() {
            // The flag is cleared before the queue is read, so that a task added later schedules another drain.
            called.set(false);
            for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
                next.run();
            }
        }
    }
}
