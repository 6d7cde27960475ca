/** The web console's calendar of maintenance windows, change freezes and expected migrations. */
@NullMarked
package io.convoy.ui.calendar;

import org.jspecify.annotations.NullMarked;
