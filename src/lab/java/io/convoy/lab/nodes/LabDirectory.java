package io.convoy.lab.nodes;

import io.convoy.base.ClusterName;
import io.convoy.lab.files.FileGuard;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.files.NodeDirectory;
import io.convoy.lab.files.StoredFile;
import io.convoy.lab.servers.ServerKind;
import io.convoy.provision.NodeOrder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The directory of one lab, laid out as {@code <root>/<cluster>/<node>}. Any process with access to it can manage the
 * lab's nodes.
 */
public record LabDirectory(Path root) {

    public LabDirectory {
        root = root.toAbsolutePath().normalize();
    }

    /** Returns every node that has a directory, running or not, ordered by cluster and name. */
    public List<LabNode> nodes() {
        return children(root)
                .flatMap(LabDirectory::children)
                .flatMap(path -> known(new NodeDirectory(path)).stream())
                .toList();
    }

    public Optional<LabNode> node(String cluster, String name) {
        return known(directory(cluster, name));
    }

    /**
     * Stores and returns the node for an order. A known node keeps its address. A new node gets the ordered address, or
     * else one from its cluster's loopback block.
     */
    LabNode nodeFor(NodeOrder order) {
        NodeDirectory directory = directory(order.cluster().value(), order.node());
        return FileGuard.holding(root.resolve("addresses"), () -> remember(order, directory));
    }

    private LabNode remember(NodeOrder order, NodeDirectory directory) {
        String address =
                known(directory).map(LabNode::address).or(order::address).orElseGet(() -> freeAddress(order));
        NodeDescription description = NodeDescription.of(completed(order), address);
        directory.create();
        StoredFile.replace(directory.description(), description);
        return new LabNode(description, directory);
    }

    /** The default settings of a cluster's nodes, which an order can override. They model a team's machine image. */
    record Image(Map<String, String> settings) {}

    /** Sets the default settings for every node of the cluster that any process creates from now on. */
    public void configure(ClusterName cluster, Map<String, String> settings) {
        StoredFile.replace(image(cluster), new Image(settings));
    }

    private Path image(ClusterName cluster) {
        return root.resolve(cluster + ".image.json");
    }

    private NodeOrder completed(NodeOrder order) {
        Map<String, String> settings = new TreeMap<>(order.settings());
        StoredFile.read(image(order.cluster()), Image.class)
                .ifPresent(image -> image.settings().forEach(settings::putIfAbsent));
        return new NodeOrder(
                order.cluster(),
                order.node(),
                order.placement(),
                order.address(),
                order.software(),
                order.version(),
                settings);
    }

    private String freeAddress(NodeOrder order) {
        List<String> contacts = ServerKind.find(order.software())
                .map(kind -> kind.contacts(order.settings()))
                .orElse(List.of());
        return new LoopbackAddresses(nodes().stream().map(LabNode::description).toList())
                .assign(order.cluster().value(), order.placement().datacenter(), contacts);
    }

    Path owner() {
        return root.resolve("owner.json");
    }

    private NodeDirectory directory(String cluster, String node) {
        return new NodeDirectory(root.resolve(cluster).resolve(node));
    }

    private static Optional<LabNode> known(NodeDirectory directory) {
        return StoredFile.read(directory.description(), NodeDescription.class)
                .map(description -> new LabNode(description, directory));
    }

    private static Stream<Path> children(Path directory) {
        if (!Files.isDirectory(directory)) {
            return Stream.of();
        }
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(Files::isDirectory).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException("Could not list " + directory, e);
        }
    }
}
