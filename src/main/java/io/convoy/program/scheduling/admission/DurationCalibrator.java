package io.convoy.program.scheduling.admission;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.ConfirmationStore;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.simulation.run.CalibrationLearner;
import io.convoy.program.simulation.run.DurationCalibration;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Supplies {@link CalibrationLearner} with the latest successful runs. The result is computed on demand and
 * cached for a minute.
 */
@ApplicationScoped
public class DurationCalibrator {

    /** The number of most recent successful runs whose actual step durations are compared with the planned ones. */
    private static final int SAMPLE_RUN_COUNT = 100;

    private static final Logger LOG = Logger.getLogger(DurationCalibrator.class);

    private static final Duration CACHE_TTL = Duration.ofMinutes(1);

    private final RunService runs;
    private final RosterCache rosterCache;
    private final ConfirmationStore confirmations;
    private final Clock clock;
    private final ReentrantLock refreshLock = new ReentrantLock();
    private volatile CachedCalibration cached = new CachedCalibration(DurationCalibration.AS_EXPECTED, Instant.MIN);

    /** The inputs of the cached calibration. The lock guards both. */
    private final Map<RunId, List<StepReport>> stepsByRun = new HashMap<>();

    private @Nullable ProgramRoster learntRoster;

    private record CachedCalibration(DurationCalibration calibration, Instant expiresAt) {}

    DurationCalibrator(RunService runs, RosterCache rosterCache, ConfirmationStore confirmations, Clock clock) {
        this.rosterCache = rosterCache;
        this.confirmations = confirmations;
        this.runs = runs;
        this.clock = clock;
    }

    /**
     * Returns the cached calibration. While one thread renews it, other callers get the previous one.
     */
    public DurationCalibration current() {
        if (!clock.instant().isBefore(cached.expiresAt()) && refreshLock.tryLock()) {
            try {
                cached = new CachedCalibration(
                        computeCalibration(), clock.instant().plus(CACHE_TTL));
            } finally {
                refreshLock.unlock();
            }
        }
        return cached.calibration();
    }

    private DurationCalibration computeCalibration() {
        List<Run> succeeded = QuarkusTransaction.requiringNew().call(() -> runs.listSucceeded(SAMPLE_RUN_COUNT));
        Set<RunId> ids = succeeded.stream().map(Run::id).collect(Collectors.toSet());
        ProgramRoster roster = QuarkusTransaction.requiringNew().call(rosterCache::current);
        if (roster == learntRoster && ids.equals(stepsByRun.keySet())) {
            return cached.calibration();
        }
        learntRoster = roster;
        stepsByRun.keySet().retainAll(ids);
        Map<ClusterName, List<StepReport>> steps = new HashMap<>();
        succeeded.forEach(
                run -> steps.putIfAbsent(run.cluster(), stepsByRun.computeIfAbsent(run.id(), id -> readSteps(run))));
        return CalibrationLearner.learn(steps, roster);
    }

    /**
     * Returns a run's steps, or none if its stored plan cannot be parsed. The error is not propagated, because one
     * damaged run must not prevent other migrations from starting or continuing.
     */
    private List<StepReport> readSteps(Run run) {
        try {
            return QuarkusTransaction.requiringNew().call(() -> runs.createReport(run.id()).steps().stream()
                    .map(step -> withAnswerTime(run, step))
                    .toList());
        } catch (RuntimeException e) {
            LOG.debugf(e, "The step durations of run %s cannot be read", run.id());
            return List.of();
        }
    }

    private StepReport withAnswerTime(Run run, StepReport step) {
        return step.planned().apply().waitsForOperator()
                ? new StepReport(
                        step.planned(),
                        step.status(),
                        step.attempts(),
                        confirmations.findAnswerTime(new ConfirmationStore.GateId(
                                run.id(), step.planned().id(), RunState.Direction.FORWARD)))
                : step;
    }
}
