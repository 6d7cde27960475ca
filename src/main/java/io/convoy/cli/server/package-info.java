/**
 * Supports starting a server in this process, with a bundled PostgreSQL. Start with {@link ConvoyHome} and {@link
 * HomeLock}.
 */
@NullMarked
package io.convoy.cli.server;

import org.jspecify.annotations.NullMarked;
