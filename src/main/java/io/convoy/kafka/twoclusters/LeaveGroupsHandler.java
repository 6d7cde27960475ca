package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.client.ClusterEndpointAdmin;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.OtherGroup;
import io.convoy.plan.model.TwoClusterStep.LeaveGroups;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Waits until no group has active members in a cluster that is about to be stopped. */
@Singleton
class LeaveGroupsHandler implements StatelessHandler<LeaveGroups> {

    private static final Duration LATER = Duration.ofSeconds(5);

    private final KafkaConnections links;

    LeaveGroupsHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<LeaveGroups> stepType() {
        return LeaveGroups.class;
    }

    @Override
    public Outcome advance(LeaveGroups step, StepContext context) {
        ClusterEndpointAdmin side = links.side(context.cluster(), step.datacenter());
        Map<String, String> left = atWork(side.groups(), side.otherGroups());
        return GroupWaivers.raise(
                        context,
                        "Remove the addresses of " + step.datacenter() + " from the groups that still read there",
                        left,
                        LATER)
                .orElseGet(() ->
                        GroupWaivers.done(List.of("No group has an active member in " + step.datacenter()), left));
    }

    static Map<String, String> atWork(List<GroupState> groups, List<OtherGroup> others) {
        Map<String, String> active = new TreeMap<>();
        groups.stream()
                .filter(GroupState::isAtWork)
                .forEach(group -> active.put(group.name(), Plurals.format(group.members(), "member")));
        others.stream().filter(OtherGroup::isAtWork).forEach(group -> active.put(group.name(), "has members"));
        return active;
    }
}
