package io.convoy.cassandra.ring;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.link.NodeLocalTables;
import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.StreamPlan;
import io.convoy.cassandra.settings.EffectiveSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The contents of one node's local system tables and views, read from that node itself.
 *
 * @param rebuiltKeyspaces the keyspaces for which the node lists ranges as already streamed
 */
record NodeSystemViews(
        List<StreamPlan> runningStreams,
        List<String> keyspacesUnderRepair,
        List<NodeLocalTables.ClientRow> clients,
        List<String> rebuiltKeyspaces,
        Map<String, ByteSize> sizeByKeyspace,
        EffectiveSettings settings) {

    /**
     * Reads the current contents over CQL.
     *
     * @param views the reader of one node's local tables
     */
    static NodeSystemViews read(NodeLocalTables views) {
        return new NodeSystemViews(
                readIfSupported(() -> views.readStreams().stream()
                        .filter(StreamPlan::isRunning)
                        .toList()),
                readIfSupported(views::listRepairingKeyspaces),
                views.readClients(),
                views.readAvailableRanges().keySet().stream().sorted().toList(),
                views.readDiskUsage(),
                EffectiveSettings.of(views.readSettings()));
    }

    /** Describes the node's running streams and repairs in Cassandra's terms, such as "repair of orders". */
    List<String> activities() {
        List<String> activities = new ArrayList<>();
        runningStreams.stream()
                .map(stream -> stream.operation().toLowerCase(java.util.Locale.ROOT)
                        + (stream.isFollower() ? " for " : " with ")
                        + String.join(", ", stream.peers()))
                .distinct()
                .forEach(activities::add);
        keyspacesUnderRepair.forEach(keyspace -> activities.add("repair of " + keyspace));
        return activities;
    }

    /** Returns the rows of a view, or an empty list if the view is missing, as some are before Cassandra 4.1. */
    private static <T> List<T> readIfSupported(java.util.function.Supplier<List<T>> view) {
        try {
            return view.get();
        } catch (NodeRefusedException e) {
            return List.of();
        }
    }
}
