package io.convoy.simulation.forecast;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.simulation.run.Chronicle;
import io.convoy.simulation.run.Journey;
import io.convoy.simulation.run.Leg;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Records when each simulated cluster starts its client cutover, and when it passes its point of no return. */
final class Milestones implements Chronicle {

    /**
     * The plan phases in which clients move from the source to the target. For a cluster without a plan, these are step
     * names.
     */
    private static final Set<String> CUTOVERS = Set.of("cutover", "consumers", "producers", "move-controllers");

    private final Map<ClusterName, Instant> cutovers = new LinkedHashMap<>();
    private final Map<ClusterName, Instant> returns = new LinkedHashMap<>();

    Map<ClusterName, Instant> cutovers() {
        return cutovers;
    }

    Map<ClusterName, Instant> pointsOfNoReturn() {
        return returns;
    }

    @Override
    public void run(Instant at, Journey journey, String act, Actor by) {
        if (!act.equals("step.begun") || journey.isBack()) {
            return;
        }
        Leg leg = journey.leg();
        if (CUTOVERS.contains(leg.phase())) {
            cutovers.putIfAbsent(journey.member.cluster(), at);
        }
        if (leg.passesReturn()) {
            returns.putIfAbsent(journey.member.cluster(), at);
        }
    }
}
