package io.convoy.lab.nodes;

import io.convoy.common.base.ClusterName;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.files.PathLocks;
import io.convoy.lab.servers.ServerKind;
import io.convoy.migration.provision.NodeOrder;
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
 * The directory that holds the files of one lab (a set of local test servers), laid out as {@code
 * <root>/<cluster>/<node>}. Any process with access to it can manage the lab's nodes.
 */
public record LabDirectory(Path root) {

    public LabDirectory {
        root = root.toAbsolutePath().normalize();
    }

    /** Returns every node that has a directory, running or not, ordered by cluster and name. */
    public List<LabNode> nodes() {
        return listSubdirectories(root)
                .flatMap(LabDirectory::listSubdirectories)
                .flatMap(path -> loadNode(new LabNodeDirectory(path)).stream())
                .toList();
    }

    public Optional<LabNode> findNode(String cluster, String name) {
        return loadNode(nodeDirectoryOf(cluster, name));
    }

    /**
     * Writes a node's specification ({@code order}) to the node's directory and returns the node. An existing node
     * keeps its address. A new node gets the specified address, or else a free one from its cluster's range of loopback
     * addresses.
     */
    LabNode registerNode(NodeOrder order) {
        LabNodeDirectory directory = nodeDirectoryOf(order.cluster().value(), order.node());
        return PathLocks.withLock(
                root.resolve("addresses"),
                () -> storeDescription(
                        order,
                        directory,
                        loadNode(directory)
                                .map(LabNode::address)
                                .or(order::address)
                                .orElseGet(() -> assignAddress(order))));
    }

    /** Registers a node that is not running with a free address. If it exists, it keeps its data. */
    public LabNode registerAtNewAddress(NodeOrder order) {
        LabNodeDirectory directory = nodeDirectoryOf(order.cluster().value(), order.node());
        return PathLocks.withLock(
                root.resolve("addresses"), () -> storeDescription(order, directory, assignAddress(order)));
    }

    private LabNode storeDescription(NodeOrder order, LabNodeDirectory directory, String address) {
        NodeDescription description = NodeDescription.of(withImageSettings(order), address);
        directory.create();
        LabFiles.writeAtomically(directory.descriptionFile(), description);
        return new LabNode(description, directory);
    }

    /**
     * The default settings of a cluster's nodes, which a node's own specification can override. They simulate the
     * settings built into a team's machine image.
     */
    record MachineImage(Map<String, String> settings) {}

    /** Sets the default settings for every node of the cluster that any process creates from now on, except ZooKeeper servers. */
    public void setMachineImage(ClusterName cluster, Map<String, String> settings) {
        LabFiles.writeAtomically(machineImageFile(cluster), new MachineImage(settings));
    }

    private Path machineImageFile(ClusterName cluster) {
        return root.resolve(cluster + ".image.json");
    }

    private NodeOrder withImageSettings(NodeOrder order) {
        Map<String, String> settings = new TreeMap<>(order.settings());
        LabFiles.read(machineImageFile(order.cluster()), MachineImage.class)
                .filter(image -> !order.software().equals("zookeeper"))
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

    private String assignAddress(NodeOrder order) {
        List<String> contacts = ServerKind.find(order.software())
                .map(kind -> kind.contactAddresses(order.settings()))
                .orElse(List.of());
        return new LoopbackAddresses(nodes().stream().map(LabNode::description).toList())
                .assignAddress(order.cluster().value(), order.placement().datacenter(), contacts);
    }

    Path ownerFile() {
        return root.resolve("owner.json");
    }

    private LabNodeDirectory nodeDirectoryOf(String cluster, String node) {
        return new LabNodeDirectory(root.resolve(cluster).resolve(node));
    }

    private static Optional<LabNode> loadNode(LabNodeDirectory directory) {
        return LabFiles.read(directory.descriptionFile(), NodeDescription.class)
                .map(description -> new LabNode(description, directory));
    }

    private static Stream<Path> listSubdirectories(Path directory) {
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
