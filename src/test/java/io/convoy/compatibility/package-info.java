/** Compares the current build with the fixtures that released builds wrote. */
@NullMarked
package io.convoy.compatibility;

import org.jspecify.annotations.NullMarked;
