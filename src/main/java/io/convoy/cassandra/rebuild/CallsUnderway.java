package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.link.UnreachableException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Tracks the rebuild calls that this process has started and the nodes' responses. It is empty after Convoy restarts;
 * the status of a call then comes only from the node's system tables.
 */
final class CallsUnderway {

    private final Map<String, Made> latest = new ConcurrentHashMap<>();

    private record Made(OpenCall call, Future<Optional<String>> answer) {

        boolean isFor(OpenCall open) {
            return call.call().equals(open.call()) && call.cleared().equals(open.cleared());
        }
    }

    void begun(OpenCall call, Future<Optional<String>> answer) {
        latest.put(call.call().target(), new Made(call, answer));
    }

    boolean isUnanswered(OpenCall open) {
        return made(open).map(made -> !made.answer().isDone()).orElse(false);
    }

    /** Returns whether the call is unknown here, which means that another process started it. */
    boolean isForgotten(OpenCall open) {
        return made(open).isEmpty();
    }

    /**
     * Returns the reason why the node did not complete a call that it has responded to. The result is empty if there is
     * no response.
     */
    Optional<String> objection(OpenCall open) {
        return made(open).filter(made -> made.answer().isDone()).map(CallsUnderway::objection);
    }

    /**
     * Waits for the node's response until the deadline. Returns false if none arrives in time or if no response is
     * pending.
     */
    boolean awaitAnswer(OpenCall open, long deadlineNanos) {
        Optional<Made> made = made(open);
        if (made.isEmpty() || made.get().answer().isDone()) {
            return false;
        }
        try {
            made.get().answer().get(Math.max(1, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Optional<Made> made(OpenCall open) {
        return Optional.ofNullable(latest.get(open.call().target())).filter(made -> made.isFor(open));
    }

    private static String objection(Made made) {
        try {
            return made.answer().get().orElse("it reported success without streaming the ranges");
        } catch (ExecutionException e) {
            return UnreachableException.reason(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
    }
}
