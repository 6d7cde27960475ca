/** Samples what the clients of clusters in runs feel, and keeps it for whoever looks at the run. Its door is {@link Latencies}. */
@NullMarked
package io.convoy.execution.latency;

import org.jspecify.annotations.NullMarked;
