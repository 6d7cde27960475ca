package io.convoy.engine.cassandra.connection;

import io.convoy.common.base.NeedsNoProof;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;

/** Reads what a node does for repairs, and ends them. These MBeans are the same from Cassandra 3.11 to 5.0. */
public final class RepairSessions {

    private static final String POOL_PREFIX = "Repair#";

    /** Each repair command has a thread pool of its own for as long as it runs. */
    private static final ObjectName POOLS =
            StorageService.toObjectName("org.apache.cassandra.internal:type=" + POOL_PREFIX + "*");

    private static final String ENDED_VALIDATIONS =
            "type=ThreadPools,path=internal,scope=ValidationExecutor,name=CompletedTasks";

    /** A stream ends only when its receiver has indexed the data. */
    private static final Set<String> TASK_TYPES = Set.of("Validation", "Secondary index build");

    private final JmxNode node;

    RepairSessions(JmxNode node) {
        this.node = node;
    }

    /** Lists the numbers of the repair commands that this node coordinates, whichever tool has started them. */
    public List<Integer> listCommands() {
        return node.call(beans -> beans.queryNames(POOLS, null)).stream()
                .map(pool -> Integer.valueOf(pool.getKeyProperty("type").substring(POOL_PREFIX.length())))
                .toList();
    }

    /** Returns a text that changes whenever a validation or a repair's stream advances on this node. */
    public String readActivity() {
        List<?> tasks =
                (List<?>) node.call(beans -> beans.getAttribute(Cassandra311Node.COMPACTION_MANAGER, "Compactions"));
        return Stream.concat(
                                tasks.stream()
                                        .map(task -> (Map<?, ?>) task)
                                        .filter(task -> TASK_TYPES.contains((String) task.get("taskType")))
                                        .map(task -> (String) task.get("completed")),
                                readStreams().map(stream -> stream.id() + " " + stream.bytes()))
                        .sorted()
                        .toList()
                + " " + NodeMetrics.readGauge(node, ENDED_VALIDATIONS);
    }

    public boolean isStreamingWith(Set<String> peers) {
        return readStreams().anyMatch(stream -> !Collections.disjoint(stream.peers(), peers));
    }

    /** Fails every repair that this node coordinates or takes part in. Streams that have begun continue. */
    @NeedsNoProof("It deletes no data.")
    public void terminateAll() {
        node.call(beans -> Optional.ofNullable(beans.invoke(
                StorageService.STORAGE_SERVICE, "forceTerminateAllRepairSessions", new Object[0], new String[0])));
    }

    private Stream<StreamPlan> readStreams() {
        return ((Set<?>) node.call(beans -> beans.getAttribute(Cassandra41Node.STREAM_MANAGER, "CurrentStreams")))
                .stream()
                        .map(stream -> StreamPlan.ofRunning((CompositeData) stream))
                        .filter(stream -> stream.operation().equalsIgnoreCase("Repair"));
    }
}
