package io.convoy.migration.schema.freeze;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.schema.freeze.NodeGuardrails.GuardrailSetting;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/**
 * Sets and restores the Cassandra guardrails that implement a schema freeze, or the DROP permissions that take their
 * place before Cassandra 4.1, and saves their original values. Callers
 * must hold the lock that {@code ClusterLock.withNodeLock} takes for the cluster.
 */
@ApplicationScoped
class GuardrailManager {

    private final List<SchemaGuard> guards;
    private final OriginalGuardrailStore originals;
    private final RevokedGrantStore revokedGrants;

    GuardrailManager(@All List<SchemaGuard> guards, OriginalGuardrailStore originals, RevokedGrantStore revokedGrants) {
        this.guards = guards;
        this.originals = originals;
        this.revokedGrants = revokedGrants;
    }

    List<GuardrailSetting> listOriginals(ClusterName cluster) {
        return originals.listByCluster(cluster);
    }

    boolean canGuard(Cluster cluster) {
        return guards.stream().anyMatch(guard -> guard.supportsCluster(cluster));
    }

    List<NodeGuardrails> readGuardrails(Cluster cluster) {
        return requireGuard(cluster).readGuardrails(cluster);
    }

    StreamActivity readStreamActivity(Cluster cluster) {
        return requireGuard(cluster).readStreamActivity(cluster);
    }

    /** Stores the original settings of every reachable node, and only then makes the nodes refuse drops. */
    List<NodeGuardrails> enforceFreeze(Cluster cluster, RunId run) {
        SchemaGuard guard = requireGuard(cluster);
        List<GuardrailSetting> currentSettings = guard.readGuardrails(cluster).stream()
                .flatMap(node -> node.settings().stream())
                .toList();
        originals.saveIfAbsent(cluster.name(), run, currentSettings);
        List<DropGrant> grants = guard.listDropGrants(cluster);
        if (!grants.isEmpty()) {
            revokedGrants.save(cluster.name(), grants);
            guard.revoke(cluster, grants);
        }
        return guard.enforce(cluster);
    }

    /**
     * Grants the revoked DROP permissions again and returns their number. Unlike a guardrail, a revoked permission
     * survives a restart, so this method throws, and the freeze remains, until all are restored.
     */
    int restoreDropGrants(Cluster cluster) {
        List<DropGrant> grants = revokedGrants.listByCluster(cluster.name());
        if (grants.isEmpty()) {
            return 0;
        }
        List<DropGrant> restored = requireGuard(cluster).grantAgain(cluster, grants);
        revokedGrants.deleteAll(cluster.name(), restored);
        return restored.size();
    }

    /** Restores the nodes' original settings. If none are stored, the cluster is not contacted. */
    GuardrailRestoreResult restoreOriginals(Cluster cluster) {
        List<GuardrailSetting> storedOriginals = originals.listByCluster(cluster.name());
        return storedOriginals.isEmpty() ? GuardrailRestoreResult.EMPTY : restoreOriginals(cluster, storedOriginals);
    }

    private GuardrailRestoreResult restoreOriginals(Cluster cluster, List<GuardrailSetting> storedOriginals) {
        SchemaGuard guard = requireGuard(cluster);
        List<GuardrailSetting> targetSettings =
                GuardrailRestorePlanner.settingsToRestore(storedOriginals, guard.readGuardrails(cluster));
        return GuardrailRestoreResult.of(targetSettings, guard.restore(cluster, targetSettings));
    }

    /**
     * Restores the guardrail settings of nodes that were unreachable when their schema freeze ended. A node that still
     * has a guardrail set gets its original settings back. Any other node has been restarted since, which has
     * already reset it to its configured settings.
     */
    GuardrailRestoreResult restoreLeftoverNodes(Cluster cluster) {
        SchemaGuard guard = requireGuard(cluster);
        List<GuardrailSetting> storedOriginals = originals.listByCluster(cluster.name());
        List<String> stillFrozenNodes = guard.readGuardrails(cluster).stream()
                .filter(NodeGuardrails::isPartlyEnforced)
                .map(NodeGuardrails::node)
                .toList();
        List<GuardrailSetting> targetSettings = storedOriginals.stream()
                .filter(setting -> stillFrozenNodes.contains(setting.node()))
                .toList();
        return GuardrailRestoreResult.of(
                targetSettings,
                targetSettings.isEmpty() ? guard.readGuardrails(cluster) : guard.restore(cluster, targetSettings));
    }

    private SchemaGuard requireGuard(Cluster cluster) {
        return guards.stream()
                .filter(guard -> guard.supportsCluster(cluster))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("This Convoy cannot refuse drops on " + cluster.name()
                        + ", a " + cluster.kind().word() + " cluster"));
    }
}
