/**
 * The measurements shared by all witnesses, which are test clients that write and read during a migration to detect
 * data loss. They cover acknowledged records, latencies by phase and errors. The entry point is {@link WitnessReport}.
 */
@NullMarked
package io.convoy.lab.witness;

import org.jspecify.annotations.NullMarked;
