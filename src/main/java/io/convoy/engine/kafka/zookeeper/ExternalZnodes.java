package io.convoy.engine.kafka.zookeeper;

import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.plan.model.KafkaStep.CleanMetadata;
import io.convoy.migration.plan.model.PlannedServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the znodes of a ZooKeeper ensemble that do not belong to a given Kafka cluster. */
public final class ExternalZnodes {

    private static final String SYSTEM_ZNODE = "zookeeper";

    /** The znodes that a Kafka cluster without a chroot keeps directly below the root. */
    private static final Set<String> KAFKA_ROOT_ZNODES = Set.of(
            "admin",
            "brokers",
            "cluster",
            "config",
            "consumers",
            "controller",
            "controller_epoch",
            "delegation_token",
            "feature",
            "isr_change_notification",
            "kafka-acl",
            "kafka-acl-changes",
            "kafka-acl-extended",
            "kafka-acl-extended-changes",
            "latest_producer_id_block",
            "log_dir_event_notification",
            "migration");

    private ExternalZnodes() {}

    /**
     * Returns, for each path that the step would delete from the new ensemble, whether it still exists in the old
     * ensemble ({@code step.others()}), from which the new one was copied. Convoy's own temporary test znodes are
     * skipped.
     */
    public static Map<String, Boolean> findOriginals(Cluster cluster, CleanMetadata step) {
        ZooKeeperAccess access = ZooKeeperAccess.of(cluster);
        List<String> externalPaths;
        try (ZnodeClient newEnsemble = ZnodeClient.connect(
                access,
                step.servers().stream().map(PlannedServer::parsedEndpoint).toList())) {
            externalPaths = findPaths(newEnsemble, step.chroot());
        }
        Map<String, Boolean> existsInOldEnsemble = new TreeMap<>();
        if (!externalPaths.isEmpty()) {
            try (ZnodeClient oldEnsemble = ZnodeClient.connect(
                    access, step.others().stream().map(Endpoint::parse).toList())) {
                oldEnsemble.sync();
                externalPaths.stream()
                        .filter(path -> !path.startsWith(SeparationProbe.PROBE_PREFIX))
                        .forEach(path -> existsInOldEnsemble.put(path, oldEnsemble.exists(path)));
            }
        }
        return existsInOldEnsemble;
    }

    /**
     * Returns the topmost znodes that belong neither to this Kafka cluster nor to ZooKeeper itself. It examines each
     * level from the root down to the cluster's chroot.
     */
    static List<String> findPaths(ZnodeClient znodes, String chroot) {
        List<String> externalPaths = new ArrayList<>();
        String parent = "/";
        for (String segment : chroot.substring(1).split("/", -1)) {
            List<String> children = znodes.listChildren(parent);
            // The root always has ZooKeeper's own znode, and every other level leads to the chroot.
            if (children.isEmpty() && (parent.equals("/") || znodes.exists(parent))) {
                throw new UnreachableKafkaException("ZooKeeper lists no znode below " + parent);
            }
            for (String child : children) {
                if (!belongsToClusterOrZooKeeper(child, segment, parent)) {
                    externalPaths.add(childPath(parent, child));
                }
            }
            parent = childPath(parent, segment);
        }
        return externalPaths;
    }

    /** Returns whether deleting the path with its descendants leaves the znodes of the cluster and of ZooKeeper alone. */
    public static boolean isExternal(String path, String chroot) {
        String root = path.split("/", -1)[1];
        if (root.isEmpty() || root.equals(SYSTEM_ZNODE)) {
            return false;
        }
        return chroot.equals("/")
                ? !KAFKA_ROOT_ZNODES.contains(root)
                : !(path + "/").startsWith(chroot + "/") && !chroot.startsWith(path + "/");
    }

    private static boolean belongsToClusterOrZooKeeper(String child, String segment, String parent) {
        boolean isSystemZnode = parent.equals("/") && child.equals(SYSTEM_ZNODE);
        return isSystemZnode || (segment.isEmpty() ? KAFKA_ROOT_ZNODES.contains(child) : child.equals(segment));
    }

    private static String childPath(String parent, String child) {
        return parent.equals("/") ? "/" + child : parent + "/" + child;
    }
}
