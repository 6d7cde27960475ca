package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.NonConsumerGroup;
import io.convoy.inventory.model.KafkaService;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.LeaveGroups;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Waits until no group has active members in a Kafka cluster that is about to be stopped. It does not remove members
 * itself. An operator can exempt (waive) a group.
 */
@Singleton
class LeaveGroupsHandler implements StatelessHandler<LeaveGroups> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KafkaConnections connections;

    LeaveGroupsHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(LeaveGroups step, StepContext context) {
        TopicAndGroupAdmin admin = connections.getTopicAdminForSide(context, step.datacenter());
        Map<String, String> activeGroups =
                describeActiveGroups(admin.listConsumerGroups(), admin.listNonConsumerGroups());
        // A schema registry is left out, because it stays until after the consumers have moved.
        admin.listServiceGroups().stream()
                .filter(group -> group.kind() == KafkaService.Kind.CONNECT)
                .forEach(group -> activeGroups.put(
                        group.name(), Plurals.format(group.memberHosts().size(), "Kafka Connect worker")));
        return GroupWaivers.raiseObjections(
                        context,
                        "Remove the addresses of " + step.datacenter() + " from the groups that still read there",
                        activeGroups,
                        POLL_INTERVAL)
                .map(objection -> toPlannedTask((Outcome.NeedsOperator) objection))
                .orElseGet(() -> GroupWaivers.completeStep(
                        List.of("No group has an active member in " + step.datacenter()), activeGroups));
    }

    /** The run has asked these groups to read both clusters, so their removal is the next task, and no fault. */
    private static Outcome toPlannedTask(Outcome.NeedsOperator objection) {
        return new Outcome.NeedsOperator(
                KafkaCode.GROUPS_NOT_READY,
                objection.progress(),
                OperatorRequest.ofAction("Remove the old addresses from the consumers", List.of())
                        .withObjectionsOf(objection.request()),
                POLL_INTERVAL);
    }

    static Map<String, String> describeActiveGroups(List<GroupState> groups, List<NonConsumerGroup> nonConsumerGroups) {
        Map<String, String> active = new TreeMap<>();
        groups.stream()
                .filter(GroupState::hasMembers)
                .forEach(group -> active.put(group.name(), Plurals.format(group.members(), "member")));
        nonConsumerGroups.stream()
                .filter(NonConsumerGroup::hasMembers)
                .forEach(group -> active.put(group.name(), "has members"));
        return active;
    }
}
