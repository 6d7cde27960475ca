package io.convoy.cassandra.link;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the shared CQL session to one node. The first caller opens it, or reopens it after it was closed, while other
 * callers wait.
 */
final class PinnedSession {

    private final Supplier<CqlNode> opener;
    private @Nullable CqlNode open;

    PinnedSession(Supplier<CqlNode> opener) {
        this.opener = opener;
    }

    synchronized CqlNode node() {
        CqlNode current = open;
        if (current == null || current.isClosed()) {
            current = opener.get();
            open = current;
        }
        return current;
    }

    synchronized void close() {
        CqlNode current = open;
        open = null;
        if (current != null) {
            current.close();
        }
    }
}
