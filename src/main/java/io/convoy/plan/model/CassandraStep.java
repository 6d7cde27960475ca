package io.convoy.plan.model;

import io.convoy.base.SecretReference;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Steps that move an Apache Cassandra cluster. */
public sealed interface CassandraStep extends Step {

    /** Nothing about the live cluster stands in the way of bringing {@code target} in beside {@code source}. */
    record Preflight(String source, String target) implements CassandraStep {}

    /** A superuser of Convoy's own exists, so that nobody depends on the role {@code cassandra}, which reads at QUORUM. */
    record EnsureSuperuser(String role, SecretReference password) implements CassandraStep {}

    /** The role does not exist. */
    record DropSuperuser(String role) implements CassandraStep {}

    /** The keyspace is replicated exactly so, and every node agrees on the schema. */
    record SetReplication(String keyspace, Replication replication) implements CassandraStep {}

    /** The replicas of this keyspace agree with each other (a full repair has ended well on every node of the datacenters). */
    record RepairKeyspace(String keyspace, List<String> datacenters) implements CassandraStep {
        public RepairKeyspace {
            datacenters = List.copyOf(datacenters);
        }
    }

    /** Every node of the datacenter is up, normal, in its rack, and shares one schema version with all others. */
    record JoinDatacenter(String datacenter, Map<String, Integer> nodesPerRack) implements CassandraStep {
        public JoinDatacenter {
            nodesPerRack = Collections.unmodifiableMap(new TreeMap<>(nodesPerRack));
        }
    }

    /**
     * No node of the datacenter differs from the source in a setting that loses data, opens access or breaks clients.
     *
     * @param planned values that the plan has decided, instead of the source's
     * @param chosen the inventory's {@code target.settings}, on top of both
     * @param beforeRoles whether system_auth is still to be copied; a node that asks for a login is then left to a later step
     */
    record VerifySettings(
            String datacenter,
            String source,
            Map<String, String> planned,
            Map<String, String> chosen,
            boolean beforeRoles)
            implements CassandraStep {
        public VerifySettings {
            planned = Collections.unmodifiableMap(new TreeMap<>(planned));
            chosen = Collections.unmodifiableMap(new TreeMap<>(chosen));
        }
    }

    /** With so many replicas, no node of the datacenter owns much more than its racks make necessary; or a person accepts it. */
    record CheckOwnership(String datacenter, int replicas) implements CassandraStep {
        @Override
        public boolean takesAnswer() {
            return true;
        }
    }

    /** Every role that is limited to certain datacenters and may use {@code source} may also use {@code datacenter}. */
    record ExtendRoles(String source, String datacenter) implements CassandraStep {}

    /** No role that may use {@code source} is given access to {@code datacenter} by name. */
    record RestrictRoles(String source, String datacenter) implements CassandraStep {}

    /** Every node of the ring has a seed that is still a member; or a person accepts that some have none. */
    record CheckSeeds() implements CassandraStep {
        @Override
        public boolean takesAnswer() {
            return true;
        }
    }

    /** No node of the datacenter is in the ring; none of them has left data behind that a quorum needs. */
    record LeaveDatacenter(String datacenter) implements CassandraStep {}

    /**
     * No data file of these keyspaces is damaged on any node of the datacenter. Cassandra copies whole files as they are, damage
     * included.
     */
    record CheckFiles(String datacenter, List<String> keyspaces) implements CassandraStep {
        public CheckFiles {
            keyspaces = List.copyOf(keyspaces);
        }
    }

    /** No table can be dropped or truncated anywhere in the cluster, and nobody holds a permit to do so. */
    record FreezeSchema(List<String> datacenters) implements CassandraStep {
        public FreezeSchema {
            datacenters = List.copyOf(datacenters);
        }
    }

    /** The freeze of this run is over, and every node has its own settings again. */
    record ReleaseSchema() implements CassandraStep {}

    /**
     * Every node of the datacenter holds every range that it owns, each read from such source replicas that whatever a quorum
     * of the source had before, a quorum read in the target finds.
     *
     * @param concurrency how many nodes rebuild at the same time
     * @param bytesPerSecond that each node of the source sends at most meanwhile; as much as it is set to where this is empty
     */
    record RebuildDatacenter(
            String datacenter, String source, List<String> keyspaces, int concurrency, Optional<Long> bytesPerSecond)
            implements CassandraStep {
        public RebuildDatacenter {
            keyspaces = List.copyOf(keyspaces);
        }

        /** As fast as the source's nodes are set to. */
        public RebuildDatacenter(String datacenter, String source, List<String> keyspaces, int concurrency) {
            this(datacenter, source, keyspaces, concurrency, Optional.empty());
        }
    }

    /**
     * The replicas of the keyspace's materialized views agree with each other. A view and its table lie on different nodes, and are
     * copied one after the other: a row that changes in between may leave its old entry in the view's copy.
     */
    record RepairViews(String keyspace, List<String> datacenters) implements CassandraStep {
        public RepairViews {
            datacenters = List.copyOf(datacenters);
        }
    }

    /**
     * Both datacenters hold the same data: compared range by range, without streaming any. A person may accept that rows which
     * never rest are not compared.
     *
     * @param percent how much of a keyspace is compared, where that is not all
     * @param again whether only those ranges are compared of which a replica may have missed a write since the last comparison
     * @param standstill whether clients are down meanwhile; counters and views, which no transaction reads, are then left to a later
     *     comparison
     */
    record VerifyDatacenter(
            String datacenter,
            String source,
            List<String> keyspaces,
            Optional<Map<String, Integer>> percent,
            Optional<Boolean> again,
            Optional<Boolean> standstill)
            implements CassandraStep {
        public VerifyDatacenter {
            keyspaces = List.copyOf(keyspaces);
            percent = percent.map(TreeMap::new).map(Collections::unmodifiableMap);
        }

        /** A comparison while clients work. */
        public VerifyDatacenter(
                String datacenter,
                String source,
                List<String> keyspaces,
                Optional<Map<String, Integer>> percent,
                Optional<Boolean> again) {
            this(datacenter, source, keyspaces, percent, again, Optional.empty());
        }

        /** Everything is compared. */
        public VerifyDatacenter(String datacenter, String source, List<String> keyspaces) {
            this(datacenter, source, keyspaces, Optional.empty(), Optional.empty());
        }

        @Override
        public boolean takesAnswer() {
            return true;
        }
    }

    /**
     * No client sends requests to the datacenter, whose next keyspaces have no data yet.
     *
     * @param followsLoginRepair whether its nodes have refused all logins until now, so that drivers have yet to try them again
     * @param followsComparison whether Convoy may have read rows through its nodes
     */
    record CheckEmptyDatacenter(String datacenter, boolean followsLoginRepair, boolean followsComparison)
            implements CassandraStep {}

    /**
     * For the time {@code apart}, no client was seen connected to the datacenter's nodes and none of their request counters moved.
     *
     * @param allowsIdlePools whether a driver that connects to all nodes may stay connected if it sends no request
     */
    record ProveNoClients(String datacenter, Duration apart, Optional<Boolean> allowsIdlePools)
            implements CassandraStep {

        /** No connection is allowed. */
        public ProveNoClients(String datacenter, Duration apart) {
            this(datacenter, apart, Optional.empty());
        }
    }

    /**
     * No client works at a consistency level that counts the replicas of several datacenters.
     *
     * @param datacenter the clients' own
     * @param allAtOnce whether all clients move together; where not, none may use lightweight transactions
     */
    record CheckConsistency(String datacenter, boolean allAtOnce) implements CassandraStep {}

    /**
     * No lightweight transaction of these keyspaces is left half done: other datacenters would not know of it. Clients must have
     * stopped.
     */
    record FinishTransactions(List<String> datacenters, List<String> keyspaces) implements CassandraStep {
        public FinishTransactions {
            datacenters = List.copyOf(datacenters);
            keyspaces = List.copyOf(keyspaces);
        }
    }

    /** Reaper, a tool that repairs the cluster by a schedule, rests, and none of its repairs is under way. */
    record PauseRepairs() implements CassandraStep {}

    /** Reaper works again as before, and finds the cluster by the nodes of this datacenter. */
    record ResumeRepairs(String datacenter) implements CassandraStep {}

    /** No node of the datacenter keeps a write that a node of another one has missed. */
    record DeliverHints(String datacenter) implements CassandraStep {}

    /**
     * The node has left the ring: decommissioned where it is up, removed where it is down.
     *
     * @param force leave even where that brings a keyspace below its replication factor
     */
    record DecommissionNode(String address, String datacenter, boolean force) implements CassandraStep {
        @Override
        public boolean interruptible() {
            return false;
        }
    }

    /** No node of the datacenter remembers ranges of an earlier rebuild, which a later one would skip. */
    record ForgetRebuild(String datacenter) implements CassandraStep {}
}
