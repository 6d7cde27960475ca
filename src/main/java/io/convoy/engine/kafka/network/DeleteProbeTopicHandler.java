package io.convoy.engine.kafka.network;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.migration.execution.notes.FollowUp;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep;
import jakarta.inject.Singleton;
import java.time.Duration;

/** Deletes the run's probe topic, and those of the abandoned runs that it follows. */
@Singleton
final class DeleteProbeTopicHandler implements StatelessHandler<KafkaStep.DeleteProbeTopic> {

    private final KafkaConnections connections;

    DeleteProbeTopicHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(KafkaStep.DeleteProbeTopic step, StepContext context) {
        LiveCluster cluster = connections.getCluster(context.cluster());
        ProbeTopic topic = FollowUp.listAbandonedRuns(context.notes()).stream()
                .map(run -> ProbeTopic.of(run, cluster))
                .filter(ProbeTopic::isListed)
                .findFirst()
                .orElseGet(() -> ProbeTopic.of(context.run(), cluster));
        if (!topic.isListed()) {
            return Outcome.done("There is no topic " + topic.name());
        }
        topic.delete();
        return Outcome.waiting("The topic " + topic.name() + " is being deleted", Duration.ofSeconds(1));
    }
}
