package io.convoy.hooks.freeze;

import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import io.convoy.hooks.freeze.NodeGuard.Setting;
import io.convoy.inventory.model.Cluster;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/**
 * Sets and restores the guardrails on a cluster's nodes, and stores their original values. Callers must hold the
 * cluster's node lock.
 */
@ApplicationScoped
class GuardedNodes {

    private final List<SchemaGuard> guards;
    private final OriginalStore originals;

    GuardedNodes(@All List<SchemaGuard> guards, OriginalStore originals) {
        this.guards = guards;
        this.originals = originals;
    }

    List<Setting> listOriginals(ClusterName cluster) {
        return originals.of(cluster);
    }

    boolean canGuard(Cluster cluster) {
        return guards.stream().anyMatch(guard -> guard.guards(cluster));
    }

    List<NodeGuard> look(Cluster cluster) {
        return guardOf(cluster).look(cluster);
    }

    /** Stores the original settings of every reachable node, and only then makes the nodes refuse drops. */
    List<NodeGuard> enforce(Cluster cluster, RunId run) {
        SchemaGuard guard = guardOf(cluster);
        List<Setting> own = guard.look(cluster).stream()
                .flatMap(node -> node.settings().stream())
                .toList();
        originals.keep(cluster.name(), run, own);
        return guard.enforce(cluster);
    }

    /** Restores the nodes' original settings. If none are stored, the cluster is not contacted. */
    Restoration restore(Cluster cluster) {
        List<Setting> remembered = originals.of(cluster.name());
        return remembered.isEmpty() ? Restoration.NOTHING : restore(cluster, remembered);
    }

    private Restoration restore(Cluster cluster, List<Setting> remembered) {
        SchemaGuard guard = guardOf(cluster);
        List<Setting> own = OwnSettings.forNodes(remembered, guard.look(cluster));
        return Restoration.of(own, guard.restore(cluster, own));
    }

    /**
     * Restores nodes that were unreachable when their freeze ended. A node that still refuses drops was never restarted
     * and gets its original settings back. Any other node has been restarted and already has its configured settings.
     */
    Restoration settle(Cluster cluster) {
        SchemaGuard guard = guardOf(cluster);
        List<Setting> remembered = originals.of(cluster.name());
        List<String> stillBound = guard.look(cluster).stream()
                .filter(NodeGuard::enforced)
                .map(NodeGuard::node)
                .toList();
        List<Setting> own = remembered.stream()
                .filter(setting -> stillBound.contains(setting.node()))
                .toList();
        return Restoration.of(own, own.isEmpty() ? guard.look(cluster) : guard.restore(cluster, own));
    }

    private SchemaGuard guardOf(Cluster cluster) {
        return guards.stream()
                .filter(guard -> guard.guards(cluster))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("This Convoy cannot refuse drops on " + cluster.name()
                        + ", a " + cluster.kind().word() + " cluster"));
    }
}
