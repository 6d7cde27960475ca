package io.convoy.migration.execution.guard;

/** Delays a step for a reason other than data loss. It only reads the cluster, and may keep what it has seen in the run's notes. */
public non-sealed interface StepPrecondition extends StepPrelude {}
