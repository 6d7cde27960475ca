/** What is wrong with a run, as typed conditions, and the catalogue of their codes. */
@NullMarked
package io.convoy.migration.execution.condition;

import org.jspecify.annotations.NullMarked;
