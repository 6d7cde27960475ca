/**
 * Verifies from the audit log alone that a program obeyed its rules. To be an independent check, it shares no code with
 * the components that make the decisions.
 */
@NullMarked
package io.convoy.history;

import org.jspecify.annotations.NullMarked;
