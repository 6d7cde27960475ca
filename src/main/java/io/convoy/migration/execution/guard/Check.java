package io.convoy.migration.execution.guard;

/** A bean that the runner calls beside a step's handler. Its {@link CheckRow}s say where and how often, and it is called nowhere else. */
public interface Check {}
