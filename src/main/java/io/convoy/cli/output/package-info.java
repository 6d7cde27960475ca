/** Formats the output of the command line. Start with {@link OutputOptions}. */
@NullMarked
package io.convoy.cli.output;

import org.jspecify.annotations.NullMarked;
