package io.convoy.engine.kafka.amendment;

import io.convoy.common.base.HostResolver;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.sharedcluster.KafkaFacts;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.inventory.model.Node;
import io.convoy.migration.execution.replan.EntryEditor;
import io.convoy.migration.execution.replan.PlanEditor;
import io.convoy.migration.execution.replan.Replanner;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import io.convoy.migration.provision.AddressConflicts;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the brokers that an amendment of a Kafka move depends on. Topics need none, because every poll lists them. */
@Singleton
final class KafkaReplanner implements Replanner {

    private final KafkaConnections connections;
    private final HostResolver resolver;

    KafkaReplanner(KafkaConnections connections, HostResolver resolver) {
        this.connections = connections;
        this.resolver = resolver;
    }

    @Override
    public boolean supportsPlan(ChangePlan plan) {
        return plan.strategy().startsWith("kafka-")
                && KafkaFacts.findClusterId(plan.facts()).isPresent();
    }

    @Override
    public void replan(PlanEditor plan, EntryEditor entry) {
        if (!plan.position().plan().strategy().equals(SharedClusterPlanBuilder.STRATEGY)) {
            entry.listDatacenters().stream()
                    .filter(entry::hasUncheckedNodes)
                    .forEach(datacenter -> amendSeparateCluster(datacenter, plan, entry));
            new WorkerAmender(plan, entry, new AddressConflicts(resolver)).amend();
            return;
        }
        if (plan.listSteps(KafkaStep.MovePartitions.class).isEmpty()) {
            plan.refuse("This plan only retires the old nodes. Abandon its run, and plan again.");
            return;
        }
        LiveCluster cluster = connections.getCluster(entry.stored());
        LiveBrokers brokers = cluster.readLiveBrokers();
        if (!KafkaFacts.findClusterId(plan.position().plan().facts()).equals(Optional.of(brokers.clusterId()))) {
            plan.refuse("The contact points lead to another cluster, " + brokers.clusterId() + ".");
            return;
        }
        new BrokerAmender(
                        plan,
                        entry,
                        brokers,
                        resolver,
                        id -> cluster.readBrokerConfigs(List.of(new BrokerId(id))).values().stream()
                                .anyMatch(configuration -> configuration
                                        .find("process.roles")
                                        .orElse("")
                                        .contains("controller")))
                .amend();
    }

    /** Between two clusters, only the deletion names brokers, and it identifies each one by its cluster id first. */
    static void amendSeparateCluster(String datacenter, PlanEditor plan, EntryEditor entry) {
        if (plan.findIndexes(step -> step instanceof FoundCluster cluster
                        && cluster.datacenter().equals(datacenter))
                .anyMatch(index -> index >= plan.current())) {
            return;
        }
        Set<String> names =
                entry.listStoredNodes(datacenter).stream().map(Node::name).collect(Collectors.toSet());
        plan.edit(
                RetireNodes.class,
                step -> step.datacenter().equals(datacenter)
                                && step.software().equals(SharedClusterPlanBuilder.SOFTWARE)
                                && step.nodes().stream().anyMatch(node -> names.contains(node.name()))
                        ? step.withNodes(Stream.concat(
                                        entry.listNodes(datacenter).stream().map(PlannedNode::of),
                                        step.nodes().stream().filter(node -> !names.contains(node.name())))
                                .toList())
                        : step);
        plan.describe(
                "The brokers of " + datacenter + " have changed. If that cluster is deleted, the imported nodes are.");
        entry.acceptNodes(datacenter);
    }
}
