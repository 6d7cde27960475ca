package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.applications.ProgressWatcher;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Repeats the proof of the moved clients when their records should arrive, at the point of no return, and before the source's brokers are stopped. */
@Singleton
public final class ApplicationProgressCheck implements StepPrecondition {

    private final ProgressWatcher progress;
    private final ClusterTeardownCheck teardown;

    ApplicationProgressCheck(ProgressWatcher progress, ProvisionerSelector provisioners) {
        this.progress = progress;
        this.teardown = new ClusterTeardownCheck(provisioners);
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        Step step = position.getCurrentStep(Step.class);
        String source = TwoClusterRun.of(position.plan()).orElseThrow().source();
        return TwoClusterRun.givesUp(step, source) && teardown.hasBegun(step, source, context)
                ? Optional.empty()
                : progress.checkMovedApplications(position, context);
    }
}
