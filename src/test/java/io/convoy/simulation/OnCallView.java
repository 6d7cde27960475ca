package io.convoy.simulation;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.program.scheduling.state.MigrationStatusService;
import io.convoy.program.scheduling.today.ActionItem;
import io.convoy.program.scheduling.today.RunItems;
import io.convoy.program.scheduling.triage.RunSignals;
import io.convoy.program.scheduling.triage.RunSignalsReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the person on call sees after a series of network checks. The server checks every ten seconds, which a simulation cannot
 * afford. The results stay in this view, so that the run does not act on a diagnosis that is hours old.
 */
public final class OnCallView {

    private final SimulatedConvoy convoy;
    private final Beans beans;
    private final Map<String, String> monitorNotes = new HashMap<>();

    public OnCallView(SimulatedConvoy convoy, Beans beans) {
        this.convoy = convoy;
        this.beans = beans;
    }

    public void checkNetwork() {
        convoy.tables.withSeparateNotes(monitorNotes, convoy::checkNetwork);
    }

    public Optional<RunSignals> readSignals() {
        return read(() -> beans.get(RunSignalsReader.class).read(convoy.tables.current(), Condition.Audience.FLEET));
    }

    /** Returns what a tenant may read, without the redaction that the rows of earlier releases need. */
    public String readAsTenant() {
        Run run = convoy.tables.current();
        return List.of(
                        beans.get(RunSignalsReader.class).listConditions(run, Condition.Audience.CLUSTER),
                        convoy.tables.listAttempts(run.id()),
                        convoy.tables.readByPrefix(run.id(), ""),
                        convoy.tables.describeLatestLog())
                .toString();
    }

    public List<Incident> listIncidents() {
        return read(() -> Incident.listIn(beans.get(NoteStore.class).open(convoy.id())));
    }

    public List<ActionItem> listToday() {
        Run run = convoy.tables.current();
        return read(() -> RunItems.list(
                beans.get(MigrationStatusService.class).readRun(run),
                beans.get(NoteStore.class).open(run.id())));
    }

    private <T> T read(Supplier<T> reader) {
        List<T> result = new ArrayList<>();
        convoy.tables.withSeparateNotes(monitorNotes, () -> result.add(reader.get()));
        return result.get(0);
    }
}
