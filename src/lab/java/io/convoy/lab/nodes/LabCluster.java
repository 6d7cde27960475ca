package io.convoy.lab.nodes;

import io.convoy.base.ClusterName;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.files.Pause;
import io.convoy.lab.servers.ServerKind;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.ServerSoftware;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The nodes of one lab cluster, which are started together. */
public final class LabCluster {

    /** The Cassandra version that labs run by default. */
    public static final String USUAL_VERSION = "5.0.9";

    /**
     * Settings that stop Cassandra from flushing a dozen tables at each schema change, which is most of a small node's
     * work. Use them only for nodes that are never killed.
     */
    public static final Map<String, String> NEVER_KILLED =
            Map.of("-Dcassandra.test.flush_local_schema_changes", "false");

    private static final Duration START_LIMIT = Duration.ofMinutes(8);

    private final ClusterName name;
    private final LabHome home;
    private final List<LabNode> nodes;

    LabCluster(ClusterName name, LabHome home, List<LabNode> nodes) {
        this.name = name;
        this.home = home;
        this.nodes = List.copyOf(nodes);
    }

    public ClusterName name() {
        return name;
    }

    public List<LabNode> nodes() {
        return nodes;
    }

    public LabNode node(String node) {
        return nodes.stream()
                .filter(candidate -> candidate.name().equals(node))
                .findFirst()
                .orElseThrow(() -> new LabException(name + " has no node " + node));
    }

    public List<String> addresses() {
        return nodes.stream().map(LabNode::address).toList();
    }

    /** Starts all nodes in parallel and waits until each serves clients and sees all the others. */
    public void start() {
        ServerSoftware software = software();
        nodes.forEach(node -> node.start(software));
        nodes.forEach(node -> node.awaitReady(START_LIMIT));
        awaitTogether(nodes.stream().map(LabNode::description).toList());
    }

    private void awaitTogether(List<NodeDescription> started) {
        if (!Pause.until(START_LIMIT, () -> kind().apart(started).isEmpty())) {
            kind().apart(started).ifPresent(reason -> {
                throw new LabException(reason);
            });
        }
    }

    /** Starts one node with its existing data and waits until it is ready. */
    public void start(LabNode node) {
        node.start(software());
        node.awaitReady(START_LIMIT);
    }

    private ServerSoftware software() {
        return new ServerRelease(kind(), nodes.get(0).description().version()).prepare(home);
    }

    private ServerKind kind() {
        return ServerKind.of(nodes.get(0).description());
    }
}
