package io.convoy.engine.cassandra.leases;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.JmxNode;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.model.NodeFeature;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;

/**
 * Reads and writes a node's outbound stream limits in MiB/s, where 0 means unlimited. Entire-SSTable streaming has
 * separate limits. Streams to another datacenter are subject to both the inter-datacenter and the general limits.
 */
final class NodeStreamLimits {

    static final List<String> GENERAL_ATTRIBUTES =
            List.of("StreamThroughputMebibytesPerSec", "EntireSSTableStreamThroughputMebibytesPerSec");
    static final List<String> INTER_DC_ATTRIBUTES =
            List.of("InterDCStreamThroughputMebibytesPerSec", "EntireSSTableInterDCStreamThroughputMebibytesPerSec");

    private static final ObjectName STORAGE_SERVICE =
            StorageService.toObjectName("org.apache.cassandra.db:type=StorageService");

    private static final double MEBIBYTES_PER_MEGABIT = 1_000_000.0 / 8 / 1024 / 1024;

    private final JmxNode node;

    private final boolean hasOnlyMegabitLimits;

    NodeStreamLimits(ClusterConnections clusterConnections, String address) {
        this.node = clusterConnections.jmxNode(address);
        this.hasOnlyMegabitLimits = !clusterConnections.capabilities(address).has(NodeFeature.ENTIRE_SSTABLE_LIMITS);
    }

    Map<String, Double> readLimits() {
        return node.call(beans -> {
            Map<String, Double> limits = new TreeMap<>();
            if (hasOnlyMegabitLimits) {
                for (String name : List.of(GENERAL_ATTRIBUTES.get(0), INTER_DC_ATTRIBUTES.get(0))) {
                    limits.put(
                            name,
                            ((Number) beans.getAttribute(STORAGE_SERVICE, toMegabitName(name))).intValue()
                                    * MEBIBYTES_PER_MEGABIT);
                }
                return limits;
            }
            for (String name : Stream.concat(GENERAL_ATTRIBUTES.stream(), INTER_DC_ATTRIBUTES.stream())
                    .toList()) {
                limits.put(name, ((Number) beans.getAttribute(STORAGE_SERVICE, name + "AsDouble")).doubleValue());
            }
            return limits;
        });
    }

    @NeedsNoProof("It changes only the speed of copies.")
    void writeLimits(Map<String, Double> limits) {
        boolean unused = node.call(beans -> {
            for (Map.Entry<String, Double> limit : limits.entrySet()) {
                if (hasOnlyMegabitLimits) {
                    beans.setAttribute(STORAGE_SERVICE, new Attribute(toMegabitName(limit.getKey()), (int)
                            Math.round(limit.getValue() / MEBIBYTES_PER_MEGABIT)));
                } else {
                    writeLimit(beans, limit.getKey(), limit.getValue());
                }
            }
            return true;
        });
    }

    /**
     * Writes one stream limit. The MBeans accept only integers, so a limit that is not a whole number of MiB/s is
     * written to the Mbit/s attribute instead, where one exists. An example is Cassandra's old default of 200 Mbit/s,
     * which is 23.84 MiB/s.
     */
    @NeedsNoProof("It changes only the speed of copies.")
    private static void writeLimit(MBeanServerConnection beans, String name, double mebibytes)
            throws IOException, JMException {
        long rounded = Math.round(mebibytes);
        boolean isWhole = Math.abs(mebibytes - rounded) < 0.01;
        if (isWhole || name.startsWith("Entire")) {
            beans.setAttribute(STORAGE_SERVICE, new Attribute(name, (int) Math.max(mebibytes > 0 ? 1 : 0, rounded)));
        } else {
            beans.setAttribute(STORAGE_SERVICE, new Attribute(name.replace("MebibytesPerSec", "MbitPerSec"), (int)
                    Math.round(mebibytes / MEBIBYTES_PER_MEGABIT)));
        }
    }

    /** Returns the attribute that holds a limit before Cassandra 4.1, where it also applies to entire SSTables. */
    private static String toMegabitName(String name) {
        return name.replace("MebibytesPerSec", "MbPerSec");
    }
}
