package io.convoy.engine.kafka.existing;

import io.convoy.engine.kafka.connection.CallProbe;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.connection.OwnedTopics;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Keeps MirrorMaker from starting while an existing destination refuses a call that is needed after the copy. Planning can try
 * {@code DescribeProducers} only if the login may already read a topic there.
 */
@Singleton
public final class MirrorCallCheck implements StepPrecondition {
    static final String PROBLEM =
            " refuses these calls, without which Convoy cannot tell the copies from clients' records";
    static final String REMEDY = "Ask the destination's owner to allow them, or use kafka-drain-out.";
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

    private final KafkaConnections connections;

    MirrorCallCheck(KafkaConnections connections) {
        this.connections = connections;
    }

    static List<OptionalCall> listRefused(TopicAndGroupAdmin destination, Collection<String> topics) {
        return destination
                .withAdmin(CallProbe::new)
                .listRefused(List.of(OptionalCall.PRODUCERS, OptionalCall.TRANSACTIONS), topics);
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        GeneralStep.ProvisionNodes workers = position.getCurrentStep(GeneralStep.ProvisionNodes.class);
        List<String> refused = listRefused(
                        connections.getTopicAdminForSide(context, workers.datacenter()),
                        OwnedTopics.load(context.notes()).listUserTopics())
                .stream()
                .map(OptionalCall::request)
                .toList();
        return refused.isEmpty()
                ? Optional.empty()
                : Optional.of(new Outcome.Blocked(
                        KafkaCode.RIGHTS_MISSING,
                        workers.datacenter() + PROBLEM + ": " + String.join(", ", refused) + ". " + REMEDY,
                        RECHECK_INTERVAL));
    }
}
