/** The console's calendar of windows, change freezes and expected migrations. */
@NullMarked
package io.convoy.ui.calendar;

import org.jspecify.annotations.NullMarked;
