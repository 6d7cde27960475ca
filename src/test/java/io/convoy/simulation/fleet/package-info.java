/** Moves a whole inventory under its program, and compares the result with Convoy's forecasts. */
@NullMarked
package io.convoy.simulation.fleet;

import org.jspecify.annotations.NullMarked;
