package io.convoy.inventory.model;

import io.convoy.base.ByteSize;
import io.convoy.base.ClusterName;
import io.convoy.base.SecretReference;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code target} section of a cluster, which describes where and how it is to be migrated.
 *
 * @param strategy the planner's name, for example {@code cassandra-add-datacenter}
 * @param datacenters the datacenters to create; empty if the strategy needs none
 * @param cutover how the switch of the clients to the new nodes is requested and confirmed
 * @param throttle the bytes per second that each old broker or node may spend on copying; if empty, only its own limit
 *     applies
 * @param canaryTopic the topic to which Convoy writes probe records during reassignment, to measure the impact on
 *     producers; Kafka only
 * @param zookeeperServers the new ensemble of a Kafka cluster that uses ZooKeeper; empty for all other clusters
 * @param access the connection settings of the new cluster, if the migration creates a second one; if empty, those of
 *     the source apply
 * @param clients the operator's statements about the clients; all but the quiet period are for Kafka only
 * @param keyspaces the keyspaces that need non-default options; Cassandra only
 * @param mirrorWorkers the number of MirrorMaker processes, if the strategy mirrors; Kafka only
 * @param provisioning which provisioner creates the new nodes, and how they differ from the old ones
 * @param waivers the reason for each client, group or table that checks skip, keyed by a name such as {@code
 *     group:reports}
 */
public record Target(
        String strategy,
        List<TargetDatacenter> datacenters,
        Optional<Cutover> cutover,
        Optional<ByteSize> throttle,
        Optional<String> canaryTopic,
        List<Endpoint> zookeeperServers,
        Optional<Access> access,
        Clients clients,
        List<KeyspaceWish> keyspaces,
        Optional<Integer> mirrorWorkers,
        Provisioning provisioning,
        Map<String, String> waivers) {

    /** The placeholder strategy that lets Convoy choose a strategy after it has inspected the Kafka cluster. */
    public static final String PROPOSED_KAFKA = "kafka-proposed";

    public Target {
        Words.word(strategy);
        datacenters = List.copyOf(datacenters);
        zookeeperServers = List.copyOf(zookeeperServers);
        keyspaces = List.copyOf(keyspaces);
        waivers = Collections.unmodifiableMap(new TreeMap<>(waivers));
    }

    /** Creates a target without keyspace options, MirrorMaker workers, provisioning choices or waivers. */
    public Target(
            String strategy,
            List<TargetDatacenter> datacenters,
            Optional<Cutover> cutover,
            Optional<ByteSize> throttle,
            Optional<String> canaryTopic,
            List<Endpoint> zookeeperServers,
            Optional<Access> access,
            Clients clients) {
        this(
                strategy,
                datacenters,
                cutover,
                throttle,
                canaryTopic,
                zookeeperServers,
                access,
                clients,
                List.of(),
                Optional.empty(),
                Provisioning.DEFAULT,
                Map.of());
    }

    /** Creates a target with defaults for everything but the strategy, the datacenters and the cutover. */
    public Target(String strategy, List<TargetDatacenter> datacenters, Optional<Cutover> cutover) {
        this(
                strategy,
                datacenters,
                cutover,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Clients.UNKNOWN);
    }

    /** Returns a copy of this target with different choices for its new nodes. */
    public Target with(Provisioning chosen) {
        return new Target(
                strategy,
                datacenters,
                cutover,
                throttle,
                canaryTopic,
                zookeeperServers,
                access,
                clients,
                keyspaces,
                mirrorWorkers,
                chosen,
                waivers);
    }

    /** Returns a copy of this target with different waivers. */
    public Target withWaivers(Map<String, String> reasons) {
        return new Target(
                strategy,
                datacenters,
                cutover,
                throttle,
                canaryTopic,
                zookeeperServers,
                access,
                clients,
                keyspaces,
                mirrorWorkers,
                provisioning,
                reasons);
    }

    /**
     * Properties of a cluster's clients that Convoy cannot observe. Each is empty unless the operator has stated it.
     *
     * @param orderMatters whether the order of records must be preserved across the migration
     * @param consumersReadBoth whether consumers can read from two clusters at the same time
     * @param clientsReachBoth whether clients can reach both the source and the target network
     * @param prefixedTopics whether consumers expect mirrored topics under names prefixed with the source's name
     * @param quiet how long the old nodes must see no client before they are retired
     */
    public record Clients(
            Optional<Boolean> orderMatters,
            Optional<Boolean> consumersReadBoth,
            Optional<Boolean> clientsReachBoth,
            Optional<Boolean> prefixedTopics,
            Optional<Duration> quiet) {

        public static final Clients UNKNOWN =
                new Clients(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * The migration options for one keyspace of a Cassandra cluster.
     *
     * @param replicas the replication factor in each new datacenter; if empty, that of the old datacenter
     * @param percent the percentage of the data that is compared; if empty, all of it
     * @param first whether the keyspace is copied and compared before any other
     */
    public record KeyspaceWish(String name, Optional<Integer> replicas, Optional<Integer> percent, boolean first) {
        public KeyspaceWish {
            Words.word(name);
            if (replicas.filter(count -> count < 1).isPresent()) {
                throw new IllegalArgumentException("A keyspace has one replica at least");
            }
            if (percent.filter(part -> part < 1 || part > 100).isPresent()) {
                throw new IllegalArgumentException("The share of a keyspace to compare must be 1 to 100 percent");
            }
        }
    }

    /** A datacenter to be created, with the name of the current datacenter that it replaces, if any. */
    public record TargetDatacenter(Datacenter datacenter, Optional<String> replaces) {}

    /** The way in which the cutover is confirmed: by the webhook if there is one, or else by an operator at a gate. */
    public record Cutover(Optional<Webhook> webhook) {

        public static final Cutover GATE = new Cutover(Optional.empty());
    }

    /**
     * A webhook of the customer's own automation.
     *
     * @param url the reference to the URL, which is not stored itself because it may contain a token
     * @param secret the reference to the signing keys; if empty, the server's own keys are used
     */
    public record Webhook(SecretReference url, Optional<SecretReference> secret) {}

    /**
     * Checks the invariants between a target and its cluster's datacenters. The importers check the same rules earlier,
     * where they can report line numbers.
     */
    static final class Consistency {

        private Consistency() {}

        static void check(ClusterName cluster, List<Datacenter> datacenters, Optional<Target> target) {
            if (datacenters.isEmpty()) {
                throw new IllegalArgumentException("Cluster '" + cluster + "' has no datacenter");
            }
            Set<String> seen = new HashSet<>();
            datacenters.forEach(datacenter -> addOnce(cluster, datacenter, seen));
            Set<String> present = datacenters.stream().map(Datacenter::name).collect(Collectors.toSet());
            for (TargetDatacenter planned : target.map(Target::datacenters).orElse(List.of())) {
                addOnce(cluster, planned.datacenter(), seen);
                planned.replaces().ifPresent(replaced -> checkPresent(cluster, replaced, present));
            }
        }

        /** Rejects dedicated controllers, which only Kafka clusters can have. */
        static void checkNoControllers(List<Datacenter> datacenters, Optional<Target> target) {
            Stream.concat(
                            datacenters.stream(),
                            target.map(Target::datacenters).orElse(List.of()).stream()
                                    .map(TargetDatacenter::datacenter))
                    .filter(datacenter -> datacenter.controllers().isPresent())
                    .findFirst()
                    .ifPresent(datacenter -> {
                        throw new IllegalArgumentException("Datacenter '" + datacenter.name()
                                + "' has 'controllers', which are for Kafka clusters: remove them");
                    });
        }

        private static void addOnce(ClusterName cluster, Datacenter datacenter, Set<String> seen) {
            addOnce(cluster, "datacenter '" + datacenter.name() + "'", seen);
            Stream.concat(datacenter.nodes(cluster).stream(), datacenter.controllerNodes(cluster).stream())
                    .forEach(node -> {
                        addOnce(cluster, "node '" + node.name() + "'", seen);
                        node.address().ifPresent(address -> addOnce(cluster, "address " + address, seen));
                    });
        }

        private static void addOnce(ClusterName cluster, String what, Set<String> seen) {
            if (!seen.add(what)) {
                throw new IllegalArgumentException("Cluster '" + cluster + "' has " + what + " twice");
            }
        }

        private static void checkPresent(ClusterName cluster, String datacenter, Set<String> present) {
            if (!present.contains(datacenter)) {
                throw new IllegalArgumentException("Cluster '" + cluster + "' should replace datacenter '" + datacenter
                        + "', which it does not have");
            }
        }
    }
}
