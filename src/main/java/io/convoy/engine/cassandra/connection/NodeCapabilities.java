package io.convoy.engine.cassandra.connection;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.model.TokenRange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;

/**
 * Everything that Convoy reads from or asks of one node in a way that depends on its Cassandra version. Callers get it
 * from {@link ClusterConnections#capabilities} and never compare versions. Where an old version can answer only in
 * part, the method names the {@link NodeFeature} to ask for.
 *
 * <p>All methods may throw {@link UnreachableException} or {@link NodeRefusedException}.
 */
public interface NodeCapabilities {
    boolean has(NodeFeature feature);

    /** Returns the node's running streams and, with {@link NodeFeature#STREAM_HISTORY}, those that ended recently. */
    List<StreamPlan> readStreams();

    /** Returns the running streams without reading the history, which the pulls of a pass fill with megabytes. */
    List<StreamPlan> readRunningStreams();

    /** Returns the ranges that the node has recorded as received, by keyspace. A rebuild skips these ranges. */
    Map<String, Set<TokenRange>> readAvailableRanges();

    Set<TokenRange> readAvailableRanges(String keyspace);

    /** Deletes this node's record of a keyspace's received ranges. */
    void deleteAvailableRanges(String keyspace);

    /** Returns the current time on the node's own clock. */
    Instant readClock();

    /** Returns whether the node is building a secondary index of any kind in the keyspace. */
    boolean isBuildingIndexes(String keyspace);

    /** Returns whether the node is verifying the checksums of SSTables, regardless of which client started that. */
    boolean isVerifyingFiles();

    /**
     * Starts verifying the checksums of all SSTables of a keyspace. Cassandra 3.11 marks a damaged file as unrepaired;
     * later versions change nothing.
     *
     * @return a future with 0 on success, or another number if Cassandra could not interrupt running compactions to
     *     verify their files. The future fails if a file is corrupt.
     */
    Future<Integer> startFileVerification(String keyspace);

    /**
     * Returns the printed value, if any, of each setting, under its name in this version's {@code cassandra.yaml}.
     * Nested keys are joined by dots. The values may contain passwords. See {@link NodeFeature#ALL_SETTINGS}.
     */
    Map<String, Optional<String>> readSettings();

    /** Returns the size of each keyspace on this node's disks. */
    Map<String, ByteSize> readDiskUsage();

    /**
     * Returns the client connections that can send queries, except Convoy's own. The list is empty without {@link
     * NodeFeature#CLIENT_LIST}.
     */
    List<ClientRow> readClients();

    /** Returns the number of CQL connections, including Convoy's own. */
    int countConnections();

    /** Returns whether any connection, including Convoy's own, may be logged in as this role. */
    boolean mayBeConnected(String role);

    /**
     * Returns the number of requests that this node has coordinated since it started, by {@code keyspace.table}. Tables
     * without requests are left out. Writes need {@link NodeFeature#WRITES_BY_TABLE}; the map is empty without it.
     */
    Map<String, Long> readCoordinatedRequests(RequestKind kind);

    /**
     * Returns, by keyspace, a counter that rises with every write to the keyspace that this node coordinates. Without
     * {@link NodeFeature#WRITES_BY_TABLE}, it also rises with writes to other keyspaces.
     */
    Map<String, Long> readWriteCounters();

    /**
     * Returns the nodes outside a datacenter for which this node holds hints. Without {@link NodeFeature#PENDING_HINTS},
     * this is estimated from counters; see {@link HintActivity}.
     */
    Set<String> readHintTargetsOutside(String datacenter);

    /** Starts a repair and returns its command number, or 0 if there is nothing to repair. */
    int startRepair(String keyspace, Map<String, String> options);

    /**
     * Returns IN_PROGRESS, COMPLETED or FAILED, followed by messages. The list is empty if the result of the command is
     * not known; {@link StorageService#isRepairing} then tells whether it is still running.
     */
    List<String> readRepairStatus(int command);

    /**
     * Returns the keyspaces with a running repair that this node coordinates. Before Cassandra 4.1, a node does not say
     * which keyspace a command repairs, so the list holds {@link #UNKNOWN_KEYSPACE} if any repair is running.
     */
    List<String> listRepairingKeyspaces();

    /** Stands for the keyspace of a repair that is known only to be running. */
    String UNKNOWN_KEYSPACE = "an unknown keyspace";

    /**
     * Starts the node's decommission. See {@link JmxNode#startOperation} for the result.
     *
     * @param force whether to leave even if fewer nodes than replicas remain; Cassandra 3.11 always does
     */
    Future<Optional<String>> startDecommission(boolean force, String datacenter, DeletionProof proof);
}
