/** Gates that pass by a waiver or an early answer, and what brings their questions back. */
@NullMarked
package io.convoy.migration.execution.gates;

import org.jspecify.annotations.NullMarked;
