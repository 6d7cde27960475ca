package io.convoy.cassandra.ring;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.link.ClientRow;
import io.convoy.cassandra.link.NodeCapabilities;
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
        List<ClientRow> clients,
        List<String> rebuiltKeyspaces,
        Map<String, ByteSize> sizeByKeyspace,
        EffectiveSettings settings) {

    /**
     * Reads the current contents over CQL.
     *
     * @param views the reader of one node's local tables
     */
    static NodeSystemViews read(NodeCapabilities views) {
        return new NodeSystemViews(
                views.readStreams().stream().filter(StreamPlan::isRunning).toList(),
                views.listRepairingKeyspaces(),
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
}
