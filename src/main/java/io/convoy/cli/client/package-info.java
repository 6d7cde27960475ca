/** The command line's HTTP client for a Convoy server. The entry point is {@link ConvoyClient}. */
@NullMarked
package io.convoy.cli.client;

import org.jspecify.annotations.NullMarked;
