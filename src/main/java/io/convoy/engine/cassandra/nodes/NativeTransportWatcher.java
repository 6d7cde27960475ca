package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.PlannedStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Names the old nodes on which {@code nodetool disablebinary} was run, as is customary after a cutover. Convoy reads their
 * clients, hints and rows over CQL until they leave, and each of those checks would only see a node that does not answer.
 */
@Singleton
final class NativeTransportWatcher implements RunWatcher {

    private static final NoteKey<Reading> KEY = new NoteKey<>("native-transport", Reading.class);
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    /**
     * The nodes that ran without their native transport.
     *
     * @param confirmed those that did so at the reading before too, unlike a node that is starting
     */
    record Reading(Instant at, List<String> disabled, List<String> confirmed) {}

    private final CassandraConnections connections;

    NativeTransportWatcher(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        List<String> nodes = listNeededNodes(position);
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        Reading reading = context.notes().find(KEY).orElse(new Reading(Instant.EPOCH, List.of(), List.of()));
        if (!context.now().isBefore(reading.at().plus(INTERVAL))) {
            List<String> disabled = findDisabled(connections.forCluster(context.cluster()), nodes);
            reading = new Reading(
                    context.now(),
                    disabled,
                    disabled.stream().filter(reading.disabled()::contains).toList());
            context.notes().put(KEY, reading);
        }
        String names = String.join(", ", reading.confirmed());
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Outcome.NeedsOperator.of(
                        CassandraCode.NATIVE_TRANSPORT_DISABLED,
                        "The native transport of " + names + " is disabled",
                        List.of("Run 'nodetool enablebinary' on " + names
                                + ". Convoy needs CQL on the old nodes until their decommission."),
                        INTERVAL));
    }

    /** Lists, once a client gate has been passed, the nodes of the old datacenters that have not begun to leave. */
    private static List<String> listNeededNodes(Position position) {
        List<PlannedStep> steps = position.plan().steps();
        if (steps.stream().limit(position.step()).allMatch(step -> ClientGate.ofStep(step)
                .isEmpty())) {
            return List.of();
        }
        Set<String> leaving = position.startedSteps(DecommissionNode.class)
                .map(DecommissionNode::datacenter)
                .collect(Collectors.toSet());
        return steps.stream()
                .map(PlannedStep::apply)
                .filter(DecommissionNode.class::isInstance)
                .map(DecommissionNode.class::cast)
                .filter(node -> !leaving.contains(node.datacenter()))
                .map(DecommissionNode::address)
                .toList();
    }

    private List<String> findDisabled(ClusterConnections cluster, List<String> nodes) {
        List<String> members =
                nodes.stream().filter(cluster.listKnownMembers()::contains).toList();
        return NodeResponses.queryAll(
                        members,
                        node -> cluster.storageService(node).isNativeTransportDisabled(),
                        connections.executor())
                .results()
                .entrySet()
                .stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
