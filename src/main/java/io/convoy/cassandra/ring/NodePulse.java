package io.convoy.cassandra.ring;

import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.link.StreamPlan;
import io.convoy.cassandra.link.UnreachableException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.management.ObjectName;

/**
 * The status that one node reports about itself at one moment.
 *
 * @param mode Cassandra's OperationMode; empty if JMX does not answer
 * @param streams the running streams, both incoming and outgoing
 * @param streamsFailure the reason why the streams could not be read
 * @param nodesInTransition the addresses of the nodes that this node sees joining, leaving or moving
 * @param jmxFailure the reason why JMX does not answer; empty if it does
 */
public record NodePulse(
        String mode,
        String schemaVersion,
        List<StreamPlan> streams,
        Optional<String> streamsFailure,
        Set<String> movements,
        String silence) {

    private static final ObjectName STREAM_MANAGER = StorageService.bean("org.apache.cassandra.net:type=StreamManager");

    public NodePulse {
        streams = List.copyOf(streams);
        movements = Set.copyOf(movements);
    }

    public static NodePulse silent(String why) {
        return new NodePulse("", "", List.of(), Optional.empty(), Set.of(), why);
    }

    public static NodePulse of(String address, ClusterConnections link) {
        StorageService jmx = link.jmx(address);
        String mode = jmx.operationMode();
        List<StreamPlan> streams = List.of();
        Optional<String> failure = Optional.empty();
        try {
            streams = new NodeViews(link.cql(address))
                    .streams().stream().filter(StreamPlan::isRunning).toList();
        } catch (UnreachableException e) {
            // This includes a new node that refuses logins because its datacenter has no replica of system_auth yet.
            failure = Optional.of(String.valueOf(e.getMessage()));
        } catch (NodeRefusedException e) {
            // Cassandra versions before 4.1 do not have the streaming view.
            failure = isIdleByJmx(address, link) ? Optional.empty() : Optional.of(e.objection());
        }
        return new NodePulse(mode, jmx.schemaVersion(), streams, failure, jmx.movements(), "");
    }

    public boolean isSilent() {
        return mode.isEmpty();
    }

    /**
     * Returns whether the JMX connection was refused, which means that the machine is up but no process is listening.
     */
    public boolean isRefused() {
        return isSilent() && silence.contains("refused");
    }

    private static boolean isIdleByJmx(String address, ClusterConnections link) {
        try {
            return link.jmxNode(address)
                    .ask(beans -> beans.getAttribute(STREAM_MANAGER, "CurrentStreams") instanceof Set<?> streams
                            && streams.isEmpty());
        } catch (UnreachableException | NodeRefusedException e) {
            return false;
        }
    }
}
