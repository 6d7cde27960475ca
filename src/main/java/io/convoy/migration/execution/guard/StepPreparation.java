package io.convoy.migration.execution.guard;

/** Changes the cluster so that a step can proceed, and delays the step until then. Like a handler, it must be safe to repeat. */
public non-sealed interface StepPreparation extends StepPrelude {}
