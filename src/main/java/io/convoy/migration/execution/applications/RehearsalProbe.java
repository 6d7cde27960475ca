package io.convoy.migration.execution.applications;

import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.StepRole;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/** Lets the owners of applications rehearse their answers at the cutover gates of a simulated run. */
@Singleton
final class RehearsalProbe implements ApplicationProbe {

    static boolean isRehearsal(Position position) {
        return position.plan().strategy().equals(SimulatedClusters.STRATEGY);
    }

    @Override
    public boolean appliesTo(ClientGate gate, Position position) {
        return isRehearsal(position)
                && StepRole.IN_CUTOVER.matches(position.plan().steps().get(position.step()));
    }

    @Override
    public Reading read(ClientGate gate, Position position, StepContext context) {
        boolean isForward = position.direction() == RunState.Direction.FORWARD;
        return new Reading(
                isForward ? "the old nodes" : "the new nodes",
                isForward ? "the new nodes" : "the old nodes",
                List.of(),
                Duration.ofMinutes(1),
                (application, isGoingBack) ->
                        Verdict.Result.UNOBSERVABLE.because("A simulated run observes no clients"));
    }
}
