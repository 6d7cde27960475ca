/**
 * Determines what needs an operator's action, and what each item blocks. Start with {@link ActionItemService}; the
 * other classes are pure.
 */
@NullMarked
package io.convoy.wave.today;

import org.jspecify.annotations.NullMarked;
