package io.convoy.migration.schema.freeze;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.schema.freeze.NodeGuardrails.GuardrailSetting;
import io.convoy.migration.schema.permits.FreezeProtection;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Simulates the guardrails of nodes in memory, for clusters whose name begins with {@code fake}. */
@Priority(100)
@ApplicationScoped
public class FakeGuard implements SchemaGuard {

    private static final String DROP_SETTING = "DropTruncateTableEnabled";

    private final Map<ClusterName, Map<String, String>> dropSettings = new ConcurrentHashMap<>();
    private final Set<String> downNodes = ConcurrentHashMap.newKeySet();

    private final Map<ClusterName, Set<DropGrant>> dropGrants = new ConcurrentHashMap<>();
    private final Map<ClusterName, FreezeProtection> protections = new ConcurrentHashMap<>();
    private final Set<ClusterName> failingClusters = ConcurrentHashMap.newKeySet();

    private final Map<ClusterName, StreamActivity> activities = new ConcurrentHashMap<>();

    public void setActivity(ClusterName cluster, StreamActivity activity) {
        activities.put(cluster, activity);
    }

    @Override
    public StreamActivity readStreamActivity(Cluster cluster) {
        return activities.getOrDefault(cluster.name(), StreamActivity.UNKNOWN);
    }

    /** Makes the cluster one without guardrails. */
    public void setProtection(ClusterName cluster, FreezeProtection protection) {
        protections.put(cluster, protection);
    }

    /** Returns the cluster's current DROP permissions, which the test may change. */
    public Set<DropGrant> dropGrantsOf(ClusterName cluster) {
        return dropGrants.computeIfAbsent(cluster, name -> ConcurrentHashMap.newKeySet());
    }

    /** Makes REVOKE lose its response after it has taken effect, and makes GRANT fail. */
    public void setFailing(ClusterName cluster, boolean isFailing) {
        if (isFailing) {
            failingClusters.add(cluster);
        } else {
            failingClusters.remove(cluster);
        }
    }

    @Override
    public List<DropGrant> listDropGrants(Cluster cluster) {
        return List.copyOf(dropGrantsOf(cluster.name()));
    }

    @Override
    public void revoke(Cluster cluster, List<DropGrant> grants) {
        grants.forEach(dropGrantsOf(cluster.name())::remove);
        throwIfFailing(cluster);
    }

    @Override
    public List<DropGrant> grantAgain(Cluster cluster, List<DropGrant> grants) {
        throwIfFailing(cluster);
        dropGrantsOf(cluster.name()).addAll(grants);
        return grants;
    }

    private void throwIfFailing(Cluster cluster) {
        if (failingClusters.contains(cluster.name())) {
            throw new IllegalStateException("connection lost");
        }
    }

    /** Adds a node with the given original guardrail setting. */
    public void addNode(ClusterName cluster, String node, boolean dropsAllowed) {
        settingsByNode(cluster).put(node, String.valueOf(dropsAllowed));
    }

    public void removeNode(ClusterName cluster, String node) {
        settingsByNode(cluster).remove(node);
    }

    public void markDown(String node) {
        downNodes.add(node);
    }

    public void markUp(String node) {
        downNodes.remove(node);
    }

    /** Returns whether any node of the cluster allows tables to be dropped. */
    public boolean allowsDrops(ClusterName cluster) {
        return settingsByNode(cluster).containsValue("true");
    }

    public String readSetting(ClusterName cluster, String node) {
        return settingsByNode(cluster).getOrDefault(node, "gone");
    }

    @Override
    public boolean supportsCluster(Cluster cluster) {
        return cluster.name().value().startsWith("fake");
    }

    @Override
    public List<NodeGuardrails> enforce(Cluster cluster) {
        settingsByNode(cluster.name()).replaceAll((node, value) -> downNodes.contains(node) ? value : "false");
        return readGuardrails(cluster);
    }

    @Override
    public List<NodeGuardrails> restore(Cluster cluster, List<GuardrailSetting> originals) {
        originals.stream()
                .filter(setting -> !downNodes.contains(setting.node()))
                .forEach(setting -> settingsByNode(cluster.name()).replace(setting.node(), setting.value()));
        return readGuardrails(cluster);
    }

    @Override
    public List<NodeGuardrails> readGuardrails(Cluster cluster) {
        FreezeProtection protection = protections.get(cluster.name());
        if (protection != null) {
            return settingsByNode(cluster.name()).keySet().stream()
                    .map(node -> new NodeGuardrails(
                            node, dropGrantsOf(cluster.name()).isEmpty(), List.of(), Optional.empty(), protection))
                    .toList();
        }
        List<NodeGuardrails> guardrails = new ArrayList<>();
        new TreeMap<>(settingsByNode(cluster.name())).forEach((node, value) -> guardrails.add(readNode(node, value)));
        return guardrails;
    }

    private NodeGuardrails readNode(String node, String value) {
        return downNodes.contains(node)
                ? new NodeGuardrails(node, false, List.of(), Optional.of("connection refused"))
                : new NodeGuardrails(
                        node,
                        value.equals("false"),
                        List.of(new GuardrailSetting(node, DROP_SETTING, value)),
                        Optional.empty());
    }

    private Map<String, String> settingsByNode(ClusterName cluster) {
        return dropSettings.computeIfAbsent(cluster, name -> new ConcurrentHashMap<>());
    }
}
