package io.convoy.lab.nodes;

import io.convoy.base.ClusterName;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.PathLocks;
import io.convoy.lab.files.RecordedProcess;
import io.convoy.lab.software.LabHome;
import io.convoy.provision.NodeOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * A lab that this process owns. Closing it, or pressing Ctrl-C, kills every node in the lab's directory, regardless of
 * which process started the node. If the owner is killed, the next process that opens a lab with the same home kills
 * the leftover nodes.
 */
public final class Lab implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(Lab.class);

    private final LabHome home;
    private final LabDirectory directory;
    private final Thread shutdownHook;

    private Lab(LabHome home, LabDirectory directory) {
        this.home = home;
        this.directory = directory;
        this.shutdownHook = new Thread(this::killNodes, "lab-end");
    }

    /**
     * Takes ownership of a lab and kills the nodes that dead owners left. Throws {@link LabException} if another owner
     * is alive.
     */
    public static Lab open(LabHome home, Path root) {
        LabDirectory directory = new LabDirectory(root);
        LabRegistry registry = new LabRegistry(home);
        registry.cleanUpAbandonedLabs();
        PathLocks.withLock(directory.ownerFile(), () -> claimOwnership(directory));
        registry.add(directory);
        Lab lab = new Lab(home, directory);
        Runtime.getRuntime().addShutdownHook(lab.shutdownHook);
        lab.killNodes();
        return lab;
    }

    private static void claimOwnership(LabDirectory directory) {
        Optional<RecordedProcess> owner = LabFiles.read(directory.ownerFile(), RecordedProcess.class);
        if (owner.filter(RecordedProcess::isAlive).isPresent()) {
            throw new LabException("The lab in %s belongs to process %d, which runs; end it or use another directory"
                    .formatted(directory.root(), owner.get().pid()));
        }
        LabFiles.writeAtomically(directory.ownerFile(), RecordedProcess.current());
    }

    public LabHome home() {
        return home;
    }

    public LabDirectory directory() {
        return directory;
    }

    /**
     * Defines a Cassandra cluster's nodes without starting them. Orders without an address are assigned one, and data
     * from an earlier run is reused.
     */
    public LabCluster defineCassandraCluster(ClusterName name, List<NodeOrder> orders) {
        return defineCluster(name, orders);
    }

    /**
     * Defines a Kafka cluster's brokers and controllers without starting them, like {@link #defineCassandraCluster}.
     */
    public LabCluster defineKafkaCluster(ClusterName name, List<NodeOrder> orders) {
        return defineCluster(name, orders);
    }

    /**
     * Defines the servers of a ZooKeeper ensemble. The name is that of the cluster in whose directory they are stored.
     */
    public LabCluster defineZooKeeperEnsemble(ClusterName name, List<NodeOrder> orders) {
        return defineCluster(name, orders);
    }

    private LabCluster defineCluster(ClusterName name, List<NodeOrder> orders) {
        return new LabCluster(
                name, home, orders.stream().map(directory::registerNode).toList());
    }

    /** Returns a provisioner for this lab. A provisioner in another process with the same directory is equivalent. */
    public LabProvisioner provisioner() {
        return new LabProvisioner(home, directory.root());
    }

    /** Kills every node and deletes its files. */
    public void deleteAllNodes() {
        directory.nodes().forEach(LabNode::retire);
    }

    /** Kills every node and gives up ownership. The nodes' data is kept. */
    @Override
    public void close() {
        killNodes();
        LabFiles.deleteTree(directory.ownerFile());
        new LabRegistry(home).remove(directory);
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }

    private void killNodes() {
        killNodes(directory);
    }

    /**
     * Kills all nodes in parallel. A graceful shutdown takes several seconds per node, and the lab's data has no value.
     */
    static void killNodes(LabDirectory directory) {
        directory.nodes().parallelStream().filter(LabNode::isRunning).forEach(node -> {
            LOG.infof("Killing %s", node);
            node.process().kill();
        });
    }
}
