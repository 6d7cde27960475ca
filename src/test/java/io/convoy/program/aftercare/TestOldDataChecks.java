package io.convoy.program.aftercare;

import io.convoy.common.base.RunId;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.OldDataDeleter;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.List;
import java.util.function.Function;

/** Gives tests of other packages the aftercare item that deletes kept data. */
public final class TestOldDataChecks {
    private TestOldDataChecks() {}

    public static AftercareCheck create(List<OldDataDeleter> deleters, Function<RunId, RunNotes> notes) {
        return new OldDataCheck(deleters, notes, () -> {
            throw new AssertionError("A poll needs no prices");
        });
    }
}
