@NullMarked
package io.convoy.ui.calendar;

import org.jspecify.annotations.NullMarked;
