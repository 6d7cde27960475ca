/**
 * The model of a migration program and its pure decisions: which clusters may start, which steps may proceed, and why
 * the others are withheld. The code uses no clock, database or framework, so the scheduler and the simulator share it.
 */
@NullMarked
package io.convoy.program;

import org.jspecify.annotations.NullMarked;
