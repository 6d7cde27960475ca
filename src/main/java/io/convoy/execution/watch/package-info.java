/** Detects drift: changes that are made to a cluster outside its active run. */
@NullMarked
package io.convoy.execution.watch;

import org.jspecify.annotations.NullMarked;
