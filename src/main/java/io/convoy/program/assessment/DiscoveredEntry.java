package io.convoy.program.assessment;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.HostResolver;
import io.convoy.common.base.Texts;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.inventory.model.UndiscoveredFact;
import io.convoy.inventory.store.ResolvedCluster;
import io.convoy.inventory.targets.TargetField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Combines a cluster's own entry with what its servers report. The servers know the version, size, nodes, racks and
 * metadata. Only the inventory knows the owner, providers, regions, machine types and the nodes' names.
 */
final class DiscoveredEntry {

    private static final double SIZE_TOLERANCE = 0.2;

    private final Cluster own;
    private final Cluster live;
    private final Set<String> plannedNames;
    private final NodeDirectory directory;
    private final List<String> differences = new ArrayList<>();
    private final Map<String, String> newNames = new HashMap<>();
    private final Set<String> nodeNames = new HashSet<>();

    /** How the inventory differs from the running cluster, and the corrected entry if one can be derived. */
    record Comparison(List<String> differences, Optional<Cluster> corrected) {

        /** Returns the corrected entry of a Kafka cluster if it has addresses that the stated one lacks. */
        Optional<Cluster> findEntryWithUnlistedBrokers(Cluster stated) {
            return corrected.filter(entry -> entry.kind() == ClusterKind.KAFKA
                    && !collectAddresses(stated).containsAll(collectAddresses(entry)));
        }

        private static Set<String> collectAddresses(Cluster cluster) {
            return cluster.datacenters().stream()
                    .flatMap(datacenter -> datacenter.nodes(cluster.name()).stream())
                    .flatMap(node -> node.address().stream())
                    .collect(Collectors.toSet());
        }
    }

    private DiscoveredEntry(ResolvedCluster stored, Cluster live, HostResolver resolver) {
        this.own = stored.own();
        this.live = live;
        this.plannedNames = stored.effective().newDatacenters().stream()
                .map(Datacenter::name)
                .collect(Collectors.toSet());
        this.directory = new NodeDirectory(stored.effective(), resolver);
        own.datacenters().forEach(datacenter -> nodeNames.addAll(datacenter.nodeNames(own.name())));
    }

    static Comparison compare(ResolvedCluster stored, Cluster live, HostResolver resolver) {
        DiscoveredEntry entry = new DiscoveredEntry(stored, live, resolver);
        try {
            Cluster corrected = entry.correct();
            return new Comparison(
                    List.copyOf(entry.differences),
                    Optional.of(corrected).filter(cluster -> !entry.differences.isEmpty()));
        } catch (IllegalArgumentException e) {
            entry.differences.add("cannot be adopted: " + e.getMessage());
            return new Comparison(List.copyOf(entry.differences), Optional.empty());
        }
    }

    private Cluster correct() {
        ClusterProfile profile =
                new ClusterProfile(own.name(), correctVersion(), own.profile().standing(), correctSize());
        List<Datacenter> datacenters = own.match(cassandra -> correctRing(), kafka -> correctBrokers());
        Optional<MigrationTarget> target = own.target()
                .map(stated -> stated.withDatacenters(stated.datacenters().stream()
                        .map(planned -> new TargetDatacenter(
                                planned.datacenter(),
                                planned.replaces().map(name -> newNames.getOrDefault(name, name)),
                                planned.diskSize()))
                        .toList()));
        Map<String, String> labels = new TreeMap<>();
        own.labels().forEach((label, value) -> labels.put(renameLabel(label), value));
        Optional.ofNullable(labels.remove(UndiscoveredFact.LABEL))
                .ifPresent(facts -> differences.add(facts + ": unknown in the inventory"));
        return own.<Cluster>match(
                        cassandra -> new CassandraCluster(profile, datacenters, own.access(), target),
                        kafka -> new KafkaCluster(profile, datacenters, own.access(), target, correctMetadata()))
                .withLabels(labels);
    }

    private String renameLabel(String label) {
        return TargetField.findByLabel(label)
                .flatMap(field -> Optional.ofNullable(newNames.get(label.substring(label.indexOf('/') + 1)))
                        .map(field::labelFor))
                .orElse(label);
    }

    /** Kafka reveals only its major and minor version, and sometimes only that of its protocol. */
    private String correctVersion() {
        if (UndiscoveredFact.VERSION.isOpenIn(own)) {
            differences.add("discovered version: " + live.version());
            return live.version();
        }
        if ((own.version() + ".").startsWith(live.version() + ".")
                || live.labels().containsKey("version-guessed-from")) {
            return own.version();
        }
        noteDifference("version", own.version(), live.version());
        return live.version();
    }

    private Optional<ByteSize> correctSize() {
        Optional<ByteSize> measured = live.dataSize().filter(size -> own.dataSize()
                .filter(stated -> Math.abs(stated.bytes() - size.bytes()) <= SIZE_TOLERANCE * stated.bytes())
                .isEmpty());
        measured.ifPresent(size ->
                noteDifference("data", own.dataSize().map(ByteSize::toString).orElse("unknown"), size));
        return measured.or(own::dataSize);
    }

    /** Keeps the stated ZooKeeper servers, because Convoy may have to reach them at other addresses than the brokers do. */
    private Optional<KafkaMetadata> correctMetadata() {
        Function<KafkaMetadata, String> describe =
                metadata -> metadata.mode().name().toLowerCase(Locale.ROOT)
                        + metadata.chroot().map(" at "::concat).orElse("");
        Optional<KafkaMetadata> stated = own.findMetadata();
        return live.findMetadata()
                .map(found -> {
                    noteDifference("metadata", stated.map(describe).orElse("unknown"), describe.apply(found));
                    return stated.filter(known -> known.mode() == found.mode())
                            .map(known -> new KafkaMetadata(
                                    known.mode(),
                                    known.servers(),
                                    found.chroot(),
                                    known.sharedWith(),
                                    known.credentials(),
                                    known.tls()))
                            .orElse(found);
                })
                .or(() -> stated);
    }

    private List<Datacenter> correctRing() {
        List<Datacenter> running = new ArrayList<>(live.datacenters());
        running.removeIf(datacenter -> plannedNames.contains(datacenter.name()));
        Datacenter first = own.datacenters().get(0);
        if (UndiscoveredFact.NODES.isOpenIn(own)
                && own.datacenters().size() == 1
                && first.region().equals(Datacenter.UNKNOWN)) {
            // The entry names no region that could be given to the wrong datacenter.
            return running.stream()
                    .map(found -> correctDatacenter(first, found.name(), found.nodes(live.name())))
                    .toList();
        }
        List<Datacenter> unmatched = new ArrayList<>(own.datacenters());
        Map<Datacenter, Datacenter> matches = new HashMap<>();
        List<BiPredicate<Datacenter, Datacenter>> criteria = List.of(
                (stated, found) -> stated.name().equalsIgnoreCase(found.name()),
                (stated, found) -> found.nodes(live.name()).stream()
                        .anyMatch(node -> findStatedNode(stated, node).isPresent()),
                // The EC2 snitch calls us-east-1 "us-east".
                (stated, found) -> stated.region().equals(found.name() + "-1")
                        || found.name()
                                .toLowerCase(Locale.ROOT)
                                .replace('_', '-')
                                .contains(stated.region()),
                (stated, found) -> unmatched.size() == 1 && running.size() == 1);
        for (BiPredicate<Datacenter, Datacenter> criterion : criteria) {
            for (Datacenter stated : List.copyOf(unmatched)) {
                List<Datacenter> candidates = running.stream()
                        .filter(found -> criterion.test(stated, found))
                        .toList();
                if (candidates.size() == 1) {
                    matches.put(stated, candidates.get(0));
                    running.removeAll(candidates);
                    unmatched.remove(stated);
                }
            }
        }
        if (!running.isEmpty() || !unmatched.isEmpty()) {
            noteDifference("datacenters", describeDatacenters(own), describeDatacenters(live));
            throw new IllegalArgumentException(
                    "Cassandra does not report regions. Give each datacenter a row with its name and region");
        }
        return own.datacenters().stream()
                .map(stated -> {
                    Datacenter found = Objects.requireNonNull(matches.get(stated));
                    return correctDatacenter(stated, found.name(), found.nodes(live.name()));
                })
                .toList();
    }

    private static String describeDatacenters(Cluster cluster) {
        return cluster.datacenters().stream()
                .map(datacenter -> datacenter.name() + " (" + datacenter.nodeCount() + ")")
                .collect(Collectors.joining(" and "));
    }

    private List<Datacenter> correctBrokers() {
        Map<Datacenter, List<Node>> brokers = live.datacenters().get(0).nodes(live.name()).stream()
                .filter(broker -> directory
                        .findNode(broker.address().orElseThrow())
                        .filter(NodeDirectory.Entry::isNew)
                        .isEmpty())
                .collect(Collectors.groupingBy(this::locateBroker));
        return own.datacenters().stream()
                .map(stated -> correctDatacenter(stated, stated.name(), brokers.getOrDefault(stated, List.of())))
                .toList();
    }

    private Datacenter locateBroker(Node broker) {
        return Stream.<Predicate<Datacenter>>of(
                        stated -> true,
                        stated -> findStatedNode(stated, broker).isPresent(),
                        stated -> stated.racks().contains(broker.rack())
                                || broker.rack().startsWith(stated.region()))
                .map(criterion -> own.datacenters().stream().filter(criterion).toList())
                .filter(candidates -> candidates.size() == 1)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "neither its address nor its rack says in which datacenter " + broker.name() + " is"))
                .get(0);
    }

    private Datacenter correctDatacenter(Datacenter stated, String name, List<Node> found) {
        newNames.put(stated.name(), name);
        noteDifference("datacenter", stated.name(), name);
        if (!UndiscoveredFact.NODES.isOpenIn(own)) {
            noteDifference("nodes of " + name, stated.nodeCount(), found.size());
        }
        List<Node> nodes =
                found.stream().map(node -> correctNode(stated, name, node)).toList();
        List<Node> before = stated.nodes(own.name());
        List<String> absent = before.stream()
                .filter(node -> node.address().isPresent()
                        && nodes.stream().noneMatch(other -> other.name().equals(node.name())))
                .map(Node::name)
                .toList();
        List<String> unlisted = nodes.stream()
                .filter(node -> !before.contains(node))
                .map(node -> node.address().orElseThrow() + " in " + node.rack())
                .toList();
        if (!unlisted.isEmpty()) {
            differences.add("discovered in " + name + ": " + Texts.abbreviateList(unlisted, 6));
        }
        if (!absent.isEmpty()) {
            differences.add("not found in " + name + ": " + Texts.abbreviateList(absent, 6));
            if (own.kind() == ClusterKind.KAFKA) {
                throw new IllegalArgumentException(
                        "Kafka does not list a broker that is down. Start it, or remove it from the inventory");
            }
        }
        return new Datacenter(
                name,
                stated.provider(),
                stated.region(),
                unlisted.isEmpty() && nodes.size() == before.size() ? stated.layout() : new NamedNodes(nodes),
                stated.controllers().map(layout -> new NamedNodes(stated.controllerNodes(own.name()))));
    }

    private Node correctNode(Datacenter stated, String datacenter, Node found) {
        List<String> sizes = stated.nodeSizes().distinct().toList();
        return findStatedNode(stated, found)
                .map(known -> new Node(
                        known.name(),
                        known.address().or(found::address),
                        found.rack().equals("unknown") ? known.rack() : found.rack(),
                        known.nodeSize()))
                .orElseGet(() -> new Node(
                        chooseName(datacenter, found),
                        found.address(),
                        found.rack(),
                        sizes.stream().filter(size -> sizes.size() == 1).findFirst()));
    }

    /** A provisioner may find a machine by its name, so no node takes over the name of another. */
    private String chooseName(String datacenter, Node found) {
        Stream<String> numbered =
                Stream.iterate(1, number -> number + 1).map(number -> own.name() + "-" + datacenter + "-" + number);
        return Stream.concat(Stream.of(found.name()).filter(name -> own.kind() == ClusterKind.KAFKA), numbered)
                .filter(nodeNames::add)
                .findFirst()
                .orElseThrow();
    }

    private Optional<Node> findStatedNode(Datacenter stated, Node found) {
        String address = found.address().orElseThrow();
        String name = directory.findNode(address).map(NodeDirectory.Entry::name).orElse(address);
        return stated.nodes(own.name()).stream()
                .filter(node -> node.name().equalsIgnoreCase(name))
                .findFirst();
    }

    private void noteDifference(String subject, Object stated, Object found) {
        if (!stated.equals(found)) {
            differences.add(subject + ": " + stated + " in the inventory, " + found + " running");
        }
    }
}
