package io.convoy.migration.execution.notes;

/** Marks a note or a step's memory that grows with its cluster and of which no part is ever modified, so that polls can share one parsed copy. */
public interface ImmutableNote {}
