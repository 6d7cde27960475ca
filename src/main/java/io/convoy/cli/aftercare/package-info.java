/** The commands for the aftercare of moved clusters. */
@NullMarked
package io.convoy.cli.aftercare;

import org.jspecify.annotations.NullMarked;
