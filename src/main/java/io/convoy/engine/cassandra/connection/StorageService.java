package io.convoy.engine.cassandra.connection;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.model.NodeLoad;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.RequestTotals;
import io.convoy.engine.cassandra.model.TokenRange;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** A JMX client for the MBeans of one Cassandra node that Convoy uses, mainly the StorageService MBean. */
public final class StorageService {

    /** Each poll asks every node for the same metrics, and their names are slow to parse. */
    private static final Cache<String, ObjectName> OBJECT_NAMES =
            Caffeine.newBuilder().executor(Runnable::run).maximumSize(2_000).build();

    static final ObjectName STORAGE_SERVICE = toObjectName("org.apache.cassandra.db:type=StorageService");
    private static final ObjectName GOSSIPER = toObjectName("org.apache.cassandra.net:type=Gossiper");
    private static final ObjectName SNITCH = toObjectName("org.apache.cassandra.db:type=EndpointSnitchInfo");
    private static final ObjectName RUNTIME = toObjectName("java.lang:type=Runtime");
    private static final ObjectName PENDING_COMPACTIONS =
            toObjectName("org.apache.cassandra.metrics:type=Compaction,name=PendingTasks");
    private static final RequestMetricNames READS = RequestMetricNames.of("Read");
    private static final RequestMetricNames WRITES = RequestMetricNames.of("Write");
    private static final Duration LONGEST_START = Duration.ofMinutes(30);
    private static final String STRING_TYPE = String.class.getName();

    private record RequestMetricNames(ObjectName latency, ObjectName totalLatency) {

        static RequestMetricNames of(String scope) {
            String prefix = "org.apache.cassandra.metrics:type=ClientRequest,scope=" + scope + ",name=";
            return new RequestMetricNames(toObjectName(prefix + "Latency"), toObjectName(prefix + "TotalLatency"));
        }
    }

    private final JmxNode node;

    public StorageService(JmxNode node) {
        this.node = node;
    }

    public static ObjectName toObjectName(String name) {
        return OBJECT_NAMES.get(name, StorageService::parseObjectName);
    }

    private static ObjectName parseObjectName(String name) {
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
        return readStringAttribute("OperationMode");
    }

    /** Returns whether the node is a normal member that accepts no CQL connections. */
    public boolean isNativeTransportDisabled() {
        return Boolean.FALSE.equals(readAttribute("NativeTransportRunning"))
                && readNodeState().mode().equals("NORMAL");
    }

    public String schemaVersion() {
        return readStringAttribute("SchemaVersion");
    }

    /** Returns the host id, which identifies the node in the ring independently of its address. */
    public String hostId() {
        return readStringAttribute("LocalHostId");
    }

    public String clusterName() {
        return readStringAttribute("ClusterName");
    }

    /** Returns the node's own datacenter, which its snitch knows before it has joined and after it has left. */
    public String datacenter() {
        return (String) node.call(beans -> beans.getAttribute(SNITCH, "Datacenter"));
    }

    public boolean isLoopback() {
        return new InetSocketAddress(address(), 0).getAddress().isLoopbackAddress();
    }

    public List<String> liveNodes() {
        return toStringList(readAttribute("LiveNodes"));
    }

    /** Returns the nodes that are joining, leaving or moving, as this node sees them. */
    public Set<String> listNodesInTransition() {
        return readNodeState().nodesInTransition();
    }

    /**
     * What a node says about itself and its peers.
     *
     * @param mode like {@link #operationMode()}, but STARTING until the node has heard of its peers
     * @param nodesInTransition the nodes that are joining, leaving or moving
     */
    public record NodeState(String mode, String schemaVersion, Set<String> liveNodes, Set<String> nodesInTransition) {

        /** Returns whether a node in this mode follows gossip, so that its view of the ring and the schema counts. */
        public static boolean hasCurrentView(String mode) {
            return Set.of("NORMAL", "LEAVING", "MOVING", "DECOMMISSION_FAILED").contains(mode);
        }
    }

    /** Reads the node's state with one request. */
    public NodeState readNodeState() {
        List<String> names = List.of(
                "OperationMode",
                "NativeTransportRunning",
                "SchemaVersion",
                "LiveNodes",
                "JoiningNodes",
                "LeavingNodes",
                "MovingNodes");
        Map<String, Object> values = new HashMap<>();
        node.call(beans -> beans.getAttributes(STORAGE_SERVICE, names.toArray(String[]::new)))
                .asList()
                .forEach(attribute -> values.put(attribute.getName(), attribute.getValue()));
        // JMX silently omits an attribute that it cannot read. Reading that one alone reports the reason.
        Function<String, Object> valueOf = name -> values.computeIfAbsent(name, this::readAttribute);
        String mode = (String) valueOf.apply("OperationMode");
        return new NodeState(
                mode.equals("NORMAL")
                                && Boolean.FALSE.equals(valueOf.apply("NativeTransportRunning"))
                                && isAwaitingGossip()
                        ? "STARTING"
                        : mode,
                (String) valueOf.apply("SchemaVersion"),
                Set.copyOf(toStringList(valueOf.apply("LiveNodes"))),
                Stream.of("JoiningNodes", "LeavingNodes", "MovingNodes")
                        .flatMap(name -> toStringList(valueOf.apply(name)).stream())
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** A restarted node is NORMAL while it still takes its peers for down. It opens its CQL port when gossip has settled. */
    private boolean isAwaitingGossip() {
        return !toStringList(readAttribute("UnreachableNodes")).isEmpty()
                && readLong(RUNTIME, "Uptime") < LONGEST_START.toMillis();
    }

    /** Returns the owner's address for each token. The values are all members of the ring, as this node sees it. */
    public Map<String, String> tokenToEndpoint() {
        return toStringMap(readAttribute("TokenToEndpointMap"));
    }

    public Map<String, String> endpointToHostId() {
        return toStringMap(readAttribute("EndpointToHostId"));
    }

    /** Returns each node's size on disk by address, formatted like {@code 114.43 KiB}. */
    public Map<String, String> loadByAddress() {
        return toStringMap(readAttribute("LoadMap"));
    }

    public List<String> dataDirectories() {
        return List.of((String[]) readAttribute("AllDataFileLocations"));
    }

    /**
     * Makes the node reload its seeds from its configuration file, as {@code nodetool reloadseeds} does.
     *
     * @return the addresses of the seeds without the node's own, or empty if the node cannot read its file
     */
    @NeedsNoProof("It only reloads the seeds.")
    public Optional<List<String>> reloadSeeds() {
        return node.call(beans ->
                        Optional.ofNullable(beans.invoke(GOSSIPER, "reloadSeeds", new Object[0], new String[0])))
                // Each seed is formatted as "name/10.0.0.1:7000" or "/[::1]:7000".
                .map(seeds -> toStringList(seeds).stream()
                        .map(seed -> seed.replaceAll("^.*/|:\\d+$|[\\[\\]]", ""))
                        .sorted()
                        .toList());
    }

    /** Returns every range of the keyspace with its replicas, in an order that depends only on the ring. */
    public List<OwnedRange> readRanges(String keyspace) {
        return readRanges(keyspace, List.of());
    }

    /** Returns the known list itself if the node still reports it, which is much cheaper than building it again. */
    @NeedsNoProof("It only reads.")
    List<OwnedRange> readRanges(String keyspace, List<OwnedRange> known) {
        Map<?, ?> replicas = (Map<?, ?>) invokeOperation("getRangeToEndpointMap", keyspace);
        if (replicas.size() == known.size()
                && known.stream().allMatch(owned -> owned.replicas()
                        .equals(replicas.get(
                                List.of(owned.range().left(), owned.range().right()))))) {
            return known;
        }
        // A large ring names each address thousands of times, so the ranges share one copy of it.
        Map<String, String> addresses = new HashMap<>();
        List<OwnedRange> ranges = new ArrayList<>();
        replicas.forEach((tokens, nodes) -> {
            List<String> shared = new ArrayList<>();
            ((Collection<?>) nodes)
                    .forEach(node -> shared.add(addresses.computeIfAbsent((String) node, Function.identity())));
            ranges.add(new OwnedRange(toTokenRange(toStringList(tokens)), shared));
        });
        ranges.sort(Comparator.comparing(owned -> owned.range().left()));
        return List.copyOf(ranges);
    }

    /** Starts streaming the given ranges from one source node. See {@link JmxNode#startOperation} for the result. */
    @NeedsNoProof("It only copies writes to replicas that lack them.")
    public Future<Optional<String>> startRebuild(
            String datacenter, String keyspace, List<TokenRange> ranges, String source) {
        String tokens =
                String.join(",", ranges.stream().map(TokenRange::toString).toList());
        Object[] arguments = {datacenter, keyspace, tokens, source};
        return node.startOperation(
                beans -> beans.invoke(STORAGE_SERVICE, "rebuild", arguments, stringSignature(arguments.length)));
    }

    /** Starts to flush tables, or all if none is named, and then to delete their data outside the ranges that the node replicates. */
    public Future<Optional<String>> startCleanup(
            String keyspace, List<String> tables, String datacenter, DeletionProof proof) {
        proof.require(new Deletable.Replicas(keyspace, datacenter));
        Object[] arguments = {keyspace, tables.toArray(String[]::new)};
        String[] signature = {STRING_TYPE, String[].class.getName()};
        return node.startOperation(beans -> {
            beans.invoke(STORAGE_SERVICE, "forceKeyspaceFlush", arguments, signature);
            return beans.invoke(STORAGE_SERVICE, "forceKeyspaceCleanup", arguments, signature);
        });
    }

    /** Starts to flush all keyspaces and to take their snapshot. The future gives the tag once the snapshot is complete. */
    @NeedsNoProof("It only adds links to the data files.")
    public Future<String> startSnapshot(String tag) {
        Object[] arguments = {tag, new TreeMap<String, String>(), new String[0]};
        String[] signature = {STRING_TYPE, Map.class.getName(), String[].class.getName()};
        return node.startOperationForResult(beans -> {
            beans.invoke(STORAGE_SERVICE, "takeSnapshot", arguments, signature);
            return tag;
        });
    }

    /** Starts the operation {@code verify} with all its flags off. Their number depends on the Cassandra version. */
    @NeedsNoProof("With all flags off, it only reads the files.")
    Future<Integer> startVerify(int flagCount, String keyspace) {
        List<Object> arguments = new ArrayList<>(Collections.nCopies(flagCount, false));
        arguments.add(keyspace);
        arguments.add(new String[0]);
        List<String> signature = new ArrayList<>(Collections.nCopies(flagCount, boolean.class.getName()));
        signature.addAll(List.of(STRING_TYPE, String[].class.getName()));
        return node.startOperationForResult(beans -> (Integer)
                beans.invoke(STORAGE_SERVICE, "verify", arguments.toArray(), signature.toArray(String[]::new)));
    }

    /** Starts the node's decommission. Cassandra 3.11 takes no {@code force} argument. */
    Future<Optional<String>> startDecommission(Optional<Boolean> force, String datacenter, DeletionProof proof) {
        proof.require(new Deletable.RingMember(address(), datacenter));
        String[] signature = force.stream().map(flag -> boolean.class.getName()).toArray(String[]::new);
        return node.startOperation(beans ->
                beans.invoke(STORAGE_SERVICE, "decommission", force.stream().toArray(), signature));
    }

    String readReleaseVersion() {
        return readStringAttribute("ReleaseVersion");
    }

    /** Returns the datacenter of any node, as this node's snitch knows it. */
    @NeedsNoProof("It only reads.")
    String readDatacenterOf(String address) {
        return (String)
                node.call(beans -> beans.invoke(SNITCH, "getDatacenter", new Object[] {address}, stringSignature(1)));
    }

    public Future<Optional<String>> startRemoveNode(Deletable.RingMember member, String hostId, DeletionProof proof) {
        proof.require(member);
        return node.startOperation(
                beans -> beans.invoke(STORAGE_SERVICE, "removeNode", new Object[] {hostId}, stringSignature(1)));
    }

    public String removalStatus() {
        return readStringAttribute("RemovalStatus");
    }

    /** Starts a repair and returns its command number, or 0 if there is nothing to repair. */
    @NeedsNoProof("It only copies writes to replicas that lack them.")
    int startRepair(String keyspace, Map<String, String> options) {
        return node.call(beans -> (Integer) beans.invoke(
                STORAGE_SERVICE, "repairAsync", new Object[] {keyspace, new TreeMap<>(options)}, new String[] {
                    STRING_TYPE, Map.class.getName()
                }));
    }

    /**
     * Returns IN_PROGRESS, COMPLETED or FAILED, followed by messages. The list is empty if the node does not know the
     * command or has forgotten it.
     */
    @NeedsNoProof("It only reads.")
    List<String> readRepairStatus(int command) {
        Object status = node.call(beans -> beans.invoke(
                STORAGE_SERVICE, "getParentRepairStatus", new Object[] {command}, new String[] {int.class.getName()}));
        return status == null ? List.of() : toStringList(status);
    }

    /**
     * Returns whether the node is still running a repair command. This also works after the node has forgotten the
     * command's status, which happens after a day.
     */
    public boolean isRepairing(int command) {
        ObjectName repairThreadPool = toObjectName("org.apache.cassandra.internal:type=Repair#" + command);
        return node.call(beans -> beans.isRegistered(repairThreadPool));
    }

    /** Returns the bytes that compactions may read in a second, or empty if there is no limit. */
    public Optional<ByteSize> readCompactionLimit() {
        return Optional.of(readLong(STORAGE_SERVICE, "CompactionThroughputMbPerSec"))
                .filter(mebibytes -> mebibytes > 0)
                .map(mebibytes -> new ByteSize(mebibytes << 20));
    }

    public RepairSessions repairSessions() {
        return new RepairSessions(node);
    }

    /** Returns the start time of the node's process in epoch milliseconds. */
    public long readStartMillis() {
        return (Long) node.call(beans -> beans.getAttribute(RUNTIME, "StartTime"));
    }

    NodeLoad readLoad() {

        double p99Micros =
                ((Number) node.call(beans -> beans.getAttribute(READS.latency(), "99thPercentile"))).doubleValue();
        return new NodeLoad(
                readRequestTotals(READS),
                readRequestTotals(WRITES),
                Double.isFinite(p99Micros) ? p99Micros / 1000 : 0,
                readLong(PENDING_COMPACTIONS, "Value"));
    }

    private RequestTotals readRequestTotals(RequestMetricNames names) {
        return new RequestTotals(readLong(names.latency(), "Count"), readLong(names.totalLatency(), "Count"));
    }

    private long readLong(ObjectName metric, String attribute) {
        return ((Number) node.call(beans -> beans.getAttribute(metric, attribute))).longValue();
    }

    /** Returns the size of the keyspace on this node's disks, in bytes. */
    public long readLiveDiskSpace(String keyspace) {
        ObjectName metric = toObjectName(
                "org.apache.cassandra.metrics:type=Keyspace,keyspace=" + keyspace + ",name=LiveDiskSpaceUsed");
        return readLong(metric, "Value");
    }

    private Object invokeOperation(String operation, Object... arguments) {
        return node.call(
                beans -> beans.invoke(STORAGE_SERVICE, operation, arguments, stringSignature(arguments.length)));
    }

    private Object readAttribute(String name) {
        return node.call(beans -> beans.getAttribute(STORAGE_SERVICE, name));
    }

    private String readStringAttribute(String attribute) {
        return (String) readAttribute(attribute);
    }

    private static TokenRange toTokenRange(List<String> tokens) {
        return new TokenRange(tokens.get(0), tokens.get(1));
    }

    private static List<String> toStringList(Object collection) {
        // The elements are cast rather than converted with String.valueOf, because a malicious node could send nested
        // lists whose text exhausts the heap.
        return ((Collection<?>) collection).stream().map(String.class::cast).toList();
    }

    private static Map<String, String> toStringMap(Object map) {
        return ((Map<?, ?>) map).entrySet().stream().collect(Collectors.toMap(entry -> (String) entry.getKey(), entry ->
                (String) entry.getValue()));
    }

    private static String[] stringSignature(int count) {
        String[] signature = new String[count];
        Arrays.fill(signature, STRING_TYPE);
        return signature;
    }
}
