package io.convoy.cassandra.link;

import io.convoy.cassandra.model.OwnedRange;
import io.convoy.cassandra.model.RequestTotals;
import io.convoy.cassandra.model.TokenRange;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** A JMX client for the MBeans of one Cassandra node that Convoy uses, mainly the StorageService MBean. */
public final class StorageService {

    private static final ObjectName STORAGE_SERVICE = bean("org.apache.cassandra.db:type=StorageService");
    private static final ObjectName GOSSIPER = bean("org.apache.cassandra.net:type=Gossiper");
    private static final ObjectName RUNTIME = bean("java.lang:type=Runtime");
    private static final String STRING = String.class.getName();

    private final JmxNode node;

    public StorageService(JmxNode node) {
        this.node = node;
    }

    public static ObjectName bean(String name) {
        try {
            return new ObjectName(name);
        } catch (MalformedObjectNameException e) {
            throw new IllegalArgumentException(e);
        }
    }

    public String address() {
        return node.address();
    }

    /**
     * Returns the node's mode: STARTING, NORMAL, JOINING, LEAVING, DECOMMISSIONED, DECOMMISSION_FAILED, MOVING,
     * DRAINING or DRAINED.
     */
    public String operationMode() {
        return text("OperationMode");
    }

    public String schemaVersion() {
        return text("SchemaVersion");
    }

    /** Returns the host id, which identifies the node in the ring independently of its address. */
    public String hostId() {
        return text("LocalHostId");
    }

    public boolean isLoopback() {
        return new InetSocketAddress(address(), 0).getAddress().isLoopbackAddress();
    }

    public List<String> liveNodes() {
        return texts(attribute("LiveNodes"));
    }

    /** Returns the nodes that are joining, leaving or moving, as this node sees them. */
    public Set<String> movements() {
        Set<String> movements = new TreeSet<>();
        for (String attribute : List.of("JoiningNodes", "LeavingNodes", "MovingNodes")) {
            movements.addAll(texts(attribute(attribute)));
        }
        return movements;
    }

    /** Returns the owner's address for each token. The values are all members of the ring, as this node sees it. */
    public Map<String, String> tokenToEndpoint() {
        return textByText(attribute("TokenToEndpointMap"));
    }

    public Map<String, String> endpointToHostId() {
        return textByText(attribute("EndpointToHostId"));
    }

    /** Returns each node's size on disk by address, formatted like {@code 114.43 KiB}. */
    public Map<String, String> loads() {
        return textByText(attribute("LoadMap"));
    }

    public List<String> dataDirectories() {
        return List.of((String[]) attribute("AllDataFileLocations"));
    }

    /**
     * Makes the node reload its seeds from its configuration file, as {@code nodetool reloadseeds} does.
     *
     * @return the addresses of the seeds without the node's own, or empty if the node cannot read its file
     */
    public Optional<List<String>> reloadSeeds() {
        return node.ask(beans ->
                        Optional.ofNullable(beans.invoke(GOSSIPER, "reloadSeeds", new Object[0], new String[0])))
                // Each seed is formatted as "name/10.0.0.1:7000" or "/[::1]:7000".
                .map(seeds -> texts(seeds).stream()
                        .map(seed -> seed.replaceAll("^.*/|:\\d+$|[\\[\\]]", ""))
                        .sorted()
                        .toList());
    }

    /** Returns every range of the keyspace with its replicas, in an order that depends only on the ring. */
    public List<OwnedRange> ranges(String keyspace) {
        Map<?, ?> replicas = (Map<?, ?>) invoke("getRangeToEndpointMap", keyspace);
        return replicas.entrySet().stream()
                .map(entry -> new OwnedRange(range(texts(entry.getKey())), texts(entry.getValue())))
                .sorted(Comparator.comparing(owned -> owned.range().toString()))
                .toList();
    }

    /** Starts streaming the given ranges from one source node. See {@link JmxNode#startOperation} for the result. */
    public Future<Optional<String>> beginRebuild(
            String datacenter, String keyspace, List<TokenRange> ranges, String source) {
        String tokens =
                String.join(",", ranges.stream().map(TokenRange::toString).toList());
        Object[] arguments = {datacenter, keyspace, tokens, source};
        return node.begin(beans -> beans.invoke(STORAGE_SERVICE, "rebuild", arguments, strings(arguments.length)));
    }

    /**
     * Starts verifying the checksums of all SSTables of a keyspace. This neither changes their repair status nor
     * triggers the node's disk failure policy.
     *
     * @return a future with 0 on success, or another number if compactions could not be interrupted; it fails if a file
     *     is corrupt
     */
    public Future<Integer> beginFileCheck(String keyspace) {
        String no = boolean.class.getName();
        String[] types = {no, no, no, no, no, no, STRING, String[].class.getName()};
        Object[] arguments = {false, false, false, false, false, false, keyspace, new String[0]};
        return node.beginAndHear(beans -> (Integer) beans.invoke(STORAGE_SERVICE, "verify", arguments, types));
    }

    public Future<Optional<String>> beginDecommission(boolean force) {
        return node.begin(beans -> beans.invoke(
                STORAGE_SERVICE, "decommission", new Object[] {force}, new String[] {boolean.class.getName()}));
    }

    public Future<Optional<String>> beginRemoveNode(String hostId) {
        return node.begin(beans -> beans.invoke(STORAGE_SERVICE, "removeNode", new Object[] {hostId}, strings(1)));
    }

    public String removalStatus() {
        return text("RemovalStatus");
    }

    /** Starts a repair and returns its command number, or 0 if there is nothing to repair. */
    public int repair(String keyspace, Map<String, String> options) {
        return node.ask(beans -> (Integer) beans.invoke(
                STORAGE_SERVICE, "repairAsync", new Object[] {keyspace, new TreeMap<>(options)}, new String[] {
                    STRING, Map.class.getName()
                }));
    }

    /**
     * Returns IN_PROGRESS, COMPLETED or FAILED, followed by messages. The list is empty if the node does not know the
     * command or has forgotten it.
     */
    public List<String> repairStatus(int command) {
        Object status = node.ask(beans -> beans.invoke(
                STORAGE_SERVICE, "getParentRepairStatus", new Object[] {command}, new String[] {int.class.getName()}));
        return status == null ? List.of() : texts(status);
    }

    /**
     * Returns whether the node is still running a repair command. This also works after the node has forgotten the
     * command's status, which happens after a day.
     */
    public boolean isRepairing(int command) {
        ObjectName workers = bean("org.apache.cassandra.internal:type=Repair#" + command);
        return node.ask(beans -> beans.isRegistered(workers));
    }

    /** Returns the start time of the node's process in epoch milliseconds. */
    public long startedAt() {
        return (Long) node.ask(beans -> beans.getAttribute(RUNTIME, "StartTime"));
    }

    /** Returns the number and total latency of the reads and writes that this node has coordinated since it started. */
    RequestTotals clientRequests() {
        return Stream.of("Read", "Write")
                .map(scope -> new RequestTotals(count(scope, "Latency"), count(scope, "TotalLatency")))
                .reduce(RequestTotals.NONE, RequestTotals::plus);
    }

    /**
     * Returns the number of lightweight transactions on a keyspace in which this node has taken part as a replica since
     * it started.
     */
    public long transactions(String keyspace) {
        ObjectName metric =
                bean("org.apache.cassandra.metrics:type=Keyspace,keyspace=" + keyspace + ",name=CasPrepareLatency");
        return ((Number) node.ask(beans -> beans.getAttribute(metric, "Count"))).longValue();
    }

    private long count(String scope, String name) {
        ObjectName metric = bean("org.apache.cassandra.metrics:type=ClientRequest,scope=" + scope + ",name=" + name);
        return ((Number) node.ask(beans -> beans.getAttribute(metric, "Count"))).longValue();
    }

    /** Returns the size of the keyspace on this node's disks, in bytes. */
    long liveDiskSpace(String keyspace) {
        ObjectName metric =
                bean("org.apache.cassandra.metrics:type=Keyspace,keyspace=" + keyspace + ",name=LiveDiskSpaceUsed");
        return ((Number) node.ask(beans -> beans.getAttribute(metric, "Value"))).longValue();
    }

    private Object invoke(String operation, Object... arguments) {
        return node.ask(beans -> beans.invoke(STORAGE_SERVICE, operation, arguments, strings(arguments.length)));
    }

    private Object attribute(String name) {
        return node.ask(beans -> beans.getAttribute(STORAGE_SERVICE, name));
    }

    private String text(String attribute) {
        return (String) attribute(attribute);
    }

    private static TokenRange range(List<String> tokens) {
        return new TokenRange(tokens.get(0), tokens.get(1));
    }

    private static List<String> texts(Object collection) {
        // The elements are cast rather than converted with String.valueOf, because a malicious node could send nested
        // lists whose text exhausts the heap.
        return ((Collection<?>) collection).stream().map(String.class::cast).toList();
    }

    private static Map<String, String> textByText(Object map) {
        return ((Map<?, ?>) map).entrySet().stream().collect(Collectors.toMap(entry -> (String) entry.getKey(), entry ->
                (String) entry.getValue()));
    }

    private static String[] strings(int count) {
        String[] types = new String[count];
        Arrays.fill(types, STRING);
        return types;
    }
}
