package io.convoy.migration.execution.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ShiftedClock;
import io.convoy.TestClusters;
import io.convoy.audit.log.AuditEntry;
import io.convoy.audit.log.AuditLog;
import io.convoy.audit.replay.rules.HistoryCheck;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.store.InventoryImporter;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.gates.GateAnswers;
import io.convoy.migration.execution.gates.UnattendedGates;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.guard.Check;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.DowntimeBound;
import io.convoy.migration.execution.guard.RestoredRunCheck;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.runner.ClaimedStep;
import io.convoy.migration.execution.runner.Observation;
import io.convoy.migration.execution.runner.RunCommands;
import io.convoy.migration.execution.runner.RunLedger;
import io.convoy.migration.execution.runner.RunPolicies;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.runner.Runner;
import io.convoy.migration.execution.runner.ScriptedHandlers;
import io.convoy.migration.execution.store.ConfirmationStore;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.execution.triggers.FiredTrigger;
import io.convoy.migration.execution.triggers.ParkedTriggers;
import io.convoy.migration.execution.triggers.RecordingRunTriggers;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.Undo;
import io.quarkus.arc.Arc;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.Dependent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Drives one run against a real PostgreSQL, with scripted handlers and a clock that the test sets, so that no real time
 * is spent waiting.
 */
public final class RunRig {

    public static final Actor ANN = new Actor("ann");
    public static final Duration STEP_TIMEOUT = Duration.ofMinutes(10);

    public final RecordingRunTriggers triggers = new RecordingRunTriggers();
    public final ScriptedHandlers scripts = new ScriptedHandlers();
    public final List<ClientGateProof> proofs = new ArrayList<>();
    public final List<DowntimeBound> bounds = new ArrayList<>();
    public final List<RunWatcher> watchers = new ArrayList<>();
    public final List<BackgroundTask> tasks = new ArrayList<>();
    public final RunStore store;
    public final RunPolicies policies;
    public final InventoryStore inventory;
    public final ShiftedClock clock;
    public final RunPlanSource plans;
    public final RunLedger ledger;

    public final RunService runs;
    public final RunId run;
    private final AuditLog audit;
    private final UnattendedGates unattendedGates;
    private final ParkedTriggers parked;

    private RunRig(Factory factory, ClusterName cluster, ChangePlan plan) {
        store = factory.store;
        policies = factory.policies;
        inventory = factory.inventory;
        clock = factory.clock;
        audit = factory.audit;
        parked = factory.parked;
        plans = ignored -> plan;
        ledger = new TransactionalLedger(factory.confirmations, factory.notes);

        runs = new RunService(
                store,
                factory.confirmations,
                plans,
                new RunCommands(store, triggers, policies, clock),
                factory.answers,
                clock);
        unattendedGates = factory.unattendedGates;
        run = inTransaction(() -> parked.park(runs.start(cluster, "pilot", 1, Digest.of("plan"), ANN)));
    }

    /** Holds the beans that a rig needs from the CDI container, and creates rigs. */
    @Dependent
    public static class Factory {

        private final RunStore store;
        private final ConfirmationStore confirmations;
        private final NoteStore notes;
        private final RunPolicies policies;
        private final InventoryStore inventory;
        private final InventoryImporter imports;
        private final AuditLog audit;
        private final ShiftedClock clock;
        private final GateAnswers answers;
        private final UnattendedGates unattendedGates;
        private final ParkedTriggers parked;

        Factory(
                RunStore store,
                ConfirmationStore confirmations,
                NoteStore notes,
                RunPolicies policies,
                InventoryStore inventory,
                InventoryImporter imports,
                AuditLog audit,
                ShiftedClock clock,
                GateAnswers answers,
                UnattendedGates unattendedGates,
                ParkedTriggers parked) {
            this.answers = answers;
            this.unattendedGates = unattendedGates;
            this.store = store;
            this.confirmations = confirmations;
            this.notes = notes;
            this.policies = policies;
            this.inventory = inventory;
            this.imports = imports;
            this.audit = audit;
            this.clock = clock;
            this.parked = parked;
        }

        /** Imports a new cluster and starts a run for it. */
        public RunRig startRun(Function<ClusterName, ChangePlan> planFactory) {
            String name = "run-" + UUID.randomUUID().toString().substring(0, 8);
            String file = InventoryExport.toYaml(new Fleet(name, List.of(TestClusters.withTargetDatacenter(name))));
            imports.importFleet(ANN, ImportFormat.YAML, file.getBytes(StandardCharsets.UTF_8), Optional.empty());
            ClusterName cluster = new ClusterName(name);
            return new RunRig(this, cluster, planFactory.apply(cluster));
        }
    }

    /**
     * Asserts that the run's audit history breaks no rule, and ends the run. The admission rule is ignored, because the
     * rig starts runs without admission.
     */
    public void endAndCheckHistory() {
        HistoryCheck check = new HistoryCheck();
        listAuditEntries().forEach(check::add);
        assertThat(check.createReport(clock.instant()).violations())
                .filteredOn(violation -> !violation.rule().equals("admitted"))
                .isEmpty();
        clock.reset();
        inTransaction(() -> store.findRun(run)
                .filter(storedRun -> !storedRun.state().isFinal())
                .map(storedRun -> store.writeState(storedRun, new RunState.RolledBack(), clock.instant())));
        parked.remove(run);
    }

    public void pollOnce() {
        createRunner().poll(runLease());
    }

    public void observe() {
        createRunner().observe(run);
    }

    private Runner createRunner() {
        return new Runner(
                ledger,
                scripts.registry(),
                TestChecks.of(
                        Stream.<List<? extends Check>>of(proofs, bounds, tasks, watchers, List.of(unattendedGates))
                                .<Check>flatMap(List::stream)
                                .toList()),
                (position, context, poll) -> poll.apply(context),
                inventory,
                Arc.container().instance(RestoredRunCheck.class).get(),
                clock);
    }

    /**
     * Polls the run as the dispatcher would, moving the clock to each due time, until no poll is scheduled or 50 have
     * been made.
     */
    public void pollUntilIdle() {
        for (int polls = 0; polls < 50 && triggers.next.isPresent(); polls++) {
            Instant nextPollAt = triggers.next.get();
            triggers.next = Optional.empty();
            if (nextPollAt.isAfter(clock.instant())) {
                clock.advance(Duration.between(clock.instant(), nextPollAt));
            }
            pollOnce();
        }
    }

    public FiredTrigger runLease() {
        return new FiredTrigger(run, "test");
    }

    public RunState state() {
        return inTransaction(() -> runs.find(run)).orElseThrow().state();
    }

    /** Executes an operator's command in a new transaction. */
    public void sendCommand(Consumer<RunService> command) {
        QuarkusTransaction.requiringNew().run(() -> command.accept(runs));
    }

    public List<Attempt> listAttempts(String step, RunState.Direction direction) {
        return inTransaction(() -> store.listAttempts(run, new StepId(step), direction));
    }

    /** Returns the step memory of the forward direction, as JSON. */
    public Optional<String> readMemory(String step) {
        return inTransaction(() -> store.loadMemory(run, new StepId(step), RunState.Direction.FORWARD))
                .initialJson();
    }

    public void storeMemory(String step, String json) {
        QuarkusTransaction.requiringNew()
                .run(() -> store.saveMemory(run, new StepId(step), RunState.Direction.FORWARD, Optional.of(json)));
    }

    public List<AuditEntry> findAuditEntries(String action) {
        return listAuditEntries().stream()
                .filter(entry -> entry.act().act().equals(action))
                .toList();
    }

    private List<AuditEntry> listAuditEntries() {
        String cluster =
                inTransaction(() -> store.findRun(run)).orElseThrow().cluster().value();
        return audit.listEntries(0, AuditLog.MAX_PAGE_SIZE, Optional.of(cluster));
    }

    public static Outcome waitingOutcome() {
        return Outcome.waiting("under way", Duration.ofSeconds(5));
    }

    public static ChangePlan plan(ClusterName cluster, List<PlannedStep> steps) {
        return new ChangePlan("fleet", cluster, "test", "Asks.", List.of(), List.of(), steps);
    }

    public static PlannedStep step(String id, Step apply, Undo undo) {
        return new PlannedStep(
                new StepId(id), "phase", "Do " + id, apply, undo, "To know.", Duration.ofMinutes(1), STEP_TIMEOUT);
    }

    public static <T> T inTransaction(Callable<T> work) {
        return QuarkusTransaction.requiringNew().call(work);
    }

    /** Adds the transactions that the container's interceptor provides for the real ledger. */
    private final class TransactionalLedger extends RunLedger {

        TransactionalLedger(ConfirmationStore confirmations, NoteStore notes) {
            super(store, confirmations, notes, plans, triggers, policies);
        }

        @Override
        public Optional<ClaimedStep> claim(FiredTrigger lease, Instant now) {
            return inTransaction(() -> super.claim(lease, now));
        }

        @Override
        public boolean isConfirmed(RunId id, StepId step) {
            return inTransaction(() -> super.isConfirmed(id, step));
        }

        @Override
        public Optional<Observation> findDueObservation(RunId id, Instant now) {
            return inTransaction(() -> super.findDueObservation(id, now));
        }

        @Override
        public void settleObservation(Observation observation, List<Condition> found, Instant now) {
            QuarkusTransaction.requiringNew().run(() -> super.settleObservation(observation, found, now));
        }

        @Override
        public void settle(ClaimedStep claimedStep, Outcome outcome, Instant now) {
            QuarkusTransaction.requiringNew().run(() -> super.settle(claimedStep, outcome, now));
        }
    }
}
