/** Stores runs, attempts and gate answers in PostgreSQL. Start with {@link RunReport} and {@link RunStore}. */
@NullMarked
package io.convoy.execution.store;

import org.jspecify.annotations.NullMarked;
