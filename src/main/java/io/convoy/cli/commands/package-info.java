/** The commands of the command line, one class for each. The entry point is {@link ConvoyMain}. */
@NullMarked
package io.convoy.cli.commands;

import org.jspecify.annotations.NullMarked;
