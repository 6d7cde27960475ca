package io.convoy.lab.nodes;

import io.convoy.common.base.ClusterName;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.servers.ServerKind;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.ServerSoftware;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The nodes of one local test cluster, which are started together. */
public final class LabCluster {

    /** The Cassandra version that local test clusters run by default. */
    public static final String DEFAULT_VERSION = "5.0.9";

    /** The release of Cassandra 4.0 that tests use. It needs Java 11. */
    public static final String VERSION_4_0 = "4.0.19";

    /** The release of Cassandra 3.11 that tests use. It needs Java 8. */
    public static final String VERSION_3_11 = "3.11.19";

    /**
     * Settings that stop Cassandra from flushing a dozen tables at each schema change, which is most of a small node's
     * work. A killed node loses the unflushed changes, so flush the schema of a node that must survive a kill.
     */
    public static final Map<String, String> SKIP_SCHEMA_FLUSH_SETTINGS =
            Map.of("-Dcassandra.test.flush_local_schema_changes", "false");

    private static final Duration START_TIMEOUT = Duration.ofMinutes(8);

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

    public LabNode requireNode(String node) {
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
        ServerSoftware software = prepareSoftware();
        nodes.forEach(node -> node.start(software));
        nodes.forEach(this::awaitOrStartAgain);
        awaitClusterFormed(nodes.stream().map(LabNode::description).toList());
    }

    /** On a busy machine, a node can give up before its seed listens, because the lab shortens that wait. */
    private void awaitOrStartAgain(LabNode node) {
        try {
            node.awaitReady(START_TIMEOUT);
        } catch (LabException e) {
            if (node.isRunning()) {
                throw e;
            }
            startNode(node);
        }
    }

    private void awaitClusterFormed(List<NodeDescription> startedNodes) {
        if (!LabWaits.waitUntil(
                START_TIMEOUT, () -> kind().findMembershipProblem(startedNodes).isEmpty())) {
            kind().findMembershipProblem(startedNodes).ifPresent(reason -> {
                throw new LabException(reason);
            });
        }
    }

    /** Starts one node with its existing data and waits until it is ready. */
    public void startNode(LabNode node) {
        node.start(prepareSoftware());
        node.awaitReady(START_TIMEOUT);
    }

    private ServerSoftware prepareSoftware() {
        return new ServerRelease(kind(), nodes.get(0).description().version()).prepareSoftware(home);
    }

    private ServerKind kind() {
        return ServerKind.of(nodes.get(0).description());
    }
}
