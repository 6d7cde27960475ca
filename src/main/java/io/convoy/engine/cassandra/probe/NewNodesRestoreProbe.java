package io.convoy.engine.cassandra.probe;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.guard.RestoreProbe;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Detects new nodes that a restored rollback would leave in the ring. The drift check takes them for nodes that it has just stopped. */
@Singleton
final class NewNodesRestoreProbe implements RestoreProbe {
    private final CassandraConnections connections;

    NewNodesRestoreProbe(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public List<Difference> findLaterProgress(Position position, StepContext context) {
        Set<String> datacenters = position.laterSteps(CassandraStep.JoinDatacenter.class)
                .map(CassandraStep.JoinDatacenter::datacenter)
                .collect(Collectors.toCollection(TreeSet::new));
        position.startedSteps(Step.class)
                .flatMap(step -> step.traits().stream(StepTrait.AddsNodes.class))
                .forEach(added -> datacenters.remove(added.datacenter()));
        if (position.direction() == RunState.Direction.FORWARD || datacenters.isEmpty()) {
            return List.of();
        }
        Ring ring = Ring.read(connections.forCluster(context.cluster()).connectToAnyNode());
        return datacenters.stream()
                .filter(datacenter -> !ring.peersIn(datacenter).isEmpty())
                .map(datacenter -> new Difference("datacenter " + datacenter, "in the ring", "no such datacenter"))
                .toList();
    }
}
