/**
 * What every witness of a migration counts: acknowledged records, phases, times, errors. Its door is {@link WitnessReport}.
 */
@NullMarked
package io.convoy.lab.witness;

import org.jspecify.annotations.NullMarked;
