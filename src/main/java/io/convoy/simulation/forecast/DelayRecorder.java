package io.convoy.simulation.forecast;

import io.convoy.base.Actor;
import io.convoy.program.decide.AdmissionDecision;
import io.convoy.program.decide.WithholdReason;
import io.convoy.program.model.ProgramMember;
import io.convoy.simulation.forecast.DetailedSimulation.RunSegment;
import io.convoy.simulation.run.SimulatedRun;
import io.convoy.simulation.run.SimulationListener;
import io.convoy.simulation.run.SimulationResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records what delayed each cluster's start in a simulation, and when each cluster was at which step.
 *
 * <p>A segment is a period in which a run had one activity: a step's name, {@code back} during a rollback, {@code
 * attention} after a failure, or an empty string while it waits.
 */
final class DelayRecorder implements SimulationListener {

    /** A reason that kept a cluster from starting, from the given instant on. */
    record Delay(Instant since, WithholdReason withholdReason) {}

    private final Map<ProgramMember, List<Delay>> delays = new HashMap<>();
    private final Map<ProgramMember, List<RunSegment>> segments = new HashMap<>();
    private final Map<ProgramMember, RunSegment> openSegments = new HashMap<>();

    List<Delay> delaysOf(ProgramMember member) {
        return delays.getOrDefault(member, List.of());
    }

    List<RunSegment> segmentsOf(ProgramMember member) {
        return segments.getOrDefault(member, List.of());
    }

    /** Returns, by cluster name, the last reason for waiting of each cluster that never finished in the simulation. */
    Map<String, String> describeUnfinished(SimulationResult result) {
        Map<String, String> reasonsByCluster = new TreeMap<>();
        for (ProgramMember member : result.unfinished()) {
            List<Delay> memberDelays = delaysOf(member);
            reasonsByCluster.put(
                    member.cluster().value(),
                    memberDelays.isEmpty()
                            ? "It was stopped in the middle of its run"
                            : memberDelays
                                    .get(memberDelays.size() - 1)
                                    .withholdReason()
                                    .description());
        }
        return reasonsByCluster;
    }

    @Override
    public void onAdmissionDecided(Instant at, List<AdmissionDecision> decisions) {
        for (AdmissionDecision decision : decisions) {
            if (decision instanceof AdmissionDecision.Withheld withheld) {
                recordDelay(withheld.member(), new Delay(at, withheld.reason()));
            }
        }
    }

    private void recordDelay(ProgramMember member, Delay delay) {
        List<Delay> memberDelays = delays.computeIfAbsent(member, key -> new ArrayList<>());
        boolean isRepeat = !memberDelays.isEmpty()
                && isSameReason(memberDelays.get(memberDelays.size() - 1).withholdReason(), delay.withholdReason());
        if (!isRepeat) {
            memberDelays.add(delay);
        }
    }

    private static boolean isSameReason(WithholdReason previous, WithholdReason next) {
        if (previous instanceof WithholdReason.AtLimit first && next instanceof WithholdReason.AtLimit second) {
            return first.limit().equals(second.limit());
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
        openSegments.put(member, new RunSegment(at, at, activity));
    }

    private void closeSegment(ProgramMember member, Instant at) {
        @Nullable RunSegment segment = openSegments.remove(member);
        if (segment != null && segment.from().isBefore(at)) {
            segments.computeIfAbsent(member, key -> new ArrayList<>())
                    .add(new RunSegment(segment.from(), at, segment.activity()));
        }
    }
}
