package io.convoy.inventory.gathering;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Infers from a name whether it denotes Cassandra or Kafka nodes, as opposed to auxiliary services such as Kafka
 * Connect.
 */
public final class ClusterKindDetector {

    private static final List<String> KINDS = List.of("cassandra", "kafka");

    private static final List<String> AUXILIARY_FRAGMENTS = List.of(
            "connect",
            "schema",
            "registry",
            "zookeeper",
            "ksql",
            "controller",
            "control_center",
            "controlcenter",
            "exporter",
            "mirror",
            "manager",
            "monitor",
            "reaper",
            "client",
            "bastion",
            "-ui",
            "_ui",
            "cruise",
            "akhq",
            "medusa",
            "stargate");

    /**
     * Markers of auxiliary services that must match as whole words, because they also occur in words such as {@code
     * webshop}, {@code trinity} and {@code flagship}.
     */
    private static final Pattern AUXILIARY_WORDS =
            Pattern.compile("(?<![a-z])(rest|web|init|setup|create|lag)(?![a-z])");

    /** Matches other software that commonly appears in lists of machines and services. */
    private static final Pattern OTHER_SOFTWARE = Pattern.compile(
            "(?i)\\b(postgres\\w*|mysql|maria\\w*|oracle|mssql|sql server|redis|valkey|memcached|mongo\\w*|couch\\w*|elastic\\w*"
                    + "|opensearch|solr|clickhouse|scylla\\w*|hbase|hadoop|spark|flink|neo4j|influx\\w*|rabbitmq|activemq|pulsar|nats"
                    + "|redpanda|etcd|consul|vault|nginx|haproxy|jenkins|grafana|prometheus|cadence|zookeeper|zk)\\b");

    private static final Pattern KIND_WORD = Pattern.compile("(?i)(?<![a-z])(cassandra|kafka)(?![a-z])");

    private static final int MAX_LENGTH = 256;

    private ClusterKindDetector() {}

    public static Optional<String> findInName(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        if (name.length() > MAX_LENGTH || isAuxiliaryService(name)) {
            return Optional.empty();
        }
        return KINDS.stream().filter(lowerCase::contains).findFirst();
    }

    /** Returns the kind of cluster that a product name such as {@code Apache Cassandra} or {@code MSK} denotes. */
    static Optional<String> parseKindName(String text) {
        String lowerCase = text.toLowerCase(Locale.ROOT).strip();
        if (lowerCase.equals("c*")) {
            return Optional.of("cassandra");
        }
        if (lowerCase.equals("msk") || lowerCase.equals("amazon msk")) {
            return Optional.of("kafka");
        }
        return text.length() <= MAX_LENGTH && KIND_WORD.matcher(text).find() ? findInName(text) : Optional.empty();
    }

    /**
     * Returns whether the text names software other than Cassandra and Kafka themselves. Their auxiliary services, such
     * as Kafka Connect, count as other software.
     */
    public static boolean isOtherSoftware(String text) {
        return text.length() <= MAX_LENGTH
                && parseKindName(text).isEmpty()
                && (OTHER_SOFTWARE.matcher(text).find()
                        || (KIND_WORD.matcher(text).find() && isAuxiliaryService(text)));
    }

    /** Returns whether the name denotes an auxiliary service, such as {@code kafka_connect}. */
    public static boolean isAuxiliaryService(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return AUXILIARY_FRAGMENTS.stream().anyMatch(lowerCase::contains)
                || AUXILIARY_WORDS.matcher(lowerCase).find();
    }
}
