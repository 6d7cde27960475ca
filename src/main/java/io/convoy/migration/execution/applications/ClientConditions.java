package io.convoy.migration.execution.applications;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.List;

/** Tells from an engine's notes which clients cannot work. Unlike a step's report, it outlasts failed polls and changes of step. */
public interface ClientConditions {

    List<Condition> listIn(RunNotes notes);
}
