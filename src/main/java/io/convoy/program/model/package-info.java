/**
 * The value types of a program: waves, limits and dependencies. The main types are {@link Program} and {@link
 * ProgramMember}.
 */
@NullMarked
package io.convoy.program.model;

import org.jspecify.annotations.NullMarked;
