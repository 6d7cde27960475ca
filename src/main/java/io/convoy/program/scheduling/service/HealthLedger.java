package io.convoy.program.scheduling.service;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.database.SandboxMode;
import io.convoy.migration.execution.runner.AdmissionLocks;
import io.convoy.program.rules.admission.HealthResult;
import io.convoy.program.rules.admission.HealthState;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.rules.model.HealthCheck;
import io.convoy.program.scheduling.store.HealthStateStore;
import io.convoy.program.scheduling.store.ProgramStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Changes the states of the health checks, and records each beginning and end of their holds in the same transaction. */
@ApplicationScoped
@Transactional
public class HealthLedger {

    private final HealthStateStore store;
    private final ProgramStore programs;
    private final AdmissionLocks locks;
    private final AuditLog audit;
    private final SandboxMode sandbox;
    private final Clock clock;

    HealthLedger(
            HealthStateStore store,
            ProgramStore programs,
            AdmissionLocks locks,
            AuditLog audit,
            SandboxMode sandbox,
            Clock clock) {
        this.store = store;
        this.programs = programs;
        this.locks = locks;
        this.audit = audit;
        this.sandbox = sandbox;
        this.clock = clock;
    }

    public List<HealthState> listStates() {
        return store.listStates();
    }

    /** Stores a result, unless the query has changed or another instance has stored a later result. */
    public void recordResult(HealthCheck check, HealthResult result, Instant startedAt) {
        lockAndFind(HoldScope.of(check))
                .filter(state -> state.check().query().equals(check.query()) && !startedAt.isBefore(state.checkedAt()))
                .ifPresent(state -> update(state, state.withResult(result, startedAt), Actor.CONVOY));
    }

    /** Adopts the checks of a program that is being saved. A sandbox reaches no Prometheus, so it ignores them. */
    void replaceChecks(List<HealthCheck> checks, Actor actor) {
        if (sandbox.isEnabled()) {
            return;
        }
        Instant now = clock.instant();
        for (HealthState state : store.listStates()) {
            if (checks.stream()
                    .noneMatch(check -> check.name().equals(state.check().name()))) {
                store.remove(state.check().name());
                state.findFailureHold().ifPresent(hold -> recordEnd(hold, actor));
            }
        }
        for (HealthCheck check : checks) {
            HealthState state = lockAndFind(HoldScope.of(check)).orElse(HealthState.unevaluated(check, now));
            update(state, state.withCheck(check, now), actor);
        }
    }

    void overrideHold(HoldScope scope, Actor actor) {
        Instant now = clock.instant();
        lockAndFind(scope)
                .filter(state -> state.findHold(now).isPresent())
                .map(state -> state.withOverride(now))
                .ifPresent(state -> {
                    locks.lockRulesForWrite();
                    store.save(state);
                    audit.record(
                            actor,
                            "hold.removed",
                            scope.value(),
                            Map.of(
                                    "select",
                                    state.check().selectOrAll().text(),
                                    "ignoredUntil",
                                    state.ignoredUntil().orElseThrow().toString()));
                });
    }

    private Optional<HealthState> lockAndFind(HoldScope scope) {
        programs.lockProgram();
        return store.listStates().stream()
                .filter(state -> HoldScope.of(state.check()).value().equals(scope.value()))
                .findFirst();
    }

    private void update(HealthState before, HealthState after, Actor actor) {
        if (!before.findFailureHold()
                .map(HealthLedger::selectorOf)
                .equals(after.findFailureHold().map(HealthLedger::selectorOf))) {
            locks.lockRulesForWrite();
            before.findFailureHold().ifPresent(hold -> recordEnd(hold, actor));
            after.findFailureHold()
                    .ifPresent(hold -> audit.record(
                            actor,
                            "hold.set",
                            hold.scope().value(),
                            Map.of("reason", hold.reason(), "until", "", "select", selectorOf(hold))));
        }
        store.save(after);
    }

    private void recordEnd(Hold hold, Actor actor) {
        audit.record(actor, "hold.removed", hold.scope().value(), Map.of("select", selectorOf(hold)));
    }

    private static String selectorOf(Hold hold) {
        return hold.scope().select().orElseThrow().text();
    }
}
