package io.convoy.program.simulation.forecast;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.estimate.EstimatedStep;
import io.convoy.program.simulation.run.SimulatedRun;
import io.convoy.program.simulation.run.SimulationListener;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** Records when each simulated cluster starts its client cutover, and when it passes its point of no return. */
final class MilestoneRecorder implements SimulationListener {

    private final Map<ClusterName, Instant> cutovers = new LinkedHashMap<>();
    private final Map<ClusterName, Instant> pointsOfNoReturn = new LinkedHashMap<>();

    Map<ClusterName, Instant> cutovers() {
        return cutovers;
    }

    Map<ClusterName, Instant> pointsOfNoReturn() {
        return pointsOfNoReturn;
    }

    @Override
    public void onRunAction(Instant at, SimulatedRun run, String action, Actor actor) {
        if (!action.equals("step.begun") || run.isRollingBack()) {
            return;
        }
        EstimatedStep step = run.currentStep();
        if (run.isAtCutover()) {
            cutovers.putIfAbsent(run.member.cluster(), at);
        }
        if (step.passesPointOfNoReturn()) {
            pointsOfNoReturn.putIfAbsent(run.member.cluster(), at);
        }
    }
}
