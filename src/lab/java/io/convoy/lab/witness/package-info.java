/**
 * The measurements that all witnesses share: acknowledged records, phases, latencies and errors. The entry point is
 * {@link WitnessReport}.
 */
@NullMarked
package io.convoy.lab.witness;

import org.jspecify.annotations.NullMarked;
