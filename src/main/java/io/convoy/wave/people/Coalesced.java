package io.convoy.wave.people;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares an expensive computation among concurrent callers. One computation runs at a time, and callers that arrive
 * meanwhile share the next one, so every result was started after its request.
 */
final class Coalesced<T> {

    private final Supplier<T> work;
    private final ReentrantLock running = new ReentrantLock(true);
    private @Nullable CompletableFuture<T> next;

    Coalesced(Supplier<T> work) {
        this.work = work;
    }

    T get() {
        CompletableFuture<T> mine = new CompletableFuture<>();
        CompletableFuture<T> shared = join(mine);
        if (shared == mine) {
            lead(mine);
        }
        try {
            return shared.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    private synchronized CompletableFuture<T> join(CompletableFuture<T> mine) {
        if (next == null) {
            next = mine;
        }
        return next;
    }

    private synchronized void begin() {
        next = null;
    }

    private void lead(CompletableFuture<T> mine) {
        running.lock();
        try {
            begin();
            mine.complete(work.get());
        } catch (RuntimeException | Error e) {
            mine.completeExceptionally(e);
        } finally {
            running.unlock();
        }
    }
}
