package io.convoy.cli.sandbox;

import io.convoy.audit.log.AuditLog;
import io.convoy.cli.sandbox.SandboxHistory.Event;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.common.database.SimulatedClock;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepAuditDetails;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.execution.steps.PretendHandler;
import io.convoy.migration.execution.store.ConfirmationStore;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.execution.triggers.RunTriggers;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.review.PlanRevision;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import io.convoy.program.rules.document.ProgramAuditDetails;
import io.convoy.program.rules.model.ProgramMember;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Stores a {@link SandboxHistory} as runs, attempts and audit entries, as if the engine had executed it. Letting the
 * engine really execute every step would take several times as long.
 */
@Singleton
class HistoryWriter {

    private static final String FAILURE =
            "Simulated failure: a stream broke halfway through the copy. Retry, or roll back";

    private final SimulatedClock clock;
    private final RunStore store;
    private final RunTriggers triggers;
    private final ConfirmationStore confirmations;
    private final SchemaFreezes freezes;
    private final InventoryStore inventory;
    private final MigratedClusterStore migratedClusters;
    private final AuditLog audit;

    HistoryWriter(
            SimulatedClock clock,
            RunStore store,
            RunTriggers triggers,
            ConfirmationStore confirmations,
            SchemaFreezes freezes,
            InventoryStore inventory,
            MigratedClusterStore migratedClusters,
            AuditLog audit) {
        this.clock = clock;
        this.store = store;
        this.triggers = triggers;
        this.confirmations = confirmations;
        this.freezes = freezes;
        this.inventory = inventory;
        this.migratedClusters = migratedClusters;
        this.audit = audit;
    }

    /** Writes the history and leaves its active runs to the engine, which continues them at {@code end}. */
    void write(SandboxHistory history, Map<ClusterName, PlanRevision> plans, Instant end) {
        Map<ClusterName, RunWriter> writers = new LinkedHashMap<>();
        // An audit entry is stamped with the clock's time at commit, so the events of each instant need their own
        // transaction.
        Map<Instant, List<Event>> eventsByTime =
                history.events().stream().collect(Collectors.groupingBy(Event::at, TreeMap::new, Collectors.toList()));
        eventsByTime.forEach((at, events) -> {
            clock.stopAt(at);
            QuarkusTransaction.requiringNew()
                    .run(() -> events.forEach(event -> writers.computeIfAbsent(
                                    event.cluster(),
                                    cluster -> new RunWriter(event, Objects.requireNonNull(plans.get(cluster))))
                            .write(event)));
        });
        clock.stopAt(end);
        writers.values().forEach(writer -> writer.handOver(end));
    }

    /** Writes the events of one run. */
    private final class RunWriter {

        private final ChangePlan plan;
        private Run run;
        private RunState state = new RunState.Running(0);
        private Optional<Attempt> openAttempt = Optional.empty();

        RunWriter(Event admission, PlanRevision revision) {
            plan = revision.plan();
            run = new Run(
                    RunId.random(),
                    admission.cluster(),
                    admission.member().wave().name(),
                    revision.revision(),
                    revision.digest(),
                    state,
                    0,
                    admission.at(),
                    admission.at(),
                    Actor.CONVOY);
        }

        void write(Event event) {
            PlannedStep step = plan.steps().get(event.step());
            switch (event.kind()) {
                case ADMITTED -> admit(event.member());
                case STEP_BEGUN -> begin(step, event);
                case STEP_DONE -> finish(step, event);
                case STEP_FAILED -> fail(step, event);
            }
        }

        private void admit(ProgramMember member) {
            store.insert(run);
            record(
                    Actor.CONVOY,
                    "run.created",
                    Map.of("planDigest", run.planDigest().value()));
            Map<String, Object> details = new TreeMap<>(ProgramAuditDetails.describeCluster(member.subject()));
            details.put("wave", run.wave());
            details.put("plan", run.planDigest().value());
            details.put("soak", member.wave().clusterSoakDuration().toSeconds());
            record(Actor.CONVOY, "run.admitted", details);
        }

        private void begin(PlannedStep step, Event event) {
            if (event.step() == 0) {
                record(Actor.CONVOY, "run.started", Map.of("reason", "Plan revision " + run.planRevision()));
            }
            openAttempt = Optional.of(Attempt.begin(step.id(), Direction.FORWARD, 1, run.epoch(), event.at()));
            record(
                    Actor.CONVOY,
                    "step.begun",
                    StepAuditDetails.describeStart(
                            new UpcomingStep(step, Direction.FORWARD, false, step.expected(), Optional.empty(), false),
                            1));
        }

        private void finish(PlannedStep step, Event event) {
            List<String> notes =
                    List.of(step.apply().waitsForOperator() ? confirm(step, event.at()) : describeWork(step));
            endAttempt(openAttempt.orElseThrow().withResult(Attempt.Result.DONE, notes, event.at()));
            state = new RunState.Running(event.step())
                    .stepCompleted(plan.steps().size());
            if (state.isFinal()) {
                run = store.writeState(run, state, event.at());
                migratedClusters.recordMigration(run.cluster(), plan.strategy(), List.of());
            }
            record(
                    Actor.CONVOY,
                    state.isFinal() ? "step.done.last" : "step.done",
                    Map.of("step", step.id().value(), "notes", notes));
        }

        private String confirm(PlannedStep step, Instant at) {
            confirmations.confirm(
                    new ConfirmationStore.GateId(run.id(), step.id(), Direction.FORWARD),
                    SimulatedOperator.ANSWER,
                    SimulatedOperator.ACTOR,
                    at);
            record(
                    SimulatedOperator.ACTOR,
                    "step.confirmed",
                    Map.of("step", step.id().value(), "comment", SimulatedOperator.ANSWER));
            return "Confirmed: " + SimulatedOperator.ANSWER + " (" + SimulatedOperator.ACTOR + ")";
        }

        private void fail(PlannedStep step, Event event) {
            Progress progress = PretendHandler.describeCopy(
                    (GeneralStep.Pretend) step.apply(),
                    inventory.get(run.cluster()).cluster(),
                    0.5);
            endAttempt(openAttempt
                    .orElseThrow()
                    .withProgress(progress, event.at())
                    .withResult(Attempt.Result.FAILED, List.of(FAILURE), event.at()));
            state = new RunState.Running(event.step()).needsAttention(FAILURE);
            run = store.writeState(run, state, event.at());
            record(Actor.CONVOY, "step.gave-up", Map.of("step", step.id().value(), "notes", List.of(FAILURE)));
        }

        private void endAttempt(Attempt attempt) {
            store.saveAttempt(run.id(), attempt);
            openAttempt = Optional.empty();
        }

        /**
         * Hands the run over to the engine. If the run can continue without an operator, this stores its position and
         * schedules its next poll. If its completed steps have frozen the schema and not yet released it, this also
         * sets up that schema freeze.
         */
        void handOver(Instant now) {
            if (state.isDriven()) {
                QuarkusTransaction.requiringNew().run(() -> {
                    triggers.schedule(run.id(), now);
                    openAttempt.ifPresent(attempt -> store.saveAttempt(run.id(), attempt));
                    run = store.writeState(run, state, now);
                });
            }
            if (plan.outline().isFrozenBefore(Position.of(run, plan).step())) {
                freezes.advance(
                        inventory.get(run.cluster()).cluster(),
                        run.id(),
                        "Run " + run.id() + " streams data to a new datacenter");
            }
        }

        private void record(Actor actor, String action, Map<String, ?> details) {
            Map<String, Object> allDetails = new TreeMap<>(details);
            allDetails.put("run", run.id().toString());
            audit.record(actor, action, run.cluster().value(), allDetails);
        }
    }

    private static String describeWork(PlannedStep step) {
        return step.apply() instanceof GeneralStep.Pretend pretend
                ? PretendHandler.describeDone(pretend)
                : "Pretended: " + step.title();
    }
}
