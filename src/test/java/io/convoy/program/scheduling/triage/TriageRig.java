package io.convoy.program.scheduling.triage;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.applications.ClientConditions;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.latency.LatencyStore.LatencySample;
import io.convoy.migration.execution.latency.LatencyTrend;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.ClientLatency;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Undo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A run whose servers and watchers have just reported nothing, until a test changes that. */
public final class TriageRig {

    static final Instant NOW = Instant.parse("2027-01-05T03:00:00Z");
    private static final ClientLatency HEALTHY = latency(30, 1000, 0.001);

    final RunNotes notes;
    RunState.Active state = new RunState.Running(0);
    RunConditions reported = RunConditions.NONE.withReport(RunConditions.Source.WATCHERS, List.of(), NOW);
    LatencySample sample = new LatencySample(NOW, HEALTHY);
    boolean isHeldByCheck;
    boolean hasDrift;
    boolean hasGates = true;
    boolean hasFailed;
    Optional<Instant> answeredAt = Optional.empty();
    private final ClientConditions engine;

    public TriageRig(RunNotes notes, ClientConditions engine) {
        this.notes = notes;
        this.engine = engine;
        NetworkStatus.recordCheck(notes, List.of(), true, NOW.minusSeconds(3_600));
        NetworkStatus.recordCheck(notes, List.of(), true, NOW);
    }

    public void report(List<Condition> conditions) {
        reported = reported.withReport(RunConditions.Source.STEP, conditions, NOW);
    }

    /** Records checks that have found these faults for so many seconds. */
    public void findFaults(int seconds, NetworkFault... faults) {
        NetworkStatus.recordCheck(notes, List.of(faults), true, NOW.minusSeconds(seconds));
        NetworkStatus.recordCheck(notes, List.of(faults), true, NOW);
    }

    /** Returns whether clients are affected, whether data is at risk, and whether the run can wait. */
    public List<Triage.TriageVerdict> assess() {
        RunSignals signals = read(Condition.Audience.FLEET);
        return List.of(
                signals.assessClients().verdict(),
                signals.assessData().verdict(),
                signals.assessWaiting().verdict());
    }

    public RunSignals read(Condition.Audience reader) {
        List<StepReport> steps = Stream.of("010-copy", "020-stop-clients", "030-finish", "040-start-clients")
                .map(id -> new StepReport(
                        RunRig.step(
                                id,
                                hasGates ? new GeneralStep.Gate(id) : new GeneralStep.PointOfNoReturn(id),
                                Undo.none("It stays.")),
                        RunReport.StepStatus.UNDER_WAY,
                        List.of(createAttempt(new StepId(id))),
                        answeredAt))
                .toList();
        Run run = new Run(
                RunId.random(),
                new ClusterName("orders"),
                "all",
                1,
                Digest.of("plan"),
                state,
                1,
                NOW,
                NOW,
                Actor.CONVOY,
                reported);
        return new RunSignals(
                new RunFacts(
                        run,
                        steps,
                        notes,
                        engine.listIn(notes),
                        LatencyTrend.of(
                                Optional.of(new LatencySample(Instant.EPOCH, HEALTHY)), Optional.of(sample), NOW),
                        isHeldByCheck,
                        hasDrift,
                        NOW),
                reader);
    }

    private Attempt createAttempt(StepId step) {
        Attempt attempt = Attempt.begin(step, RunState.Direction.FORWARD, 1, 0, NOW);
        if (step.word().equals("stop-clients") && state.step() > 1) {
            return attempt.withResult(Attempt.Result.DONE, List.of(), NOW);
        }
        return hasFailed ? attempt.withResult(Attempt.Result.FAILED, List.of("It failed"), NOW) : attempt;
    }

    static ClientLatency latency(int p99Millis, double requests, double failures) {
        return new ClientLatency(Duration.ofMillis(1), Duration.ofMillis(p99Millis), requests, failures);
    }
}
