package io.convoy.program.scheduling.triage;

import io.convoy.migration.execution.applications.ClientConditions;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.drift.ReportedDrift;
import io.convoy.migration.execution.latency.LatencyStore;
import io.convoy.migration.execution.latency.LatencyTrend;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.scheduling.admission.RosterCache;
import io.convoy.program.scheduling.store.HoldStore;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads the signals of a run in the caller's transaction. It contacts no cluster, so it also answers during an outage. */
@ApplicationScoped
public class RunSignalsReader {

    private final RunService runs;
    private final NoteStore notes;
    private final LatencyStore latencies;
    private final ReportedDrift drift;
    private final HoldStore holds;
    private final RosterCache rosters;
    private final List<ClientConditions> engines;
    private final Clock clock;

    RunSignalsReader(
            RunService runs,
            NoteStore notes,
            LatencyStore latencies,
            ReportedDrift drift,
            HoldStore holds,
            RosterCache rosters,
            @All List<ClientConditions> engines,
            Clock clock) {
        this.engines = engines;
        this.runs = runs;
        this.notes = notes;
        this.latencies = latencies;
        this.drift = drift;
        this.holds = holds;
        this.rosters = rosters;
        this.clock = clock;
    }

    @Transactional
    public List<Condition> listConditions(Run run, Condition.Audience reader) {
        return read(run, reader)
                .map(RunSignals::conditions)
                .orElseGet(() -> VisibleConditions.listReported(run, notes.open(run.id()), reader));
    }

    /** Counts the reported conditions of all active runs. */
    @Transactional
    public Map<Concern, Long> countReportedConditions() {
        return runs.listActive().stream()
                .flatMap(run ->
                        VisibleConditions.listReported(run, notes.open(run.id()), Condition.Audience.FLEET).stream())
                .collect(Collectors.groupingBy(Condition::concern, Collectors.counting()));
    }

    /** Returns empty if the run is at no step, or its plan cannot be read. */
    public Optional<RunSignals> read(Run run, Condition.Audience reader) {
        if (!(run.state() instanceof RunState.Active state)) {
            return Optional.empty();
        }
        boolean isHeldByCheck = holds.listHolds().stream()
                .map(Hold::scope)
                .anyMatch(scope -> scope.belongsToCheck() && scope.covers(rosters.memberOf(run, rosters.current())));
        RunNotes runNotes = notes.open(run.id());
        Instant now = clock.instant();
        return Optional.of(runs.listSteps(run))
                .filter(steps -> state.step() < steps.size())
                .map(steps -> new RunFacts(
                        run,
                        steps,
                        runNotes,
                        engines.stream()
                                .flatMap(engine -> engine.listIn(runNotes).stream())
                                .toList(),
                        LatencyTrend.of(latencies.findFirst(run.id()), latencies.findLatest(run.id()), now),
                        isHeldByCheck,
                        !state.isDriven() && hasDrift(run),
                        now))
                .map(facts -> new RunSignals(facts, reader));
    }

    public boolean hasDrift(Run run) {
        return drift.listByRun(run.id()).stream().anyMatch(change -> !change.accepted());
    }

    /** Returns whether the run was restored from a backup, and has not been compared with its cluster since. */
    public boolean awaitsComparison(Run run) {
        return RestoredRecord.awaitsComparison(notes.open(run.id()));
    }
}
