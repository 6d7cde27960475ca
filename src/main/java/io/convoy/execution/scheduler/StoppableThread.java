package io.convoy.execution.scheduler;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A thread that restarts its task after a short delay until it is stopped. It is never interrupted, which could break a connection. */
final class StoppableThread {

    private static final Duration RESTART_DELAY = Duration.ofMillis(250);

    private final String name;
    private final CountDownLatch stopRequest = new CountDownLatch(1);
    private @Nullable Thread thread;

    StoppableThread(String name) {
        this.name = name;
    }

    void start(Runnable task) {
        thread = new Thread(
                () -> {
                    do {
                        task.run();
                    } while (sleep(RESTART_DELAY));
                },
                name);
        thread.start();
    }

    /** Returns false, at once, if the task should end. */
    boolean sleep(Duration duration) {
        try {
            return !stopRequest.await(duration.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    boolean isStopping() {
        return stopRequest.getCount() == 0;
    }

    /** Waits until the task has ended. */
    void stop() throws InterruptedException {
        stopRequest.countDown();
        if (thread != null) {
            thread.join();
        }
    }
}
