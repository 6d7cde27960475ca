package io.convoy.engine.cassandra.reaper;

import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sets the seed hosts through which Reaper, Cassandra's repair scheduler, connects to a cluster, and checks the result.
 * Reaper accepts a new seed but ignores it if its dynamic seed list is off, as it is on K8ssandra.
 *
 * @param clusterName Reaper's name for the cluster
 * @param newSide the Kubernetes cluster and namespace that the cluster has moved to; empty in a rollback, or if the
 *     target is not on Kubernetes
 */
record ReaperSeeds(ReaperClient reaper, String clusterName, Optional<KubernetesAccess> newSide) {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /** The seed that k8ssandra-operator registers: the cluster's seed service, with its namespace. */
    private static final Pattern SEED_SERVICE = Pattern.compile("([a-z0-9-]+-seed-service)\\.([a-z0-9-]+)");

    private static final Pattern ADDRESS = Pattern.compile("[\\d.]+|[\\p{XDigit}.]*:[\\p{XDigit}.:]*");

    /** Returns the addresses of the datacenter's nodes that are up. */
    static List<String> listLiveNodes(ClusterConnections connections, Ring ring, String datacenter) {
        Set<String> liveNodes =
                GossipView.readFromFirstReachable(ring.addresses(), connections).liveNodes();
        return ring.peersIn(datacenter).stream()
                .map(Peer::address)
                .filter(liveNodes::contains)
                .toList();
    }

    /** Asks Reaper to use this node as a seed, and describes the result. */
    String offer(String address, int jmxPort) {
        return reaper.updateSeedHost(clusterName, address, jmxPort)
                ? "Reaper's seeds are " + reaper.listSeedHosts(clusterName)
                : "Reaper refuses the seed " + address
                        + ", as it does if the JMX login is stored with the cluster. Convoy checks the seeds again when it resumes the repairs";
    }

    /**
     * Makes sure that Reaper has a seed that still leads to the cluster. The outcome is {@code Done} if Reaper has such
     * a seed or if Convoy cannot tell. Otherwise the outcome asks the operator to replace the seeds.
     *
     * @param liveNodes the datacenter's nodes that are up; at least one
     */
    Outcome update(String datacenter, List<String> liveNodes, List<String> ringAddresses, int jmxPort) {
        Optional<String> namespace = newSide.map(
                kubernetes -> kubernetes.placementOf(datacenter).namespace().orElse(kubernetes.namespace()));
        List<String> storedSeeds = reaper.listSeedHosts(clusterName);
        Optional<Matcher> service = storedSeeds.stream()
                .map(SEED_SERVICE::matcher)
                .filter(Matcher::matches)
                .findFirst();
        if (service.isPresent()) {
            return namespace.map(service.get().group(2)::equals).orElse(true)
                    ? describeSuccess(storedSeeds)
                    : askToReplace(storedSeeds, service.get().group(1) + "." + namespace.orElseThrow());
        }
        reaper.updateSeedHost(clusterName, liveNodes.get(0), jmxPort);
        List<String> seeds = reaper.listSeedHosts(clusterName);
        if (seeds.isEmpty()) {
            return askToReplace(
                    seeds, namespace.map(name -> "CLUSTER-seed-service." + name).orElse(liveNodes.get(0)));
        }
        if (seeds.stream().anyMatch(ringAddresses::contains)) {
            return describeSuccess(seeds);
        }
        return seeds.stream().allMatch(ADDRESS.asMatchPredicate())
                ? askToReplace(seeds, liveNodes.get(0))
                : Outcome.done("Reaper has kept its seeds " + seeds + " for " + clusterName
                        + ". Check that they lead to nodes of " + datacenter);
    }

    private Outcome describeSuccess(List<String> seeds) {
        return Outcome.done("Reaper finds " + clusterName + " by " + String.join(", ", seeds));
    }

    private Outcome askToReplace(List<String> seeds, String newSeed) {
        return Outcome.NeedsOperator.of(
                CassandraCode.REAPER_SEEDS_STALE,
                (seeds.isEmpty()
                                ? "Reaper reaches none of its seeds of " + clusterName
                                : "Reaper looks for " + clusterName + " at " + String.join(", ", seeds)
                                        + ", where no node is")
                        + ", and its API cannot change that",
                List.of(
                        "In the keyspace in which Reaper stores its data, normally reaper_db, run: UPDATE cluster SET seed_hosts = {'"
                                + newSeed + "'} WHERE name = '" + clusterName.replace("'", "''") + "'"),
                POLL_INTERVAL);
    }

    /** Returns the JMX port of the nodes that stay: the new ones, or in a rollback the old ones. */
    static int jmxPortOf(Cluster cluster, RunState.Direction direction) {
        return cluster.findJmx(direction == RunState.Direction.FORWARD)
                .map(Access.Jmx::port)
                .orElse(Access.Jmx.DEFAULT_PORT);
    }
}
