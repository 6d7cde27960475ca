package io.convoy.engine.cassandra.connection;

import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.migration.plan.model.Replication;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The state of a fake Cassandra cluster in the middle of a move, with one node in each datacenter. Each keyspace has
 * one table. The ring records the changes that Convoy requests, but does not make them.
 */
public final class FakeRing {

    public static final String OLD = "dc_old";
    public static final String NEW = "dc_new";

    /** One node, with its counters since its start. */
    public static final class Node {
        public final String address;
        public final String datacenter;
        public final Map<String, String> settings = new HashMap<>(Map.of("hinted_handoff_enabled", "true"));
        public final Map<String, String> attributes = new HashMap<>(Map.of("PaxosVariant", "v1"));
        public final List<String> connectedRoles = new ArrayList<>();
        public final List<Node> unknownMembers = new ArrayList<>();
        public String rack = "r1";
        public boolean isUp = true;
        public long startMillis = 1;
        public Optional<Long> storageId = Optional.of(1L);
        public long writes;
        public long reads;
        public long bytesOfShop;
        public long lostHints;
        public long pendingHints;
        public boolean answersJmx = true;

        Node(String address, String datacenter) {
            this.address = address;
            this.datacenter = datacenter;
        }

        public UUID hostId() {
            return UUID.nameUUIDFromBytes(address.getBytes(StandardCharsets.UTF_8));
        }

        String token() {
            return address.replace(".", "");
        }
    }

    public final Node oldNode = new Node("127.0.1.1", OLD);
    public final Node newNode = new Node("127.0.2.1", NEW);
    public final List<Node> nodes = new ArrayList<>(List.of(oldNode, newNode));
    public final Map<String, Replication> keyspaces = new TreeMap<>(Map.of(
            "system", new Replication(Replication.LOCAL, Map.of()),
            "system_auth", TestClusters.perDatacenter(OLD, 1, NEW, 1),
            "shop", TestClusters.perDatacenter(OLD, 3, NEW, 3)));

    /** The statements and operations with which Convoy has tried to change the cluster. */
    public final List<String> changes = new ArrayList<>();

    public String version = "5.0.9";
    public boolean hasCounters;
    public long truncatedMillis;
    public boolean hasView;
    public int tokensPerNode = 1;
    public long mebibytesOfRows = 1024;

    /** Further tables of {@code shop} with their {@code gc_grace_seconds}. They are empty. */
    public final Map<String, Integer> furtherTables = new TreeMap<>();

    /** The tables of {@code shop} whose lightweight transactions the nodes have counted. */
    public final List<String> transactionTables = new ArrayList<>();

    /** The options of each repair and preview repair that was started. */
    public final List<Map<?, ?>> repairs = new ArrayList<>();

    /** The status of every repair and preview repair. By default they never end. */
    public List<String> repairStatus = List.of("IN_PROGRESS");

    /** Changes the cluster before each poll. */
    public Runnable betweenPolls = () -> {};

    public void addNode(String address, String datacenter) {
        nodes.add(new Node(address, datacenter));
    }

    Node getNode(String address) {
        return nodes.stream()
                .filter(node -> node.address.equals(address))
                .findFirst()
                .orElseThrow(() -> new UnreachableException("No node has the address " + address));
    }

    /** Returns the node for which the given one stores its hints. */
    Node getHintTarget(Node node) {
        return node.equals(oldNode) ? newNode : oldNode;
    }
}
