package io.convoy.migration.nodestatus;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * Reports fake nodes for clusters whose name begins with {@code fake}. All nodes are running unless a test changes
 * that.
 *
 * <p>All other clusters refuse connections. Otherwise the real probes would try the made-up addresses of every cluster
 * that a test has asked about, every two seconds until the last test has ended.
 */
@Priority(100)
@ApplicationScoped
public class FakeProbe implements StatusProbe {

    private final Map<ClusterName, ObservedNode> rebuildingNodes = new ConcurrentHashMap<>();
    private final Map<ClusterName, CountDownLatch> blockedClusters = new ConcurrentHashMap<>();
    private final Set<ClusterName> unreachableClusters = ConcurrentHashMap.newKeySet();
    private final Map<ClusterName, Runnable> actions = new ConcurrentHashMap<>();

    public void duringNextProbe(ClusterName cluster, Runnable action) {
        actions.put(cluster, action);
    }

    /** Reports from now on that the first node of {@code dc_new} is rebuilding. */
    public void startRebuild(ClusterName cluster, double progress) {
        ObservedNode.Operation rebuild =
                new ObservedNode.Operation("rebuild", OptionalDouble.of(progress), OptionalLong.of(90));
        rebuildingNodes.put(
                cluster,
                new ObservedNode(
                        "127.67.1.1",
                        "127.67.1.1",
                        "dc_new",
                        "rack1",
                        NodeLifecycle.REBUILDING,
                        Optional.of(rebuild),
                        false,
                        "it receives a stream"));
    }

    /** Makes probes of the cluster hang until they are unblocked. */
    public void blockProbes(ClusterName cluster) {
        blockedClusters.put(cluster, new CountDownLatch(1));
    }

    public void unblockProbes(ClusterName cluster) {
        Optional.ofNullable(blockedClusters.remove(cluster)).ifPresent(CountDownLatch::countDown);
    }

    public void markUnreachable(ClusterName cluster) {
        unreachableClusters.add(cluster);
    }

    @Override
    public boolean supports(Cluster cluster) {
        return isFake(cluster) || cluster.access().isPresent();
    }

    private static boolean isFake(Cluster cluster) {
        return cluster.name().value().startsWith("fake");
    }

    @Override
    public List<ObservedNode> observeNodes(Cluster cluster) {
        awaitUnblocked(cluster.name());
        Optional.ofNullable(actions.remove(cluster.name())).ifPresent(Runnable::run);
        if (!isFake(cluster) || unreachableClusters.contains(cluster.name())) {
            throw new IllegalStateException("connection refused");
        }
        List<ObservedNode> nodes = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            String address = "127.67.0." + number;
            nodes.add(new ObservedNode(
                    address, address, "dc_old", "rack" + number, NodeLifecycle.RUNNING, Optional.empty(), true, ""));
        }
        Optional.ofNullable(rebuildingNodes.get(cluster.name())).ifPresent(nodes::add);
        return nodes;
    }

    private void awaitUnblocked(ClusterName cluster) {
        try {
            CountDownLatch latch = blockedClusters.get(cluster);
            if (latch != null) {
                latch.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
