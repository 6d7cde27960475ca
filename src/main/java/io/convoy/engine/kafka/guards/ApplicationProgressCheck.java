package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.applications.ProgressWatcher;
import io.convoy.migration.execution.guard.OrderedCheck;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Repeats the proof of the moved clients when their records should arrive, at the point of no return, and before the source's brokers are stopped. */
@Singleton
final class ApplicationProgressCheck implements StepPrecondition {

    private final ProgressWatcher progress;
    private final ClusterTeardownCheck teardown;

    ApplicationProgressCheck(ProgressWatcher progress, ProvisionerSelector provisioners) {
        this.progress = progress;
        this.teardown = new ClusterTeardownCheck(provisioners);
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        return position.findCurrentStep()
                .filter(step -> provesArrival(step, position)
                        || step instanceof GeneralStep.PointOfNoReturn
                        || beginsDeletion(step, position, context))
                .flatMap(step -> progress.checkMovedApplications(position, context));
    }

    /** The destination's identity is checked first. */
    @Override
    public OrderedCheck.Stage stage() {
        return OrderedCheck.Stage.FINAL;
    }

    /** Applications have been proven by the step that moved them. */
    private static boolean provesArrival(Step step, Position position) {
        return step instanceof TwoClusterStep.AwaitWrites
                && position.allSteps(TwoClusterStep.MoveApplications.class)
                        .findAny()
                        .isEmpty();
    }

    private boolean beginsDeletion(Step step, Position position, StepContext context) {
        return TwoClusterRun.of(position.plan())
                .filter(run ->
                        TwoClusterRun.givesUp(step, run.source()) && !teardown.hasBegun(step, run.source(), context))
                .isPresent();
    }
}
