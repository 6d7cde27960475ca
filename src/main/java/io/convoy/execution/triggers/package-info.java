/** Defines how a transaction schedules the next poll of a run ({@link RunTriggers}) and notifies other instances. */
@NullMarked
package io.convoy.execution.triggers;

import org.jspecify.annotations.NullMarked;
