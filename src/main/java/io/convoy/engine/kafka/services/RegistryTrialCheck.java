package io.convoy.engine.kafka.services;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.inventory.model.KafkaService;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.StartService;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** Allows a {@link RegistryTrial} at the point of no return, and holds that step back while one runs. */
@Singleton
public final class RegistryTrialCheck implements StepPrecondition {
    private final ServiceCluster.Factory clusters;

    @Inject
    RegistryTrialCheck(KafkaConnections connections) {
        this(ServiceCluster.createFactory(connections));
    }

    RegistryTrialCheck(ServiceCluster.Factory clusters) {
        this.clusters = clusters;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {

        List<StartService> starts = position.laterSteps(StartService.class)
                .filter(step -> step.service().kind() == KafkaService.Kind.SCHEMA_REGISTRY
                        && step.prefix().isPresent())
                .toList();
        if (TopicOwnership.load(context.notes()).ofApplications().isPresent()) {
            // Even a read-only registry may write a record at its start, to find the end of its topic.
            starts.forEach(step -> step.service()
                    .schemasTopic()
                    .ifPresent(topic ->
                            TopicOwnership.release(List.of(step.prefix().orElseThrow() + topic), context.notes())));
        }
        return starts.stream()
                .flatMap(step -> new RegistryTrial(step, context, clusters).check().stream())
                .findFirst();
    }
}
