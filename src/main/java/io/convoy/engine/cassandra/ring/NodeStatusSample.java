package io.convoy.engine.cassandra.ring;

import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.connection.StreamPlan;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.inventory.model.NodeDirectory;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The status that one node reports about itself at one moment.
 *
 * @param mode Cassandra's OperationMode; empty if JMX does not answer
 * @param streams the running streams, both incoming and outgoing, without those of preview repairs
 * @param streamsFailure the reason why the streams could not be read
 * @param nodesInTransition the addresses of the nodes that this node sees joining, leaving or moving
 * @param liveNodes the addresses of the nodes that this node sees up
 * @param jmxFailure the reason why JMX does not answer; empty if it does
 * @param isConnectionRefused whether the machine is up, but no process listens on the JMX port
 */
public record NodeStatusSample(
        String mode,
        String schemaVersion,
        List<StreamPlan> streams,
        Optional<String> streamsFailure,
        Set<String> nodesInTransition,
        Set<String> liveNodes,
        String jmxFailure,
        boolean isConnectionRefused) {

    public NodeStatusSample {
        streams = List.copyOf(streams);
        nodesInTransition = Set.copyOf(nodesInTransition);
        liveNodes = Set.copyOf(liveNodes);
    }

    public static NodeStatusSample unreachable(String reason, boolean isConnectionRefused) {
        return new NodeStatusSample(
                "", "", List.of(), Optional.empty(), Set.of(), Set.of(), reason, isConnectionRefused);
    }

    public static NodeStatusSample read(String address, ClusterConnections clusterConnections) {
        StorageService.NodeState state =
                clusterConnections.storageService(address).readNodeState();
        List<StreamPlan> streams = List.of();
        Optional<String> failure = Optional.empty();
        try {
            streams = clusterConnections.capabilities(address).readRunningStreams().stream()
                    .filter(stream -> !stream.mayBePreview())
                    .toList();
        } catch (UnreachableException e) {
            boolean mayLackRoles = e.isLoginRefused()
                    && clusterConnections
                            .directory()
                            .findNode(address)
                            .filter(NodeDirectory.Entry::isNew)
                            .isPresent();
            failure = Optional.of(
                    mayLackRoles
                            ? "it refuses Convoy's login, as every new node does until the run has copied system_auth to it"
                            : String.valueOf(e.getMessage()));
        } catch (NodeRefusedException e) {
            failure = Optional.of(e.nodeMessage());
        }
        return new NodeStatusSample(
                state.mode(),
                state.schemaVersion(),
                streams,
                failure,
                state.nodesInTransition(),
                state.liveNodes(),
                "",
                false);
    }

    public boolean isUnreachable() {
        return mode.isEmpty();
    }
}
