/**
 * Executes the program: its waves, limits and holds, and the admission that starts clusters and explains why others
 * wait.
 */
@NullMarked
package io.convoy.wave;

import org.jspecify.annotations.NullMarked;
