/**
 * Polls runs (claim, call the handler, settle) and applies operators' commands to them. Start with {@link Runner}
 * and {@link RunService}.
 */
@NullMarked
package io.convoy.execution.engine;

import org.jspecify.annotations.NullMarked;
