package io.convoy.simulation;

import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.nodestatus.ObservedNode;
import io.convoy.migration.nodestatus.StatusProbe;
import io.convoy.program.scheduling.state.MigrationStatusService;
import io.convoy.program.scheduling.today.ActionItem;
import io.convoy.program.scheduling.today.RunItems;
import io.convoy.program.scheduling.triage.RunSignals;
import io.convoy.program.scheduling.triage.RunSignalsReader;
import io.convoy.program.scheduling.triage.VisibleConditions;
import java.util.List;
import java.util.Optional;

/** What the person on call sees. */
public final class OnCallView {

    private final SimulatedConvoy convoy;
    private final Beans beans;

    public OnCallView(SimulatedConvoy convoy, Beans beans) {
        this.convoy = convoy;
        this.beans = beans;
    }

    public Optional<RunSignals> readSignals() {
        return beans.get(RunSignalsReader.class).read(convoy.tables.current(), Condition.Audience.FLEET);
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
        return Incident.listIn(beans.get(NoteStore.class).open(convoy.id()));
    }

    public List<ActionItem> listToday() {
        Run run = convoy.tables.current();
        return RunItems.list(
                beans.get(MigrationStatusService.class).readRun(run),
                beans.get(NoteStore.class).open(run.id()));
    }

    public List<Condition> listReportedConditions() {
        return VisibleConditions.listReported(
                convoy.run(), beans.get(NoteStore.class).open(convoy.id()), Condition.Audience.FLEET);
    }

    /** Probes the nodes. The list is empty if no node answers, which the server reports as a failed probe. */
    public List<ObservedNode> readNodeStatus() {
        try {
            return beans.list(StatusProbe.class).stream()
                    .filter(probe -> probe.supports(convoy.entry()))
                    .flatMap(probe -> probe.observeNodes(convoy.entry()).stream())
                    .toList();
        } catch (UnreachableException | UnreachableClusterException | UnreachableKafkaException e) {
            return List.of();
        }
    }
}
