/** The command for readiness controls. */
@NullMarked
package io.convoy.cli.readiness;

import org.jspecify.annotations.NullMarked;
