/** Polls runs with clustered Quartz, and starts and stops this instance's schedulers. See {@code docs/decisions/0007}. */
@NullMarked
package io.convoy.execution.scheduler;

import org.jspecify.annotations.NullMarked;
