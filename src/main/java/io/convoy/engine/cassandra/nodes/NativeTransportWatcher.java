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
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Names the old nodes on which {@code nodetool disablebinary} was run, as is customary after a cutover. Convoy reads their
 * clients, hints and rows over CQL until they leave, and each of those checks would only see a node that does not answer.
 */
@Singleton
public final class NativeTransportWatcher implements RunWatcher {

    private static final NoteKey<Reading> KEY = new NoteKey<>("native-transport", Reading.class);
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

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
    public void read(Position position, StepContext context) {
        List<String> earlier = context.notes().find(KEY).map(Reading::disabled).orElse(List.of());
        List<String> disabled = findDisabled(
                connections.forCluster(context.cluster()),
                Decommissions.listWaiting(position)
                        .map(DecommissionNode::address)
                        .toList());
        context.notes()
                .put(
                        KEY,
                        new Reading(
                                context.now(),
                                disabled,
                                disabled.stream().filter(earlier::contains).toList()));
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        String names = String.join(
                ", ", context.notes().find(KEY).map(Reading::confirmed).orElse(List.of()));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Outcome.NeedsOperator.of(
                        CassandraCode.NATIVE_TRANSPORT_DISABLED,
                        "The native transport of " + names + " is disabled",
                        List.of("Run 'nodetool enablebinary' on " + names
                                + ". Convoy needs CQL on the old nodes until their decommission."),
                        RECHECK_INTERVAL));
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
