package io.convoy.engine.cassandra.rebuild;

import io.convoy.engine.cassandra.connection.NodeCapabilities;
import io.convoy.engine.cassandra.connection.UnreachableException;
import java.time.Duration;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.management.MBeanException;
import javax.management.RuntimeMBeanException;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the SSTables of one node, one keyspace at a time. Cassandra reports the result only to the caller that
 * started the check, so a keyspace is checked again if the response is lost.
 */
final class NodeFileCheck {

    private static final String CORRUPTION_EXCEPTION = "CorruptSSTableException";
    private static final Duration LONGEST_CHECK = Duration.ofHours(12);

    private final Supplier<NodeCapabilities> node;
    private final BooleanSupplier isCheckRunning;
    private @Nullable Future<Integer> pendingResult;
    private String pendingKeyspace = "";
    private long pendingSinceNanos;

    /**
     * Creates the check for one node.
     *
     * @param node supplies the node's current connection; connections may be closed and reopened between
     *     polls
     * @param isCheckRunning whether the node is verifying files now, for any caller
     */
    NodeFileCheck(Supplier<NodeCapabilities> node, BooleanSupplier isCheckRunning) {
        this.node = node;
        this.isCheckRunning = isCheckRunning;
    }

    /**
     * The progress of one node's file check.
     *
     * @param lastChecked the last keyspace whose files are intact
     * @param failure the reason why the check cannot continue
     */
    record CheckStatus(String lastChecked, Optional<CheckFailure> failure) {}

    /**
     * A failure that interrupted the file check.
     *
     * @param permanent whether a retry would fail in the same way
     */
    record CheckFailure(String message, boolean permanent) {}

    /**
     * Verifies the node's SSTables keyspace by keyspace, in name order, until the deadline, and returns the progress.
     *
     * @param startAfter the last keyspace that was already found intact
     * @param canStartNext whether another keyspace may be started; if false, only a running verification is awaited
     */
    synchronized CheckStatus advance(
            String startAfter, NavigableSet<String> keyspaces, boolean canStartNext, long deadlineNanos) {
        String lastChecked = startAfter;
        String keyspace = keyspaces.higher(lastChecked);
        while (keyspace != null) {
            if (pendingResult == null || !pendingKeyspace.equals(keyspace)) {
                if (!canStartNext || System.nanoTime() - deadlineNanos >= 0 || isCheckRunning.getAsBoolean()) {
                    return new CheckStatus(lastChecked, Optional.empty());
                }
                pendingResult = node.get().startFileVerification(keyspace);
                pendingKeyspace = keyspace;
                pendingSinceNanos = System.nanoTime();
            }
            Future<Integer> result = pendingResult;
            try {
                int status = result.get(Math.max(1, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
                pendingResult = null;
                if (status != 0) {
                    return new CheckStatus(
                            lastChecked,
                            Optional.of(new CheckFailure(
                                    keyspace + ": its compactions could not be interrupted for the check", false)));
                }
            } catch (TimeoutException e) {
                return new CheckStatus(lastChecked, Optional.empty());
            } catch (ExecutionException e) {
                pendingResult = null;
                return new CheckStatus(lastChecked, Optional.of(classifyFailure(keyspace, e)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return new CheckStatus(lastChecked, Optional.empty());
            }
            lastChecked = keyspace;
            keyspace = keyspaces.higher(lastChecked);
        }
        return new CheckStatus(lastChecked, Optional.empty());
    }

    /** Returns whether a keyspace is being verified. That can take hours, and reports no progress until it ends. */
    synchronized boolean isAtWork() {
        return pendingResult != null
                && !pendingResult.isDone()
                && System.nanoTime() - pendingSinceNanos < LONGEST_CHECK.toNanos();
    }

    private static CheckFailure classifyFailure(String keyspace, ExecutionException exception) {
        Throwable cause = exception.getCause();
        String message = UnreachableException.rootCauseMessage(exception);
        if (cause instanceof MBeanException || cause instanceof RuntimeMBeanException) {
            return new CheckFailure(keyspace + ": " + message, true);
        }
        // Convoy does not deserialise Cassandra's exception classes, so it recognises the exception for a corrupt file
        // by its name.
        return String.valueOf(cause).contains(CORRUPTION_EXCEPTION)
                ? new CheckFailure(
                        keyspace + ": a file is damaged; the node's log names it (" + CORRUPTION_EXCEPTION + ")", true)
                : new CheckFailure(keyspace + ": the node's answer got lost (" + message + ")", false);
    }
}
