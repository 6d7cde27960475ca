/** Runs real servers as child processes on loopback addresses, for the demo, rehearsals and integration tests. */
@NullMarked
package io.convoy.lab;

import org.jspecify.annotations.NullMarked;
