/**
 * Stores the program, holds and operators' decisions about waves and clusters in PostgreSQL. Start with {@link
 * ProgramStore} and {@link HoldStore}.
 */
@NullMarked
package io.convoy.wave.store;

import org.jspecify.annotations.NullMarked;
