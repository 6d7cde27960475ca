package io.convoy.migration.nodestatus;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Marks the nodes of a new datacenter as unavailable while they are replicas of data that they do not have yet. */
@ApplicationScoped
class UnfilledDatacenters {

    /** The operation of a node that would be fully available if it had its data. */
    static final ObservedNode.Operation AWAITING_DATA =
            new ObservedNode.Operation("awaiting-data", OptionalDouble.empty(), OptionalLong.empty());

    private final RunStore runs;
    private final RunPlanSource plans;

    UnfilledDatacenters(RunStore runs, RunPlanSource plans) {
        this.runs = runs;
        this.plans = plans;
    }

    @Transactional
    List<ObservedNode> markUnfilled(Cluster cluster, List<ObservedNode> nodes) {
        List<String> datacenters = runs.findActiveRun(cluster.name())
                .flatMap(run -> plans.findReadablePlan(run).map(plan -> Position.of(run, plan)))
                .map(UnfilledDatacenters::listUnfilled)
                .orElse(List.of());
        return nodes.stream()
                .map(node -> node.lifecycle() == NodeLifecycle.RUNNING && datacenters.contains(node.datacenter())
                        ? new ObservedNode(
                                node.name(),
                                node.address(),
                                node.datacenter(),
                                node.rack(),
                                NodeLifecycle.REBUILDING,
                                node.fullyAvailable() ? Optional.of(AWAITING_DATA) : node.operation(),
                                false,
                                node.fullyAvailable()
                                        ? "lacks data until the rebuild of its datacenter has ended"
                                        : node.reason())
                        : node)
                .toList();
    }

    static boolean isAwaitingData(NodeStatus node) {
        return node.operation().equals(Optional.of(AWAITING_DATA));
    }

    /** Lists those datacenters of the next rebuild to which an application's keyspace has been replicated since the last one. */
    static List<String> listUnfilled(Position position) {
        List<Replication> replications = new ArrayList<>();
        for (int index = 0; index < position.plan().steps().size(); index++) {
            Step step = position.plan().steps().get(index).apply();
            List<String> rebuilt = step.listRebuiltDatacenters();
            if (!rebuilt.isEmpty() && index >= position.step()) {
                return rebuilt.stream()
                        .filter(datacenter ->
                                replications.stream().anyMatch(replication -> replication.replicasIn(datacenter) > 0))
                        .toList();
            }
            if (!rebuilt.isEmpty()) {
                replications.clear();
            } else if (index <= position.step()) {
                step.traits()
                        .find(StepTrait.Replicates.class)
                        .filter(change -> !change.keyspace().matches("system_(auth|distributed|traces)"))
                        .ifPresent(change -> replications.add(change.replication()));
            }
        }
        return List.of();
    }
}
