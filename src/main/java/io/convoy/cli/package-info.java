/** The command line: an HTTP client of the API, and the server's start. */
@NullMarked
package io.convoy.cli;

import org.jspecify.annotations.NullMarked;
