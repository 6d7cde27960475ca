package io.convoy.kafka.managed;

import java.util.regex.Pattern;

/**
 * Detects a cluster that Strimzi runs. Topic names are not used for this, because MirrorMaker may have copied them to a
 * cluster that Strimzi does not run.
 */
final class StrimziTraces {

    /** Matches the host name of a pod behind Strimzi's broker service. Clients outside Kubernetes see other names. */
    private static final Pattern HOST = Pattern.compile(".*\\.[a-z0-9-]+-kafka-brokers(\\..*)?");

    /** The name of the inter-broker listener in every Strimzi version since 0.21. */
    private static final String REPLICATION = "REPLICATION-9091";

    private static final Pattern DIRECTORY = Pattern.compile("/var/lib/kafka/data(-\\d+)?/kafka-log\\d+");

    private static final Pattern METRICS = Pattern.compile("strimzi\\.cruisecontrol\\..*");

    private StrimziTraces() {}

    static boolean isSeen(ServiceTraces traces) {
        return traces.listeners().contains(REPLICATION) || traces.hasDirectory(DIRECTORY) || traces.hasHost(HOST);
    }

    static boolean hasCruiseControl(ServiceTraces traces) {
        return traces.hasTopic(METRICS);
    }
}
