/**
 * Parses, validates and writes programs and imported calendars. The entry points are {@link ProgramSerializer} and
 * {@link ProgramAuditDetails}.
 */
@NullMarked
package io.convoy.program.form;

import org.jspecify.annotations.NullMarked;
