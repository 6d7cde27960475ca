package io.convoy.cassandra.leases;

import io.convoy.cassandra.link.JmxNode;
import io.convoy.cassandra.link.StorageService;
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
final class SendingLimits {

    static final List<String> GENERAL =
            List.of("StreamThroughputMebibytesPerSec", "EntireSSTableStreamThroughputMebibytesPerSec");
    static final List<String> ACROSS =
            List.of("InterDCStreamThroughputMebibytesPerSec", "EntireSSTableInterDCStreamThroughputMebibytesPerSec");

    private static final ObjectName BEAN = StorageService.bean("org.apache.cassandra.db:type=StorageService");

    private static final double MEBIBYTES_IN_A_MEGABIT = 1_000_000.0 / 8 / 1024 / 1024;

    private final JmxNode node;

    SendingLimits(JmxNode node) {
        this.node = node;
    }

    Map<String, Double> read() {
        return node.ask(beans -> {
            Map<String, Double> limits = new TreeMap<>();
            for (String name : Stream.concat(GENERAL.stream(), ACROSS.stream()).toList()) {
                limits.put(name, ((Number) beans.getAttribute(BEAN, name + "AsDouble")).doubleValue());
            }
            return limits;
        });
    }

    void write(Map<String, Double> limits) {
        boolean unused = node.ask(beans -> {
            for (Map.Entry<String, Double> limit : limits.entrySet()) {
                write(beans, limit.getKey(), limit.getValue());
            }
            return true;
        });
    }

    /**
     * Writes one limit. The MBeans accept only integers, so a fractional value, such as the old default of 200 Mbit/s,
     * is written in Mbit/s.
     */
    private static void write(MBeanServerConnection beans, String name, double mebibytes)
            throws IOException, JMException {
        long whole = Math.round(mebibytes);
        boolean isWhole = Math.abs(mebibytes - whole) < 0.01;
        if (isWhole || name.startsWith("Entire")) {
            beans.setAttribute(BEAN, new Attribute(name, (int) Math.max(mebibytes > 0 ? 1 : 0, whole)));
        } else {
            beans.setAttribute(BEAN, new Attribute(name.replace("MebibytesPerSec", "MbitPerSec"), (int)
                    Math.round(mebibytes / MEBIBYTES_IN_A_MEGABIT)));
        }
    }
}
