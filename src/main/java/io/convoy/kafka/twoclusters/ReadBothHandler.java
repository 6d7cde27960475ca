package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kafka.client.DestinationInUse;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.MigrationBlocker;
import io.convoy.plan.model.TwoClusterStep.ReadBoth;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Waits until every active consumer group of the source Kafka cluster also reads the same topics in the destination
 * cluster. An operator can exempt (waive) a group.
 *
 * <p>The handler also records in the run's notes, which persist between steps, that the destination may now hold data,
 * so that a rollback does not delete it unchecked.
 */
@Singleton
class ReadBothHandler implements StatelessHandler<ReadBoth> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final KafkaConnections connections;

    ReadBothHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Class<ReadBoth> stepType() {
        return ReadBoth.class;
    }

    @Override
    public Outcome advance(ReadBoth step, StepContext context) {
        List<GroupState> sourceGroups = connections
                .getTopicAdminForSide(context.cluster(), step.source())
                .listConsumerGroups();
        List<GroupState> destinationGroups = connections
                .getTopicAdminForSide(context.cluster(), step.destination())
                .listConsumerGroups();
        GroupCoverage coverage = GroupCoverage.compare(sourceGroups, destinationGroups);
        DestinationInUse.recordIn(context.notes());
        return GroupWaivers.raiseObjections(
                        context,
                        "Not every group of " + step.source() + " reads " + step.destination() + " too",
                        coverage.problemsByGroup(),
                        POLL_INTERVAL)
                .orElseGet(() -> GroupWaivers.completeStep(buildEvidence(step, coverage), coverage.problemsByGroup()));
    }

    private static List<String> buildEvidence(ReadBoth step, GroupCoverage coverage) {
        List<String> evidence = new ArrayList<>(coverage.covered());
        if (!coverage.idle().isEmpty()) {
            evidence.add("Groups without a live member in " + step.source() + ", which are not checked: "
                    + MigrationBlocker.abbreviateList(coverage.idle()));
        }
        return evidence;
    }
}
