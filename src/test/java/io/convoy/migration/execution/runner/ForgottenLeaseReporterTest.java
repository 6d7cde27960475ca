package io.convoy.migration.execution.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.common.base.Actor;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Undo;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ForgottenLeaseReporterTest {

    private final RunRig.Factory parts;
    private final ForgottenLeaseReporter reporter;
    private final RunCommands commands;
    private final NoteStore noteStore;

    ForgottenLeaseReporterTest(
            RunRig.Factory parts, ForgottenLeaseReporter reporter, RunCommands commands, NoteStore noteStore) {
        this.parts = parts;
        this.reporter = reporter;
        this.commands = commands;
        this.noteStore = noteStore;
    }

    @Test
    void theMessageHasTheLatestFindingsUnlessTheRunHasChangedSinceTheProbe() {
        PlannedStep freeze = RunRig.step("freeze", new CassandraStep.FreezeSchema(List.of("old")), Undo.none("None."));
        RunRig rig = parts.startRun(cluster -> RunRig.plan(cluster, List.of(freeze)));
        QuarkusTransaction.requiringNew().run(() -> {
            commands.changeState(
                    commands.lock(rig.run), new RunState.Running(0).stoppedByRestore("Check it"), Actor.CONVOY);
            JsonNotes notes = noteStore.open(rig.run);
            new RestoredRecord(Instant.EPOCH, false).saveTo(notes);
            noteStore.save(rig.run, notes);
        });
        Run restored = findUncompared(rig.run);

        reporter.saveFindings(restored, List.of("Reset node 1"));
        reporter.saveFindings(restored, List.of("Reset node 2"));
        assertThat(findUncompared(rig.run).state().reason())
                .startsWith(restored.state().reason())
                .endsWith("Reset node 1");

        reporter.saveFindings(findUncompared(rig.run), List.of());
        assertThat(findUncompared(rig.run).state()).isEqualTo(restored.state());
        rig.endAndCheckHistory();
    }

    private Run findUncompared(RunId id) {
        return reporter.listUncomparedRuns().stream()
                .filter(run -> run.id().equals(id))
                .findFirst()
                .orElseThrow();
    }
}
