package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.client.ClusterEndpointAdmin;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.PartitionId;
import io.convoy.plan.model.TwoClusterStep.DrainTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Waits until every consumer group has read a cluster to the end and nothing has been written for the quiet time. */
@Singleton
class DrainTopicsHandler implements StatelessHandler<DrainTopics> {

    private static final Duration SOON = Duration.ofSeconds(2);

    /**
     * After this time, a lagging group is reported to the operator even if it has members, because it may never commit.
     */
    private static final Duration USUAL_DRAIN = Duration.ofHours(1);

    private final KafkaConnections links;

    DrainTopicsHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<DrainTopics> stepType() {
        return DrainTopics.class;
    }

    @Override
    public Outcome advance(DrainTopics step, StepContext context) {
        ClusterEndpointAdmin side = links.side(context.cluster(), step.datacenter());
        Drain drain = Drain.of(side, side.reading());
        Duration quiet = EndOffsets.observe(step.datacenter(), drain.view().logs(), drain.listDrainedTopics(), context)
                .quietFor(context.now());
        Map<String, String> lags = GroupWaivers.withoutWaived(drain.describeLags(), context);
        if (lags.isEmpty()) {
            return quiet.compareTo(step.apart()) >= 0
                    ? GroupWaivers.done(evidence(drain, quiet), drain.describeLags())
                    : Outcome.waiting(
                            "No group lags. Nothing was written for " + quiet.toSeconds() + " of "
                                    + step.apart().toSeconds() + " s",
                            SOON);
        }
        if (context.now().isBefore(context.attemptStarted().plus(USUAL_DRAIN))) {
            drain.view().groups().stream().filter(GroupState::isAtWork).forEach(group -> lags.remove(group.name()));
        }
        return GroupWaivers.raise(context, "Groups have not read " + step.datacenter() + " to its end", lags, SOON)
                .orElseGet(() -> new Outcome.Waiting(drain.progress(), SOON));
    }

    private static List<String> evidence(Drain drain, Duration quiet) {
        List<String> evidence = new ArrayList<>();
        evidence.add("Nothing was written for " + quiet.toSeconds()
                + " s, and the groups have committed to the end of every partition that they read");
        drain.view().groups().stream()
                .filter(group -> !drain.unread().containsKey(group.name()))
                .forEach(group -> evidence.add(group.name() + ": read to the end of "
                        + Plurals.format(group.committed().size(), "partition") + ", with "
                        + Plurals.format(group.members(), "live member")));
        List<PartitionId> unclaimed = drain.view().unclaimed();
        if (!unclaimed.isEmpty()) {
            evidence.add("Read by no group: " + Objection.names(unclaimed));
        }
        return evidence;
    }
}
