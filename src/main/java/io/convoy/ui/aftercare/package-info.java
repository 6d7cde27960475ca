/** The console's pages for the aftercare of moved clusters. */
@NullMarked
package io.convoy.ui.aftercare;

import org.jspecify.annotations.NullMarked;
