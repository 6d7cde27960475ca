package io.convoy.cassandra.leases;

import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.model.Allowance;
import io.convoy.cassandra.ring.Ring;
import io.convoy.inventory.model.Cluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Throttles the streams of old nodes while a datacenter is rebuilt: to the rate in the plan, and further while client
 * latency is high. A change takes effect immediately, even on a rebuild call that runs for hours. The original limits
 * are restored when the step ends or the run pauses.
 */
@Singleton
public class SendingPace extends Lender {

    private static final long APART_NANOS = Duration.ofSeconds(10).toNanos();
    private static final double SAME = 0.01;

    private final CassandraConnections links;
    private final Map<ClusterName, Long> lookedAt = new ConcurrentHashMap<>();

    public SendingPace(Leases leases, CassandraConnections links) {
        super(leases, "the streaming limits");
        this.links = links;
    }

    @Override
    public boolean isNeededWhileIdle(Cluster cluster) {
        return false;
    }

    @Override
    public List<Lease> own(List<Lease> all) {
        return all.stream()
                .filter(lease -> lease.setting().endsWith("MebibytesPerSec"))
                .toList();
    }

    /**
     * Applies the current limits to the nodes, at most every ten seconds. It must be called repeatedly, because a
     * restarted node reverts to its configured limits.
     */
    public void keep(
            Cluster cluster, RunId run, Collection<String> nodes, Optional<Long> bytesPerSecond, Allowance allowance) {
        long now = System.nanoTime();
        Long last = lookedAt.get(cluster.name());
        if (last != null && now - last < APART_NANOS) {
            return;
        }
        lookedAt.put(cluster.name(), now);
        Pace pace = Pace.of(bytesPerSecond, allowance);
        Map<String, List<Lease>> held = byNode(own(leases.of(cluster.name())));
        if (!pace.isUsual() || !held.isEmpty()) {
            ClusterConnections link = links.to(cluster);
            NodeAnswers.ask(
                    nodes,
                    node -> keep(link, cluster.name(), run, node, held.getOrDefault(node, List.of()), pace),
                    links.threads());
        }
    }

    private int keep(
            ClusterConnections link, ClusterName cluster, RunId run, String node, List<Lease> held, Pace pace) {
        SendingLimits limits = new SendingLimits(link.jmxNode(node));
        Map<String, Double> current = limits.read();
        Map<String, Double> originals = new HashMap<>(current);
        held.forEach(lease -> originals.put(lease.setting(), Double.valueOf(lease.original())));
        Map<String, Double> wanted = pace.limits(originals);
        Map<String, Double> changes = new HashMap<>(wanted);
        changes.entrySet().removeIf(limit -> isSame(limit.getValue(), current.getOrDefault(limit.getKey(), -1.0)));
        if (!changes.isEmpty()) {
            // The leases are kept until the step ends, because client latency may rise again at any time.
            leases.take(cluster, taken(run, node, originals, wanted, held));
            limits.write(changes);
        }
        return changes.size();
    }

    private static List<Lease> taken(
            RunId run, String node, Map<String, Double> originals, Map<String, Double> wanted, List<Lease> held) {
        Set<String> known = held.stream().map(Lease::setting).collect(Collectors.toCollection(HashSet::new));
        List<Lease> taken = new ArrayList<>();
        originals.forEach((setting, original) -> {
            if (!known.contains(setting) && !isSame(original, wanted.getOrDefault(setting, original))) {
                taken.add(new Lease(run, node, setting, Double.toString(original)));
            }
        });
        return taken;
    }

    private static boolean isSame(double one, double other) {
        return Math.abs(one - other) < SAME;
    }

    /** Restores all stream limits that are still leased on the cluster's nodes. */
    public void giveBack(Cluster cluster) {
        lookedAt.remove(cluster.name());
        List<Lease> held = own(leases.of(cluster.name()));
        if (!held.isEmpty()) {
            giveBack(cluster, held);
        }
    }

    @Override
    public void giveBack(Cluster cluster, List<Lease> held) {
        ClusterConnections link = links.to(cluster);
        Set<String> members = Set.copyOf(Ring.of(link).addresses());
        Map<String, List<Lease>> byNode = byNode(held);
        List<Lease> gone =
                held.stream().filter(lease -> !members.contains(lease.place())).toList();
        if (!gone.isEmpty()) {
            leases.end(cluster.name(), gone);
        }
        byNode.keySet().retainAll(members);
        NodeAnswers.ask(
                byNode.keySet(),
                node -> {
                    List<Lease> its = byNode.getOrDefault(node, List.of());
                    new SendingLimits(link.jmxNode(node))
                            .write(its.stream()
                                    .collect(Collectors.toMap(
                                            Lease::setting, lease -> Double.valueOf(lease.original()))));
                    leases.end(cluster.name(), its);
                    return its.size();
                },
                links.threads());
    }

    private static Map<String, List<Lease>> byNode(List<Lease> held) {
        return held.stream().collect(Collectors.groupingBy(Lease::place, HashMap::new, Collectors.toList()));
    }
}
