package io.convoy.engine.k8ssandra.clusters;

import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** Names the new datacenters' Services at the gates that ask clients to move. It delays no step. */
@Singleton
public final class ServiceBriefer implements StepPrecondition {

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        position.completedSteps(ApplyCluster.class).forEach(step -> new GateBriefing(
                        position.direction() == RunState.Direction.FORWARD
                                ? List.of(new K8ssandraCluster(new Resource(step.manifest())).describeServices())
                                : List.of())
                .saveTo(context.notes(), context.step().word(), "services"));
        return Optional.empty();
    }
}
