/**
 * Configures, starts and probes each kind of server that runs locally for tests and the demo. The entry point is {@link
 * ServerKind}.
 */
@NullMarked
package io.convoy.lab.servers;

import org.jspecify.annotations.NullMarked;
