package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.link.UnreachableException;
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
final class FileCheck {

    private static final String DAMAGED = "CorruptSSTableException";

    private final Supplier<StorageService> node;
    private final BooleanSupplier isAtWork;
    private @Nullable Future<Integer> answer;
    private String asked = "";

    /**
     * Creates the check for one node.
     *
     * @param storageService supplies the node's current connection; connections may be closed and reopened between
     *     polls
     * @param isCheckRunning whether the node is verifying files now, for any caller
     */
    FileCheck(Supplier<StorageService> node, BooleanSupplier isAtWork) {
        this.node = node;
        this.isAtWork = isAtWork;
    }

    /**
     * The progress of one node's file check.
     *
     * @param lastChecked the last keyspace whose files are intact
     * @param failure the reason why the check cannot continue
     */
    record Stand(String upTo, Optional<Objection> objection) {}

    /**
     * A failure that interrupted the file check.
     *
     * @param permanent whether a retry would fail in the same way
     */
    record Objection(String words, boolean lasting) {}

    /** Continues the check until the deadline. It starts on another keyspace only if {@code canStartNext} is true. */
    synchronized Stand goOn(String from, NavigableSet<String> keyspaces, boolean mayBegin, long deadlineNanos) {
        String upTo = from;
        String next = keyspaces.higher(upTo);
        while (next != null) {
            if (answer == null || !asked.equals(next)) {
                if (!mayBegin || System.nanoTime() - deadlineNanos >= 0 || isAtWork.getAsBoolean()) {
                    return new Stand(upTo, Optional.empty());
                }
                answer = node.get().beginFileCheck(next);
                asked = next;
            }
            Future<Integer> current = answer;
            try {
                int status = current.get(Math.max(1, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
                answer = null;
                if (status != 0) {
                    return new Stand(
                            upTo,
                            Optional.of(new Objection(
                                    next + ": its compactions could not be interrupted for the check", false)));
                }
            } catch (TimeoutException e) {
                return new Stand(upTo, Optional.empty());
            } catch (ExecutionException e) {
                answer = null;
                return new Stand(upTo, Optional.of(objection(next, e)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return new Stand(upTo, Optional.empty());
            }
            upTo = next;
            next = keyspaces.higher(upTo);
        }
        return new Stand(upTo, Optional.empty());
    }

    private static Objection objection(String keyspace, ExecutionException thrown) {
        Throwable cause = thrown.getCause();
        String words = UnreachableException.reason(thrown);
        if (cause instanceof MBeanException || cause instanceof RuntimeMBeanException) {
            return new Objection(keyspace + ": " + words, true);
        }
        // Convoy does not deserialise Cassandra's exception classes, so it recognises this one by name.
        return String.valueOf(cause).contains(DAMAGED)
                ? new Objection(keyspace + ": a file is damaged; the node's log names it (" + DAMAGED + ")", true)
                : new Objection(keyspace + ": the node's answer got lost (" + words + ")", false);
    }
}
