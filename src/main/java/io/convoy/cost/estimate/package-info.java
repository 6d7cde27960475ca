/** Estimates costs per cluster, wave and month. Start with {@link CostReport}. */
@NullMarked
package io.convoy.cost.estimate;

import org.jspecify.annotations.NullMarked;
