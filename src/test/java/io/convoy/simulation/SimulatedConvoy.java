package io.convoy.simulation;

import io.convoy.common.base.Actor;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.lease.LeaseKind;
import io.convoy.migration.execution.lease.LeaseReconciler;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.OneEngineHandlers;
import io.convoy.migration.execution.runner.RestoredRuns;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.runner.Runner;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.triggers.FiredTrigger;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.schema.freeze.FreezeReconciler;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.rules.windows.OpenTimes;
import io.convoy.program.scheduling.store.HoldStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Convoy's server with one run: the production runner, admission, leases and drift checks on in-memory stores. To save
 * processor time, the monitors run less often than in the server.
 */
public final class SimulatedConvoy {

    public static final Actor OPERATOR = new Actor("operator");
    public static final String HOLD_REASON = "outage at another tenant";

    private static final Duration LEASE_INTERVAL = Duration.ofMinutes(5);
    private static final Duration SERVERS_LEASE_INTERVAL = Duration.ofSeconds(3);
    private static final Duration SERVERS_OBSERVATION_INTERVAL = Duration.ofMinutes(1);
    private static final Duration SERVERS_LEFTOVERS_INTERVAL = Duration.ofSeconds(10);
    private static final Duration DRIFT_INTERVAL = Duration.ofHours(1);
    private static final Duration DRIFT_CONFIRMATION_DELAY = Duration.ofSeconds(10);

    final InMemoryRun tables;
    final OpenTimes window;

    private final Beans beans;
    private final ConvoyLink link;
    private boolean isBeingPolled;
    private Instant observedAt = Instant.EPOCH;
    private Instant downUntil = Instant.MIN;
    private Optional<Duration> pendingKill = Optional.empty();
    private Optional<Backup> committedAtKill = Optional.empty();

    /** Starts the run. */
    SimulatedConvoy(Beans beans, LongMoveWorld world, String window) {
        this(
                beans,
                world,
                window,
                DRIFT_INTERVAL,
                runs -> runs.start(world.cluster().name(), "all", 1, Digest.of("plan"), OPERATOR));
    }

    /** Starts the run as the caller decides. */
    public SimulatedConvoy(
            Beans beans, LongMoveWorld world, String window, Duration driftInterval, Consumer<RunService> start) {
        this.beans = beans;
        this.link = beans.get(ConvoyLink.class);
        this.tables = beans.get(InMemoryRun.class);
        this.window = beans.get(InMemoryProgram.class).admit(world, window);
        OneEngineHandlers.install(beans);
        start.accept(beans.get(RunService.class));
        link.observeChanges(change -> pendingKill.ifPresent(this::dieInCall));
        link.onLostAnswer = () -> VirtualTime.after(SERVERS_LEASE_INTERVAL, this::checkLeases);
        VirtualTime.every(LEASE_INTERVAL, this::checkLeases);
        VirtualTime.every(driftInterval, this::checkDrift);
        world.observeOutages(() -> {
            VirtualTime.after(SERVERS_LEFTOVERS_INTERVAL, this::checkFreezeLeftovers);
            VirtualTime.after(SERVERS_OBSERVATION_INTERVAL, this::observeOutage);
        });
    }

    /** Returns a bean of the current process. Callers must not keep it, because a kill replaces it. */
    public <T> T get(Class<T> type) {
        return beans.get(type);
    }

    public RunId id() {
        return tables.current().id();
    }

    public Run run() {
        return tables.current();
    }

    public Instant nextPollAt() {
        return tables.nextPollAt;
    }

    public RunState state() {
        return tables.current().state();
    }

    public Cluster entry() {
        return get(InMemoryProgram.class).find(tables.current().cluster()).orElseThrow();
    }

    public Position position() {
        return Position.of(tables.current(), get(RunPlanSource.class).requirePlan(tables.current()));
    }

    public boolean isUp() {
        return !VirtualTime.now().isBefore(downUntil);
    }

    /** Polls the run, and returns the attempt if its step was called and the outcome was stored. */
    public Optional<Attempt> poll() {
        hideOmittedPolls();
        Position position = position();
        long epoch = tables.current().epoch();
        execute(() -> get(Runner.class).poll(new FiredTrigger(id(), "simulation")));
        // An attempt that has wound down has no epoch, but its claim and its outcome have each raised the run's.
        boolean isSettled = tables.current().epoch() > epoch + 1;
        Optional<Attempt> stored =
                tables
                        .listAttempts(
                                id(),
                                position.plan().steps().get(position.step()).id(),
                                position.direction())
                        .stream()
                        .filter(attempt -> isUp() && (attempt.epoch() > epoch || (isSettled && attempt.isOpen())))
                        .findFirst();
        isBeingPolled = stored.isPresent();
        return stored;
    }

    /** Checks the network after a failed attempt, until a fault has ended, and at a point of no return that may pass without a person. */
    public void checkNetworkBeforePoll(boolean isUnattended) {
        if ((isUnattended
                        && position()
                                .currentSteps(GeneralStep.PointOfNoReturn.class)
                                .findAny()
                                .isPresent())
                || run().conditions().list().stream().anyMatch(condition -> condition.hasCode(RunCode.STEP_FAILED))
                || !NetworkStatus.listConfirmed(get(NoteStore.class).open(id())).isEmpty()) {
            checkNetwork();
        }
    }

    /** The server checks the network every ten seconds. The simulation does so whenever the situation has changed. */
    public void checkNetwork() {
        Position position = position();
        execute(() -> GeneralStep.JoinNetworks.findIn(position.plan())
                .ifPresent(network ->
                        StandIns.call(get(beans.findType("NetworkMonitor")), "checkRun", id(), position, network)));
    }

    /** Ends the omission of idle polls and checks, because something has happened that the server would soon see. */
    public void wakeUp() {
        tables.wakeUp(id());
        VirtualTime.after(SERVERS_LEASE_INTERVAL, this::checkLeases);
        VirtualTime.after(Duration.ofSeconds(30), this::checkDrift);
    }

    /** Sends a person's command as soon as the server is up. If it is refused, the person leaves it at that. */
    public void submit(Runnable command) {
        if (!isUp()) {
            VirtualTime.schedule(downUntil, () -> submit(command));
            return;
        }
        try {
            execute(command);
        } catch (Refusal refusal) {
            get(Trace.class).record("refused: " + refusal.detail());
        }
    }

    /** Waits for the server, and runs work in it. Work during which the server is killed is repeated after its restart. */
    public <T> T callWhenUp(Supplier<T> work) {
        List<T> results = new ArrayList<>();
        do {
            VirtualTime.advanceTo(() -> Collections.max(List.of(downUntil, VirtualTime.now())));
            execute(() -> results.add(work.get()));
        } while (!isUp());
        return results.get(results.size() - 1);
    }

    public void hold(Duration time) {
        Instant now = VirtualTime.now();
        get(HoldStore.class)
                .save(new Hold(
                        new HoldScope("program"), HOLD_REASON, Optional.of(now.plus(time)), OPERATOR.name(), now));
    }

    /** Kills the server between two polls. */
    public void kill(Duration downtime) {
        stayDown(downtime);
        beans.restart();
    }

    /** Kills the server when its next change has reached the cluster, and before it can store anything more. */
    public void killAfterNextChange(Duration downtime) {
        pendingKill = Optional.of(downtime);
    }

    /** Starts another run, after the last one has ended. The server restarts first, so that only the database connects the two. */
    public void startAgain(ChangePlan plan) {
        beans.restart();
        int revision = run().planRevision() + 1;
        Digest digest = Digest.of("plan " + revision);
        tables.archive();
        get(InMemoryAmendments.class).beginRun(digest, plan);
        get(RunService.class).start(plan.cluster(), "all", revision, digest, OPERATOR);
    }

    public Backup backUp() {
        return beans.backUp();
    }

    /** Restores the database, and starts the server as the manual describes. */
    public void restore(Backup backup, Duration downtime) {
        kill(downtime);
        backup.restore();
        get(RestoredRuns.class).stopAll(backup.takenAt.toString());
    }

    /** The runner takes a late poll for a sign that Convoy was down, which an omitted poll is not. */
    private void hideOmittedPolls() {
        if (state() instanceof RunState.Waiting waiting
                && downUntil.isBefore(run().changedAt())
                && VirtualTime.since(waiting.until()).compareTo(SERVERS_OBSERVATION_INTERVAL) > 0) {
            tables.writeState(run(), waiting.waits(VirtualTime.now(), waiting.reason()), run().changedAt());
        }
    }

    private void stayDown(Duration downtime) {
        downUntil = Collections.max(List.of(downUntil, VirtualTime.now().plus(downtime)));
        VirtualTime.schedule(downUntil, this::wakeUp);
    }

    private void dieInCall(Duration downtime) {
        pendingKill = Optional.empty();
        committedAtKill = Optional.of(backUp());
        link.isCallerDead = true;
        stayDown(downtime);
        get(Trace.class).record("Convoy dies");
    }

    /** Runs work of the server unless it is down. Whatever the work stores after a kill is discarded. */
    private void execute(Runnable work) {
        try {
            if (isUp()) {
                work.run();
            }
        } finally {
            committedAtKill.ifPresent(committed -> {
                committed.restore();
                beans.restart();
            });
            committedAtKill = Optional.empty();
            link.isCallerDead = false;
        }
    }

    private void checkLeases() {
        execute(() -> {
            if (isBeingPolled && state().isDriven()) {
                // The omitted polls would have raised the epoch. Without that, the lease monitor takes the run for
                // idle.
                tables.writeState(tables.current(), state(), tables.current().changedAt());
            }
            if (!isBeingPolled && needsObservation()) {
                get(Runner.class).observe(id());
            }
            for (LeaseKind<?> kind : beans.list(LeaseKind.class)) {
                if (!kind.listClusters().isEmpty()) {
                    monitor(() -> get(LeaseReconciler.class).reconcile(kind, entry()));
                }
            }
        });
    }

    /** The server observes a resting run every minute. That finds the leases that a backup lacks, and renews that of a repair. */
    private boolean needsObservation() {
        RunNotes notes = get(NoteStore.class).open(id());
        return RestoredRecord.awaitsComparison(notes)
                || FreezeCycle.find(notes, FreezeCycle.REPAIRS)
                        .filter(cycle -> cycle.isLeasedAt(VirtualTime.now()))
                        .isPresent();
    }

    private void checkFreezeLeftovers() {
        execute(() -> {
            FreezeReconciler reconciler = get(FreezeReconciler.class);
            if (!reconciler.listClustersWithLeftovers().isEmpty()) {
                monitor(() -> reconciler.restoreLeftoverNodes(entry()));
            }
        });
    }

    /** An observation that closely follows another reads nothing. The server's next one must then not be left out. */
    private void observeOutage() {
        if (VirtualTime.since(observedAt).compareTo(SERVERS_OBSERVATION_INTERVAL) < 0) {
            VirtualTime.after(SERVERS_OBSERVATION_INTERVAL, this::observe);
        }
        observe();
    }

    /** The server observes a resting run every minute. To save processor time, the simulation does so only while the condition holds. */
    public void observeEveryMinuteWhile(BooleanSupplier condition) {
        VirtualTime.every(SERVERS_OBSERVATION_INTERVAL, () -> {
            if (!isBeingPolled && condition.getAsBoolean()) {
                observe();
            }
        });
    }

    private void observe() {
        observedAt = VirtualTime.now();
        execute(() -> get(Runner.class).observe(id()));
    }

    private void checkDrift() {
        Runnable check = () ->
                execute(() -> monitor(() -> StandIns.call(get(beans.findType("DriftDetector")), "checkRun", id())));
        check.run();
        observe();
        if (tables.hasUnconfirmedDrift()) {
            VirtualTime.after(DRIFT_CONFIRMATION_DELAY, check);
        }
    }

    /** The server logs a monitor's failure, and repeats the check later. */
    private void monitor(Runnable check) {
        try {
            check.run();
        } catch (RuntimeException e) {
            get(Trace.class).record("a monitor fails: " + e);
        }
    }
}
