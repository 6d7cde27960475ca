package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep.LeaveBrokers;
import io.convoy.migration.plan.model.PlannedBroker;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Prevents a broker from being stopped, unregistered or deleted while it may hold a topic that ACLs hide from Convoy.
 * It applies when old and new brokers belong to the same cluster.
 *
 * <p>The steps themselves check only the replicas in the cluster's metadata, which omits hidden topics. This guard
 * verifies that nothing is omitted: by reading the log directories of a running broker, or by examining the ACLs if a
 * broker is down.
 */
@Singleton
public final class HiddenTopicsGuard implements DeletionGuard {

    private final ClusterContents.Factory clusters;

    @Inject
    public HiddenTopicsGuard(KafkaConnections connections) {
        this(LiveClusterContents.createFactory(connections));
    }

    HiddenTopicsGuard(ClusterContents.Factory clusters) {
        this.clusters = clusters;
    }

    @Override
    public StepObjection describeRisk(Step step, Position position) {
        return StepObjection.loss(
                "brokers", getDatacenter(step), "Every topic on these brokers that Convoy's login may not describe");
    }

    /**
     * Returns the outcome that holds the step back while its brokers may hold a topic that ACLs hide from Convoy; empty
     * if the step may proceed.
     */
    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        ClusterContents contents = clusters.openShared(context.cluster());
        String datacenter = getDatacenter(step);
        Set<Integer> leavingBrokers = listLeavingBrokers(step, contents);
        int expectedBrokers =
                step instanceof RetireNodes retire ? retire.nodes().size() : leavingBrokers.size();
        return HiddenTopics.raiseObjections(
                HiddenTopics.readVisibility(contents, leavingBrokers, datacenter, context), expectedBrokers, context);
    }

    private static String getDatacenter(Step step) {
        return step instanceof LeaveBrokers leave ? leave.datacenter() : ((RetireNodes) step).datacenter();
    }

    private static Set<Integer> listLeavingBrokers(Step step, ClusterContents contents) {
        if (!(step instanceof RetireNodes retire)) {
            return ((LeaveBrokers) step)
                    .brokers().stream().map(PlannedBroker::id).collect(Collectors.toSet());
        }
        // Collect the planned broker ids and also the ids now running at the nodes' addresses, because a recreated node
        // may have a different id.
        Set<Integer> leavingBrokers = new TreeSet<>();
        Set<String> hosts = new HashSet<>();
        for (PlannedNode node : retire.nodes()) {
            node.number().ifPresent(leavingBrokers::add);
            node.address().ifPresent(hosts::add);
        }
        contents.readBrokers().brokers().stream()
                .filter(broker -> hosts.contains(broker.inventoryAddress()))
                .forEach(broker -> leavingBrokers.add(broker.id().value()));
        return leavingBrokers;
    }
}
