/** Configures, starts and probes each kind of lab server. The entry point is {@link ServerKind}. */
@NullMarked
package io.convoy.lab.servers;

import org.jspecify.annotations.NullMarked;
