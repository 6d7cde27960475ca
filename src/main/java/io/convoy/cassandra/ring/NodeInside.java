package io.convoy.cassandra.ring;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.NodeViews;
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
record NodeInside(
        List<StreamPlan> running,
        List<String> repairing,
        List<NodeViews.Client> clients,
        List<String> memory,
        Map<String, ByteSize> data,
        EffectiveSettings settings) {

    static NodeInside of(NodeViews views) {
        return new NodeInside(
                where41(() ->
                        views.streams().stream().filter(StreamPlan::isRunning).toList()),
                where41(views::repairing),
                views.clients(),
                views.rebuildMemory().keySet().stream().sorted().toList(),
                views.data(),
                EffectiveSettings.of(views.settings()));
    }

    /** Describes the node's running streams and repairs in Cassandra's terms, such as "repair of orders". */
    List<String> activities() {
        List<String> activities = new ArrayList<>();
        running.stream()
                .map(stream -> stream.operation().toLowerCase(java.util.Locale.ROOT)
                        + (stream.follower() ? " for " : " with ")
                        + String.join(", ", stream.peers()))
                .distinct()
                .forEach(activities::add);
        repairing.forEach(keyspace -> activities.add("repair of " + keyspace));
        return activities;
    }

    /** Returns the rows of a view, or an empty list if the view is missing, as some are before Cassandra 4.1. */
    private static <T> List<T> where41(java.util.function.Supplier<List<T>> view) {
        try {
            return view.get();
        } catch (NodeRefusedException e) {
            return List.of();
        }
    }
}
