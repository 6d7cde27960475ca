package io.convoy.kafka.zookeeper;

import io.convoy.inventory.model.Endpoint;
import io.convoy.plan.model.KafkaStep.CleanMetadata;
import io.convoy.plan.model.PlannedServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the znodes of a ZooKeeper ensemble that do not belong to a given Kafka cluster. */
public final class ForeignZnodes {

    private static final String ZOOKEEPER = "zookeeper";

    /** The znodes that a Kafka cluster without a chroot keeps directly below the root. */
    private static final Set<String> KAFKA = Set.of(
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

    private ForeignZnodes() {}

    /** Returns, for each path that the step would delete, whether the old ensemble has that path too. */
    public static Map<String, Boolean> findOriginals(CleanMetadata step) {
        List<String> foreign;
        try (MetadataTree own =
                MetadataTree.of(step.servers().stream().map(PlannedServer::parsedEndpoint).toList())) {
            foreign = of(own, step.chroot());
        }
        Map<String, Boolean> originals = new TreeMap<>();
        if (!foreign.isEmpty()) {
            try (MetadataTree other =
                    MetadataTree.of(step.others().stream().map(Endpoint::parse).toList())) {
                other.sync();
                foreign.stream()
                        .filter(path -> !path.startsWith(SeparationProof.PROBE))
                        .forEach(path -> originals.put(path, other.exists(path)));
            }
        }
        return originals;
    }

    /** Returns the topmost paths that contain nothing of the cluster, searching from the root down to its chroot. */
    static List<String> of(MetadataTree tree, String chroot) {
        List<String> foreign = new ArrayList<>();
        String parent = "/";
        for (String step : chroot.substring(1).split("/", -1)) {
            for (String child : tree.children(parent)) {
                if (!isOwn(child, step, parent)) {
                    foreign.add(below(parent, child));
                }
            }
            parent = below(parent, step);
        }
        return foreign;
    }

    private static boolean isOwn(String child, String step, String parent) {
        boolean ofServers = parent.equals("/") && child.equals(ZOOKEEPER);
        return ofServers || (step.isEmpty() ? KAFKA.contains(child) : child.equals(step));
    }

    private static String below(String parent, String child) {
        return parent.equals("/") ? "/" + child : parent + "/" + child;
    }
}
