package io.convoy.hooks.freeze;

import io.convoy.base.ClusterName;
import io.convoy.hooks.freeze.NodeGuardrails.GuardrailSetting;
import io.convoy.inventory.model.Cluster;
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

    private static final String DROPS = "DropTruncateTableEnabled";

    private final Map<ClusterName, Map<String, String>> drops = new ConcurrentHashMap<>();
    private final Set<String> down = ConcurrentHashMap.newKeySet();

    /** Adds a node with the given original guardrail setting. */
    public void node(ClusterName cluster, String node, boolean dropsAllowed) {
        nodes(cluster).put(node, String.valueOf(dropsAllowed));
    }

    public void leave(ClusterName cluster, String node) {
        nodes(cluster).remove(node);
    }

    public void down(String node) {
        down.add(node);
    }

    public void up(String node) {
        down.remove(node);
    }

    /** Returns whether any node of the cluster allows tables to be dropped. */
    public boolean dropsPass(ClusterName cluster) {
        return nodes(cluster).containsValue("true");
    }

    public String setting(ClusterName cluster, String node) {
        return nodes(cluster).getOrDefault(node, "gone");
    }

    @Override
    public boolean supportsCluster(Cluster cluster) {
        return cluster.name().value().startsWith("fake");
    }

    @Override
    public List<NodeGuardrails> enforce(Cluster cluster) {
        nodes(cluster.name()).replaceAll((node, value) -> down.contains(node) ? value : "false");
        return readGuardrails(cluster);
    }

    @Override
    public List<NodeGuardrails> restore(Cluster cluster, List<GuardrailSetting> originals) {
        originals.stream().filter(setting -> !down.contains(setting.node())).forEach(setting -> nodes(cluster.name())
                .replace(setting.node(), setting.value()));
        return readGuardrails(cluster);
    }

    @Override
    public List<NodeGuardrails> readGuardrails(Cluster cluster) {
        List<NodeGuardrails> seen = new ArrayList<>();
        new TreeMap<>(nodes(cluster.name())).forEach((node, value) -> seen.add(look(node, value)));
        return seen;
    }

    private NodeGuardrails look(String node, String value) {
        return down.contains(node)
                ? new NodeGuardrails(node, false, List.of(), Optional.of("connection refused"))
                : new NodeGuardrails(
                        node, value.equals("false"), List.of(new GuardrailSetting(node, DROPS, value)), Optional.empty());
    }

    private Map<String, String> nodes(ClusterName cluster) {
        return drops.computeIfAbsent(cluster, name -> new ConcurrentHashMap<>());
    }
}
