package io.convoy.program.simulation.run;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.admission.AdmissionDecision;
import io.convoy.program.rules.admission.ClusterAdmission;
import io.convoy.program.rules.admission.ClusterProgress;
import io.convoy.program.rules.admission.FailureThresholds;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.admission.Phase;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.admission.WaveControlState;
import io.convoy.program.rules.admission.WaveState;
import io.convoy.program.rules.admission.WithholdReason;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.model.Wave;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A discrete-event simulator that executes a fleet's migration on a virtual clock. The same seed gives the same result.
 *
 * <ol>
 * <li>The clock advances to the next event: the end of a step's work, an operator's action, or the time at which a
 * waiting cluster may be able to start.
 * <li>The event is applied to the runs, whose transitions follow {@link io.convoy.migration.execution.run.RunState}.
 * <li>Waves with too many failures are paused according to {@link FailureThresholds}.
 * <li>If anything has changed, {@link io.convoy.program.rules.admission.StepAdmission} decides which waiting runs continue, and
 * {@link io.convoy.program.rules.admission.AdmissionTracker} decides which clusters start.
 * </ol>
 */
public final class Simulator {

    /** The simulation stops if no event occurs for this long. */
    private static final long MAX_IDLE_SECONDS = Duration.ofDays(3650).toSeconds();

    private static final int MAX_RUNS_PER_CLUSTER = 3;

    private final Scenario scenario;
    /**
     * The scheduled clusters (members) in order. A member's {@code place()} is its index here and in the arrays below.
     */
    private final ProgramRoster roster;

    private final SimulationRandom simulationRandom;
    private final SimulationListener listener;
    private final EventQueue eventQueue;
    private final SimulationState simulationState;
    private final SimulatedRunDriver driver;
    /**
     * The active runs, keyed by their cluster's index in {@code roster.members()}, in the order in which they started.
     */
    private final Map<Integer, SimulatedRun> activeRuns = new LinkedHashMap<>();

    private final int[] runCounts;
    private final Instant[] starts;
    /**
     * The next epoch second at which a waiting cluster's reason to wait expires, so that the simulator must check again
     * which clusters may start.
     */
    private long nextAdmissionSecond = EventQueue.NEVER;

    private long lastEventSecond;
    /**
     * The number of times that waves were paused for failures. It seeds the operator's random reaction time, so that
     * each pause gets a different one.
     */
    private int pauseCount;

    private Simulator(Scenario scenario, long seed, SimulationListener listener) {
        this.scenario = scenario;
        this.listener = listener;
        roster = scenario.roster();
        simulationRandom = new SimulationRandom(
                seed, scenario.randomness(), roster.program().durationModelOrDefault());
        eventQueue = new EventQueue(scenario.initialSituation().now());
        lastEventSecond = eventQueue.currentSecond();
        simulationState = new SimulationState(roster, scenario.initialSituation());
        driver = new SimulatedRunDriver(eventQueue, simulationState, simulationRandom, listener);
        runCounts = new int[roster.size()];
        starts = new Instant[roster.size()];
        Arrays.fill(starts, Instant.MAX);
    }

    /** Simulates a scenario without a listener, recording only start and end times. */
    public static SimulationResult simulate(Scenario scenario, long seed) {
        return simulate(scenario, seed, SimulationListener.NO_OP);
    }

    public static SimulationResult simulate(Scenario scenario, long seed, SimulationListener listener) {
        return new Simulator(scenario, seed, listener).runEventLoop();
    }

    private SimulationResult runEventLoop() {
        initialize();
        long nextSecond = eventQueue.currentSecond();
        while (nextSecond < EventQueue.NEVER && nextSecond - lastEventSecond <= MAX_IDLE_SECONDS) {
            if (nextSecond == nextAdmissionSecond) {
                nextAdmissionSecond = EventQueue.NEVER;
                simulationState.markChanged();
            }
            lastEventSecond = eventQueue.nextEventSecond() <= nextSecond ? nextSecond : lastEventSecond;
            eventQueue.advanceTo(nextSecond);
            processChanges();
            nextSecond = Math.min(eventQueue.nextEventSecond(), nextAdmissionSecond);
        }
        return buildResult();
    }

    private void initialize() {
        listener.onProgramLoaded(eventQueue.now());
        ProgramSituation initialSituation = scenario.initialSituation();
        initialSituation.holds().forEach(listener::onHoldSet);
        roster.members().forEach(this::initializeCluster);
        initialSituation
                .waves()
                .forEach((wave, waveStatus) ->
                        notifyWaveState(wave, waveStatus.state(), "", SimulatedRunDriver.SIMULATED_OPERATOR));
        scenario.interventions()
                .forEach(intervention -> eventQueue.scheduleAt(
                        EventQueue.ceilToEpochSecond(intervention.at()), () -> applyIntervention(intervention)));
    }

    private void initializeCluster(ProgramMember member) {
        ClusterProgress progress = simulationState.progressOf(member);
        if (progress.phase() == Phase.NOT_STARTED) {
            listener.onClusterAction(eventQueue.now(), member, "plan.approved");
        }
        if (progress.phase() == Phase.MOVING) {
            starts[member.place()] = progress.since();
            driver.adoptRunInProgress(createRun(member));
        }
    }

    private SimulatedRun createRun(ProgramMember member) {
        int previousRuns = runCounts[member.place()]++;
        StepSchedule schedule = scenario.schedules().get(member.place());
        StepSchedule paced = StepSchedule.of(
                member.applyPace(schedule.steps(), roster.program().durationModelOrDefault()));
        boolean isNewRun = simulationState.progressOf(member).phase() != Phase.MOVING;
        SimulatedRun run = new SimulatedRun(
                member,
                isNewRun ? paced : paced.withPosition(schedule.currentIndex(), schedule.elapsed()),
                isNewRun ? previousRuns + 1 : previousRuns,
                simulationRandom.drawRunId(member.place(), previousRuns));
        activeRuns.put(member.place(), run);
        return run;
    }

    private void processChanges() {
        while (simulationState.isChanged()) {
            if (simulationState.getAndClearFailed()) {
                pauseFailingWaves();
            }
            handleEndedRuns();
            if (simulationState.getAndClearChanged()) {
                driver.retryWithheldRuns();
                runAdmission();
            }
        }
        listener.onInstantSettled(simulationState.situationAt(eventQueue.now()));
    }

    private void runAdmission() {
        ProgramSituation situation = simulationState.situationAt(eventQueue.now());
        listener.beforeAdmission(situation);
        Instant next = simulationState.admission().startAdmitted(situation, this::startRun);
        nextAdmissionSecond = next.equals(Instant.MAX) ? EventQueue.NEVER : EventQueue.ceilToEpochSecond(next);
    }

    private void startRun(ProgramMember member) {
        SimulatedRun run = createRun(member);
        starts[member.place()] = starts[member.place()].equals(Instant.MAX) ? eventQueue.now() : starts[member.place()];
        simulationState.markStarted(member, eventQueue.now());
        listener.onRunAction(eventQueue.now(), run, "run.created", Actor.CONVOY);
        listener.onRunAction(eventQueue.now(), run, "run.admitted", Actor.CONVOY);
        driver.advance(run);
    }

    /**
     * Removes the runs that have ended. A rolled-back cluster is retried later, or skipped once it has had the maximum
     * number of runs.
     */
    private void handleEndedRuns() {
        for (ProgramMember member : simulationState.drainEnded()) {
            activeRuns.remove(member.place());
            if (simulationState.progressOf(member).phase() == Phase.ROLLED_BACK) {
                boolean mayRetry = runCounts[member.place()] < MAX_RUNS_PER_CLUSTER;
                eventQueue.scheduleAfter(
                        simulationRandom.drawRetryDelaySeconds(member.place(), runCounts[member.place()]),
                        mayRetry ? () -> retryCluster(member) : () -> skipCluster(member));
            }
        }
    }

    private void retryCluster(ProgramMember member) {
        listener.onClusterAction(eventQueue.now(), member, "plan.approved");
        listener.onClusterAction(eventQueue.now(), member, "cluster.retried");
        simulationState.setProgress(member, ClusterProgress.notStarted(Optional.empty()));
    }

    private void skipCluster(ProgramMember member) {
        listener.onClusterAction(eventQueue.now(), member, "cluster.skipped");
        simulationState.setProgress(member, ClusterProgress.of(Phase.SKIPPED, eventQueue.now()));
    }

    private void pauseFailingWaves() {
        List<FailureThresholds.Breach> breaches =
                simulationState.admission().findBreaches(simulationState.situationAt(eventQueue.now()));
        if (breaches.isEmpty()) {
            return;
        }
        breaches.forEach(breach -> pauseWave(breach.wave(), breach.reason(), Actor.CONVOY));
        // Simulate one operator who, after a random reaction time, resumes all the waves that were just paused for
        // failures.
        eventQueue.scheduleAfter(
                simulationRandom.drawReactionSeconds(-1, pauseCount++),
                () -> breaches.forEach(breach -> resumeWave(breach.wave())));
    }

    private void pauseWave(Wave wave, String reason, Actor actor) {
        int acknowledgedFailures = simulationState
                .situationAt(eventQueue.now())
                .waveStatusOf(wave.name())
                .acknowledgedFailures();
        notifyWaveState(wave.name(), WaveState.PAUSED, reason, actor);
        simulationState.setWaveStatus(wave.name(), new WaveControlState(WaveState.PAUSED, acknowledgedFailures));
        runsInWave(wave).forEach(driver::pauseRun);
    }

    private void resumeWave(Wave wave) {
        int failures = simulationState.admission().countFailedClusters(wave);
        notifyWaveState(wave.name(), WaveState.STARTED, "", SimulatedRunDriver.SIMULATED_OPERATOR);
        simulationState.setWaveStatus(wave.name(), new WaveControlState(WaveState.STARTED, failures));
        runsInWave(wave).forEach(driver::resumeRun);
    }

    private List<SimulatedRun> runsInWave(Wave wave) {
        List<SimulatedRun> waveRuns = new ArrayList<>(activeRuns.values());
        waveRuns.removeIf(run -> !run.member.wave().name().equals(wave.name()));
        return waveRuns;
    }

    private void notifyWaveState(String wave, WaveState state, String reason, Actor actor) {
        if (state != WaveState.PLANNED) {
            listener.onWaveStateChanged(eventQueue.now(), wave, state, reason, actor);
        }
    }

    private void applyIntervention(Intervention intervention) {
        if (intervention instanceof Intervention.SetHold set) {
            setHold(set.hold());
        } else if (intervention instanceof Intervention.RemoveHold remove) {
            listener.onHoldRemoved(eventQueue.now(), remove.scope());
            simulationState.removeHold(remove.scope());
        } else if (intervention instanceof Intervention.PauseWave pause) {
            roster.program()
                    .findWave(pause.wave())
                    .ifPresent(wave -> pauseWave(wave, "", SimulatedRunDriver.SIMULATED_OPERATOR));
        } else if (intervention instanceof Intervention.ResumeWave resume) {
            roster.program().findWave(resume.wave()).ifPresent(this::resumeWave);
        }
    }

    private void setHold(Hold hold) {
        listener.onHoldSet(hold);
        simulationState.addHold(hold);
        simulationState.markChanged();
    }

    private SimulationResult buildResult() {
        List<Instant> ends = new ArrayList<>();
        List<ProgramMember> unfinished = new ArrayList<>();
        for (ProgramMember member : roster.members()) {
            ClusterProgress progress = simulationState.progressOf(member);
            boolean ended = progress.phase() != Phase.NOT_STARTED && progress.phase() != Phase.MOVING;
            ends.add(ended ? progress.since() : Instant.MAX);
            if (!ended) {
                unfinished.add(member);
            }
        }
        return new SimulationResult(
                roster,
                scenario.initialSituation().now(),
                List.of(starts),
                ends,
                unfinished,
                unfinished.isEmpty() ? Map.of() : findBlockers());
    }

    /** Returns what each cluster still waits for when nothing can happen any more. */
    private Map<ClusterName, WithholdReason> findBlockers() {
        Map<ClusterName, WithholdReason> blockers = new HashMap<>();
        for (AdmissionDecision decision :
                ClusterAdmission.decideAll(roster, simulationState.situationAt(eventQueue.now()))) {
            if (decision instanceof AdmissionDecision.Withheld withheld) {
                blockers.put(withheld.cluster(), withheld.reason());
            }
        }
        activeRuns.values().forEach(run -> run.withholdReason()
                .ifPresent(reason -> blockers.put(run.member.cluster(), reason)));
        return blockers;
    }
}
