package io.convoy.program.simulation.forecast;

import io.convoy.audit.log.AuditAction;
import io.convoy.common.base.Actor;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Json;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.WaveState;
import io.convoy.program.rules.document.ProgramAuditDetails;
import io.convoy.program.rules.estimate.EstimatedStep;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.simulation.run.DurationCalibration;
import io.convoy.program.simulation.run.SimulatedRun;
import io.convoy.program.simulation.run.SimulatedRunDriver;
import io.convoy.program.simulation.run.SimulationListener;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records the audit entries that the real server would have written during a simulation, so that the same audit log
 * checker can verify real and simulated migrations.
 *
 * <p>The action names and detail keys must therefore match the server's. Durations are in seconds: {@code soak} is the
 * observation period after a migration, and {@code longest} is a step's 90th-percentile duration. {@code passesReturn}
 * marks the step that passes the point of no return.
 */
final class SimulatedAuditLog implements SimulationListener {

    private final ProgramRoster roster;
    private final DurationCalibration calibration;
    private final List<AuditAction> actions = new ArrayList<>();
    private final Map<ProgramMember, String> planDigests = new HashMap<>();

    /**
     * Creates an empty log.
     *
     * @param calibration the ratios of actual to expected step durations that the simulation uses
     */
    SimulatedAuditLog(ProgramRoster roster, DurationCalibration calibration) {
        this.roster = roster;
        this.calibration = calibration;
    }

    List<AuditAction> actions() {
        return actions;
    }

    @Override
    public void onProgramLoaded(Instant at) {
        addAction(
                at,
                SimulatedRunDriver.SIMULATED_OPERATOR,
                "program.changed",
                "program",
                ProgramAuditDetails.describeProgram(roster.program()));
    }

    @Override
    public void onWaveStateChanged(Instant at, String wave, WaveState state, String reason, Actor actor) {
        String action = "wave." + state.name().toLowerCase(Locale.ROOT);
        addAction(at, actor, action, wave, reason.isEmpty() ? Map.of() : Map.of("reason", reason));
    }

    @Override
    public void onHoldSet(Hold hold) {
        Map<String, Object> details = Map.of(
                "reason",
                hold.reason(),
                "until",
                hold.until().map(Instant::toString).orElse(""));
        addAction(
                hold.setAt(), new Actor(hold.setBy()), "hold.set", hold.scope().value(), details);
    }

    @Override
    public void onHoldRemoved(Instant at, HoldScope scope) {
        addAction(at, SimulatedRunDriver.SIMULATED_OPERATOR, "hold.removed", scope.value(), Map.of());
    }

    @Override
    public void onClusterAction(Instant at, ProgramMember member, String action) {
        if (action.equals("plan.approved")) {
            Map<String, Object> details = Map.of("comment", "simulated", "revision", 1, "digest", planDigest(member));
            addAction(at, SimulatedRunDriver.SIMULATED_OPERATOR, action, "cluster:" + member.cluster(), details);
        } else {
            addAction(
                    at,
                    SimulatedRunDriver.SIMULATED_OPERATOR,
                    action,
                    member.cluster().value(),
                    Map.of());
        }
    }

    @Override
    public void onRunAction(Instant at, SimulatedRun run, String action, Actor actor) {
        Map<String, Object> details = new TreeMap<>();
        details.put("run", run.id.toString());
        if (action.startsWith("step.")) {
            addStepDetails(run, action, details);
        } else if (action.equals("run.created")) {
            details.put("planDigest", planDigest(run.member));
        } else if (action.equals("run.admitted")) {
            addAdmissionDetails(run.member, details);
        } else {
            details.put("reason", run.state().reason());
        }
        addAction(at, actor, action, run.member.cluster().value(), details);
    }

    private void addAdmissionDetails(ProgramMember member, Map<String, Object> details) {
        details.put("wave", member.wave().name());
        details.put("plan", planDigest(member));
        details.put("soak", member.wave().clusterSoakDuration().toSeconds());
        details.putAll(ProgramAuditDetails.describeCluster(member.subject()));
    }

    private void addStepDetails(SimulatedRun run, String action, Map<String, Object> details) {
        EstimatedStep step = run.currentStep();
        details.put("step", step.name());
        if (!action.equals("step.begun")) {
            details.put("notes", List.of());
            return;
        }
        details.put("direction", run.isRollingBack() ? "BACK" : "FORWARD");
        details.put("attempt", run.attempt());
        details.put("interruptible", step.interruptible());
        details.put("expected", step.expected().toSeconds());
        details.put("longest", calibration.p90Duration(step.expected()).toSeconds());
        step.downtime()
                .ifPresent(downtime -> details.put(
                        "downtime",
                        downtime.toAuditDetails(run::stepName, calibration.p90Duration(downtime.expected()))));
        if (step.isCopyStep()) {
            details.put("copy", true);
        }
        if (step.passesPointOfNoReturn()) {
            details.put("passesReturn", true);
        }
    }

    private String planDigest(ProgramMember member) {
        return planDigests.computeIfAbsent(
                member, key -> Digest.of("simulated plan of " + key.cluster()).value());
    }

    private void addAction(Instant at, Actor actor, String action, String subject, Map<String, Object> details) {
        actions.add(new AuditAction(at, actor, action, subject, Json.write(details)));
    }
}
