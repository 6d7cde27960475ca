/** Notifies open console pages of changes, so that they can refresh. */
@NullMarked
package io.convoy.ui.live;

import org.jspecify.annotations.NullMarked;
