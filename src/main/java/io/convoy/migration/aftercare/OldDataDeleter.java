package io.convoy.migration.aftercare;

import io.convoy.migration.execution.notes.RunNotes;

/** Deletes the data that a run has kept on the old side. Implementations are CDI beans. */
public interface OldDataDeleter {

    /** The id of the aftercare item. */
    String ITEM = "old-data";

    /** The remedy for data that Convoy does not delete. */
    String MANUAL_REMEDY =
            "Correct the cause and start this item again; or verify and delete the old data yourself, and confirm the item";

    boolean appliesTo(MovedCluster cluster);

    /**
     * Does the next piece of the deletion, after an operator has requested it. Every call must first check that what it deletes
     * is still what the run has kept.
     *
     * @param notes the notes of the ended run, which are not saved again
     */
    CheckResult delete(ItemContext context, RunNotes notes);
}
