package io.convoy.program.simulation.forecast;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.admission.AdmissionDecision;
import io.convoy.program.rules.admission.ClusterAdmission;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.admission.WithholdReason;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.simulation.forecast.DetailedSimulation.RunSegment;
import io.convoy.program.simulation.run.SimulatedRun;
import io.convoy.program.simulation.run.SimulationListener;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records what delayed each cluster's start in a simulation, and when each cluster was at which step.
 *
 * <p>A segment is a period in which a run had one activity. The activity is a step's name, {@code back} during a
 * rollback, {@code attention} after a failure, or an empty string while the run waits.
 */
final class DelayRecorder implements SimulationListener {

    /** A reason that kept a cluster from starting, from the given instant on. */
    record Delay(Instant since, WithholdReason withholdReason) {}

    private final ProgramRoster roster;
    /** The delays of each cluster, indexed like {@code roster.members()}. */
    private final List<List<Delay>> delays = new ArrayList<>();

    private final Map<ClusterName, List<RunSegment>> segments = new HashMap<>();
    private final Map<ClusterName, RunSegment> openSegments = new HashMap<>();

    DelayRecorder(ProgramRoster roster) {
        this.roster = roster;
        roster.members().forEach(member -> delays.add(new ArrayList<>()));
    }

    List<Delay> delaysOf(ProgramMember member) {
        return delays.get(member.place());
    }

    List<RunSegment> segmentsOf(ProgramMember member) {
        return segments.getOrDefault(member.cluster(), List.of());
    }

    @Override
    public void beforeAdmission(ProgramSituation situation) {
        for (AdmissionDecision decision : ClusterAdmission.decideAll(roster, situation)) {
            if (decision instanceof AdmissionDecision.Withheld withheld) {
                recordDelay(delaysOf(withheld.member()), situation.now(), withheld.reason());
            }
        }
    }

    private static void recordDelay(List<Delay> memberDelays, Instant since, WithholdReason reason) {
        if (memberDelays.isEmpty()
                || !isSameReason(memberDelays.get(memberDelays.size() - 1).withholdReason(), reason)) {
            memberDelays.add(new Delay(since, reason));
        }
    }

    private static boolean isSameReason(WithholdReason previous, WithholdReason next) {
        if (previous instanceof WithholdReason.AtLimit first && next instanceof WithholdReason.AtLimit second) {
            return first.slot().equals(second.slot());
        }
        return previous.getClass().equals(next.getClass());
    }

    /**
     * Ends the run's current segment and starts the next. {@code step.gave-up} means that the step failed, and the
     * suffix {@code .last} marks the run's final step, after which no segment follows.
     */
    @Override
    public void onRunAction(Instant at, SimulatedRun run, String action, Actor actor) {
        closeSegment(run.member, at);
        if (action.equals("step.begun")) {
            openSegment(
                    run.member,
                    at,
                    run.isRollingBack() ? "back" : run.currentStep().name());
        } else if (action.equals("step.gave-up")) {
            openSegment(run.member, at, "attention");
        } else if (!action.endsWith(".last")) {
            openSegment(run.member, at, "");
        }
    }

    private void openSegment(ProgramMember member, Instant at, String activity) {
        openSegments.put(member.cluster(), new RunSegment(at, at, activity));
    }

    private void closeSegment(ProgramMember member, Instant at) {
        @Nullable RunSegment segment = openSegments.remove(member.cluster());
        if (segment != null && segment.from().isBefore(at)) {
            segments.computeIfAbsent(member.cluster(), key -> new ArrayList<>())
                    .add(new RunSegment(segment.from(), at, segment.activity()));
        }
    }
}
