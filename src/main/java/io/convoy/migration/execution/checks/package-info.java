/** Combines the tables of checks, and lists the checks that every plan has. */
@NullMarked
package io.convoy.migration.execution.checks;

import org.jspecify.annotations.NullMarked;
