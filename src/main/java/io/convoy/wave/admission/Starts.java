package io.convoy.wave.admission;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.plan.review.Approval;
import io.convoy.program.decide.Thresholds;
import io.convoy.program.decide.WaveState;
import io.convoy.program.form.AuditForm;
import io.convoy.program.model.Member;
import io.convoy.wave.store.ProgramStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Carries out admission's decisions by starting runs and pausing waves. Joins the caller's transaction. */
@ApplicationScoped
class Starts {

    private final ProgramStore store;
    private final ApprovedPlans plans;
    private final RunService runs;
    private final Waves waves;
    private final AuditLog audit;

    Starts(ProgramStore store, ApprovedPlans plans, RunService runs, Waves waves, AuditLog audit) {
        this.store = store;
        this.plans = plans;
        this.runs = runs;
        this.waves = waves;
        this.audit = audit;
    }

    boolean isAnyWaveStarted() {
        return store.waves().values().stream().anyMatch(wave -> wave.state() == WaveState.STARTED);
    }

    /**
     * Prevents other transactions from starting runs, changing the program or setting holds until this transaction
     * ends.
     */
    void lock() {
        store.lockToStart();
    }

    void start(Member member) {
        Approval plan = plans.approved(member.cluster()).orElseThrow();
        Run run = runs.start(member.cluster(), member.wave().name(), plan.revision(), plan.digest(), Actor.CONVOY);
        audit.record(Actor.CONVOY, "run.admitted", member.cluster().value(), details(member, run, plan));
    }

    void pause(List<Thresholds.Breach> breaches) {
        store.lock();
        breaches.forEach(breach -> waves.pause(breach.wave().name(), breach.reason(), Actor.CONVOY));
    }

    /** Returns the details that are needed to verify later, from the audit log alone, that no limit was exceeded. */
    private static Map<String, Object> details(Member member, Run run, Approval plan) {
        Map<String, Object> details = new TreeMap<>();
        details.put("run", run.id().toString());
        details.put("wave", member.wave().name());
        details.put("plan", plan.digest().value());
        details.put("soak", member.wave().clusterSoaking().toSeconds());
        details.putAll(AuditForm.subject(member.subject()));
        return details;
    }
}
