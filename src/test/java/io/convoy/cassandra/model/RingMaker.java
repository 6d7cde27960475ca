package io.convoy.cassandra.model;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.ring.ClusterConfiguration;
import io.convoy.cassandra.ring.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Builds a topology that starts as the healthy ring of {@link TestClusters}. A test then adds the faults that it needs.
 */
public final class RingMaker {

    private String clusterName = "orders";
    private String partitioner = "Murmur3Partitioner";
    private String snitch = "GossipingPropertyFileSnitch";
    private List<RingMember> members = TestClusters.members("dc_old", 1, 3);
    private List<Keyspace> keyspaces = List.of(
            TestClusters.keyspace("system_auth", TestClusters.perDatacenter("dc_old", 3)),
            TestClusters.keyspace("shop", TestClusters.perDatacenter("dc_old", 3)));
    private Map<String, List<String>> schemaVersions = Map.of("v1", List.of("127.0.1.1", "127.0.1.2", "127.0.1.3"));
    private List<String> superusers = List.of("cassandra", "convoy");
    private List<ClientConnection> clients = List.of();
    private Optional<ByteSize> streamLimit = Optional.empty();
    private boolean wholeFiles;
    private ClusterConfiguration configuration = ClusterConfiguration.UNKNOWN;
    private ClientConsistencyUsage habits = TestClusters.NO_HABITS;

    public static RingMaker healthy() {
        return new RingMaker();
    }

    RingMaker named(String name) {
        clusterName = name;
        return this;
    }

    public RingMaker partitionedBy(String name) {
        partitioner = name;
        return this;
    }

    public RingMaker placedBy(String name) {
        snitch = name;
        return this;
    }

    public RingMaker members(List<RingMember> some) {
        members = some;
        return this;
    }

    public RingMaker and(List<RingMember> more) {
        members = new ArrayList<>(members);
        members.addAll(more);
        return this;
    }

    /** Changes the member with the given address. */
    public RingMaker member(String address, UnaryOperator<MemberMaker> change) {
        members = members.stream()
                .map(member -> member.address().equals(address)
                        ? change.apply(new MemberMaker(member)).made()
                        : member)
                .toList();
        return this;
    }

    public RingMaker keyspaces(Keyspace... some) {
        keyspaces = List.of(some);
        return this;
    }

    public RingMaker schema(String version, String... addresses) {
        Map<String, List<String>> more = new LinkedHashMap<>(schemaVersions);
        more.put(version, List.of(addresses));
        schemaVersions = more;
        return this;
    }

    public RingMaker superusers(String... roles) {
        superusers = List.of(roles);
        return this;
    }

    public RingMaker client(String role, boolean superuser) {
        return client(role, "java", superuser);
    }

    public RingMaker client(String role, String driver, boolean superuser) {
        clients = new ArrayList<>(clients);
        clients.add(
                new ClientConnection("127.0.1.1", "10.0.0.1", 4000 + clients.size(), role, driver, "", 17, superuser));
        return this;
    }

    /** Sets the requests per minute, keyed by node and then by metric name. */
    public RingMaker requests(Map<String, Map<String, Long>> byNode) {
        Map<String, RequestCounts> counts = new LinkedHashMap<>();
        byNode.forEach((node, byName) -> counts.put(node, new RequestCounts(byName)));
        habits = new ClientConsistencyUsage(Duration.ofMinutes(1), counts, counts);
        return this;
    }

    /** Sets the bytes per second that each node may stream to other datacenters. */
    public RingMaker sendingAtMost(String bytes) {
        streamLimit = Optional.of(ByteSize.parse(bytes));
        return this;
    }

    /** Makes the nodes stream entire SSTables without reading their content, which is Cassandra's default. */
    public RingMaker copyingWholeFiles() {
        wholeFiles = true;
        return this;
    }

    /** Makes the clients' consistency levels unknown, as they are when the request metrics have been read only once. */
    public RingMaker countedOnce() {
        habits = ClientConsistencyUsage.UNKNOWN;
        return this;
    }

    public RingMaker configured(ClusterConfiguration seen) {
        configuration = seen;
        return this;
    }

    public Topology made() {
        return new Topology(
                clusterName,
                partitioner,
                snitch,
                members,
                keyspaces,
                schemaVersions,
                superusers,
                clients,
                habits,
                Map.of(),
                streamLimit,
                wholeFiles,
                configuration);
    }

    /** Builds a copy of one ring member with some values changed. */
    public static final class MemberMaker {

        private final RingMember member;
        private String version;
        private boolean up;
        private String mode;
        private ByteSize load;
        private Optional<ByteSize> diskFree;
        private List<String> activities;
        private List<String> rebuildMemory;

        MemberMaker(RingMember member) {
            this.member = member;
            version = member.version();
            up = member.isUp();
            mode = member.mode();
            load = member.load();
            diskFree = member.diskFree();
            activities = member.activities();
            rebuildMemory = member.streamedKeyspaces();
        }

        public MemberMaker version(String text) {
            version = text;
            return this;
        }

        public MemberMaker down() {
            up = false;
            return this;
        }

        public MemberMaker mode(String word) {
            mode = word;
            return this;
        }

        public MemberMaker load(String size) {
            load = ByteSize.parse(size);
            return this;
        }

        public MemberMaker diskFree(String size) {
            diskFree = Optional.of(ByteSize.parse(size));
            return this;
        }

        public MemberMaker busyWith(String... words) {
            activities = List.of(words);
            return this;
        }

        public MemberMaker remembers(String... keyspaces) {
            rebuildMemory = List.of(keyspaces);
            return this;
        }

        RingMember made() {
            return new RingMember(
                    member.address(),
                    member.hostId(),
                    member.datacenter(),
                    member.rack(),
                    version,
                    up,
                    mode,
                    member.tokens(),
                    load,
                    diskFree,
                    activities,
                    rebuildMemory);
        }
    }
}
