package io.convoy.wave.admission;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.RunState;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Thresholds;
import io.convoy.program.decide.WaveStanding;
import io.convoy.program.decide.WaveState;
import io.convoy.program.model.Member;
import io.convoy.program.model.Wave;
import io.convoy.wave.store.ProgramStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Starts, pauses, resumes and aborts waves. */
@ApplicationScoped
public class Waves {

    private final ProgramStore store;
    private final WaveReports reports;
    private final RunService runs;
    private final AuditLog audit;
    private final Clock clock;

    Waves(ProgramStore store, WaveReports reports, RunService runs, AuditLog audit, Clock clock) {
        this.store = store;
        this.reports = reports;
        this.runs = runs;
        this.audit = audit;
        this.clock = clock;
    }

    @Transactional
    public void start(String wave, Actor by) {
        accept(wave, by);
    }

    /** Stops admitting the wave's clusters, and pauses its runs at their next safe points. */
    @Transactional
    public void pause(String wave, Actor by) {
        pause(wave, "", by);
    }

    void pause(String wave, String reason, Actor by) {
        stop(wave, WaveState.PAUSED, reason, by);
    }

    /**
     * Continues admitting the wave's clusters and resumes its paused runs. The failures so far are acknowledged and no
     * longer count against the wave.
     */
    @Transactional
    public void resume(String wave, Actor by) {
        accept(wave, by);
        runs.listActive().stream()
                .filter(run -> run.wave().equals(wave) && run.state() instanceof RunState.Paused)
                .forEach(run -> runs.resume(run.id(), by));
    }

    /**
     * Stops admitting the wave's clusters and pauses its runs. The operator then resumes or rolls back each run
     * individually.
     */
    @Transactional
    public void abort(String wave, Actor by) {
        stop(wave, WaveState.ABORTED, "", by);
    }

    /** Returns who started the cluster's wave, or empty if that wave is not currently started. */
    @Transactional
    public Optional<Actor> starterOf(ClusterName cluster) {
        return reports.roster()
                .find(cluster)
                .flatMap(member -> store.starterOf(member.wave().name()))
                .map(Actor::new);
    }

    private void accept(String name, Actor by) {
        Wave wave = existing(name);
        store.lock();
        Roster roster = reports.roster();
        if (members(roster, name).isEmpty()) {
            throw Refusal.conflict(
                    "Wave " + name + " has no clusters, so nothing was started: name or select some in the"
                            + " program (./convoy program FILE)");
        }
        int failures = Thresholds.failed(roster, reports.situation(roster), wave);
        change(name, new WaveStanding(WaveState.STARTED, failures, Optional.of(members(roster, name))), "", by);
    }

    private static Set<ClusterName> members(Roster roster, String wave) {
        return roster.members().stream()
                .filter(member -> member.wave().name().equals(wave))
                .map(Member::cluster)
                .collect(Collectors.toSet());
    }

    private void stop(String name, WaveState state, String reason, Actor by) {
        existing(name);
        store.lock();
        int borne = store.waves().getOrDefault(name, WaveStanding.PLANNED).failuresBorne();
        change(name, new WaveStanding(state, borne), reason, by);
        runs.listActive().stream().filter(run -> run.wave().equals(name)).forEach(run -> runs.pause(run.id(), by));
    }

    private Wave existing(String name) {
        return store.program()
                .wave(name)
                .orElseThrow(() ->
                        Refusal.notFound("The program has no wave '" + name + "': ./convoy wave list shows them"));
    }

    private void change(String wave, WaveStanding standing, String reason, Actor by) {
        store.save(wave, standing, by.name(), clock.instant());
        String act = "wave." + standing.state().name().toLowerCase(Locale.ROOT);
        audit.record(by, act, wave, reason.isEmpty() ? Map.of() : Map.of("reason", reason));
    }
}
