/** The command line, which calls the server's HTTP API and can also start the server. */
@NullMarked
package io.convoy.cli;

import org.jspecify.annotations.NullMarked;
