package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.CallProbe;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.MirrorQuotas;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Removes MirrorMaker's quotas from a source that keeps running, and reports what the guards' proof could not see. */
@Singleton
final class LeaveSourceHandler implements StatelessHandler<TwoClusterStep.LeaveSource> {
    private final KafkaConnections connections;

    LeaveSourceHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(TwoClusterStep.LeaveSource step, StepContext context) {
        TopicAndGroupAdmin source = connections.getTopicAdminForSide(context, step.datacenter());
        List<String> topics = source.useSnapshot().listTopics().stream()
                .map(TopicDefinition::name)
                .toList();
        List<OptionalCall> refused =
                source.withAdmin(CallProbe::new).listRefused(List.of(OptionalCall.values()), topics);
        if (!refused.contains(OptionalCall.QUOTAS)) {
            new MirrorQuotas(MigrationNodes.of(context.cluster())).apply(source.accessAdmin(), Optional.empty(), 0);
        }
        return new Outcome.Done(Stream.concat(
                        Stream.of("Convoy has stopped no broker and deleted nothing in " + step.datacenter()
                                + ". Records that are written there from now on stay behind: "
                                + MigrationBlocker.abbreviateList(topics)),
                        refused.stream().map(call -> call.describeRefusal(step.datacenter())))
                .toList());
    }
}
