/** Searches random moves with faults for broken invariants, and shrinks what it finds. It knows no strategy's details. */
@NullMarked
package io.convoy.simulation.search;

import org.jspecify.annotations.NullMarked;
