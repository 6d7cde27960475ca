/** Describes how long steps take and what they wait for. Start with {@link EstimatedStep}. */
@NullMarked
package io.convoy.program.rules.estimate;

import org.jspecify.annotations.NullMarked;
