/** The commands that create, check and verify exports. */
@NullMarked
package io.convoy.cli.export;

import org.jspecify.annotations.NullMarked;
