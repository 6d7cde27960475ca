/**
 * Simulates a program on a virtual clock, with the real admission logic and run states, sampled durations and injected
 * failures. The results show when the program ends, which clusters wait for which, and what each limit costs. The
 * package uses no framework.
 */
@NullMarked
package io.convoy.simulation;

import org.jspecify.annotations.NullMarked;
