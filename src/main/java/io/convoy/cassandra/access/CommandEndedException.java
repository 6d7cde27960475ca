package io.convoy.cassandra.access;

import java.io.IOException;

/**
 * Thrown when a jump command exits with an error message. The message describes the tunnel to the node, not the node's
 * port.
 */
final class CommandEndedException extends IOException {

    CommandEndedException(String message) {
        super(message);
    }
}
