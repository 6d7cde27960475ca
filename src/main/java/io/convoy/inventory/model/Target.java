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
 * What shall become of a cluster.
 *
 * @param strategy the planner's name, for example {@code cassandra-add-datacenter}
 * @param datacenters to be made; empty where the strategy needs none
 * @param cutover how the clients learn to go to the new nodes
 * @param throttle what each old broker or node may spend on copies, in a second; no other limit than its own where it is absent
 * @param canaryTopic where Convoy writes records of its own while partitions move, to feel what producers feel; Kafka only
 * @param zookeeperServers where the metadata of a Kafka cluster that keeps it in ZooKeeper goes; empty for all others
 * @param access how the new cluster of a Kafka cluster that is not moved as one is reached; as the old one where it is absent
 * @param clients what only people know of the clients; all but the quiet time is for Kafka only
 * @param keyspaces those of which the owners want something special; Cassandra only
 * @param mirrorWorkers how many processes share the work of MirrorMaker, where that copies; Kafka only
 * @param provisioning who starts the new nodes, and how they differ from the old ones
 * @param waivers the reason for each client, group or table that checks leave out, by its name, for example {@code group:reports}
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

    /** Stands for the strategy that Convoy proposes when it has looked at a Kafka cluster. */
    public static final String PROPOSED_KAFKA = "kafka-proposed";

    public Target {
        Words.word(strategy);
        datacenters = List.copyOf(datacenters);
        zookeeperServers = List.copyOf(zookeeperServers);
        keyspaces = List.copyOf(keyspaces);
        waivers = Collections.unmodifiableMap(new TreeMap<>(waivers));
    }

    /** One that says nothing of keyspaces, nor of MirrorMaker. */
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

    /** One of which nothing is said that only Kafka needs. */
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

    /** The same target with other choices for its new nodes. */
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

    /** The same target with other waivers. */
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
     * What only people know of a cluster's clients; empty where nobody has said.
     *
     * @param orderMatters whether the order of records has to survive the move
     * @param consumersReadBoth whether consumers can read two clusters at a time
     * @param clientsReachBoth whether clients reach the networks of both sides
     * @param prefixedTopics whether they expect copied topics under names that begin with the source's
     * @param quiet how long none of them may be seen at nodes that are to be given up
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
     * What is wanted of one keyspace of a Cassandra cluster.
     *
     * @param replicas in each new datacenter; as many as in the old one where it is empty
     * @param percent how much of it is compared; all where it is empty
     * @param first whether it is copied and compared before the others are touched
     */
    public record KeyspaceWish(String name, Optional<Integer> replicas, Optional<Integer> percent, boolean first) {
        public KeyspaceWish {
            Words.word(name);
            if (replicas.filter(count -> count < 1).isPresent()) {
                throw new IllegalArgumentException("A keyspace has one replica at least");
            }
            if (percent.filter(part -> part < 1 || part > 100).isPresent()) {
                throw new IllegalArgumentException("Of a keyspace 1 to 100 percent can be compared");
            }
        }
    }

    /** A datacenter to be made, and the present one in whose place it comes. */
    public record TargetDatacenter(Datacenter datacenter, Optional<String> replaces) {}

    /** A person confirms the cutover, or a webhook does. */
    public record Cutover(Optional<Webhook> webhook) {

        public static final Cutover GATE = new Cutover(Optional.empty());
    }

    /**
     * The customer's own automation.
     *
     * @param url it may hold a token, so only a reference is kept
     * @param secret of the keys with which Convoy signs; the server's own where empty
     */
    public record Webhook(SecretReference url, Optional<SecretReference> secret) {}

    /** What must hold between a target and the datacenters of its cluster; importers find the same earlier and can say in which line. */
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

        /** Only Kafka has controllers. */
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
