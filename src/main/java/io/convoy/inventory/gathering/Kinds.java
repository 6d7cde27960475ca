package io.convoy.inventory.gathering;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Infers from a name whether it denotes Cassandra or Kafka nodes, as opposed to auxiliary services such as Kafka
 * Connect.
 */
public final class Kinds {

    private static final List<String> KINDS = List.of("cassandra", "kafka");

    private static final List<String> OTHERS = List.of(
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
    private static final Pattern OTHER_WORDS = Pattern.compile("(?<![a-z])(rest|web|init|setup|create|lag)(?![a-z])");

    /** Matches other software that commonly appears in lists of machines and services. */
    private static final Pattern OTHER_SOFTWARE = Pattern.compile(
            "(?i)\\b(postgres\\w*|mysql|maria\\w*|oracle|mssql|sql server|redis|valkey|memcached|mongo\\w*|couch\\w*|elastic\\w*"
                    + "|opensearch|solr|clickhouse|scylla\\w*|hbase|hadoop|spark|flink|neo4j|influx\\w*|rabbitmq|activemq|pulsar|nats"
                    + "|redpanda|etcd|consul|vault|nginx|haproxy|jenkins|grafana|prometheus|cadence|zookeeper|zk)\\b");

    private static final Pattern WORD = Pattern.compile("(?i)(?<![a-z])(cassandra|kafka)(?![a-z])");

    private static final int LONGEST = 256;

    private Kinds() {}

    public static Optional<String> in(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (name.length() > LONGEST || isOther(name)) {
            return Optional.empty();
        }
        return KINDS.stream().filter(lower::contains).findFirst();
    }

    /** Returns the kind of cluster that a product name such as {@code Apache Cassandra} or {@code MSK} denotes. */
    static Optional<String> named(String text) {
        String lower = text.toLowerCase(Locale.ROOT).strip();
        if (lower.equals("c*")) {
            return Optional.of("cassandra");
        }
        if (lower.equals("msk") || lower.equals("amazon msk")) {
            return Optional.of("kafka");
        }
        return text.length() <= LONGEST && WORD.matcher(text).find() ? in(text) : Optional.empty();
    }

    /** Returns whether the text names unrelated software, or an auxiliary service of Cassandra or Kafka. */
    public static boolean isOtherSoftware(String text) {
        return text.length() <= LONGEST
                && named(text).isEmpty()
                && (OTHER_SOFTWARE.matcher(text).find() || (WORD.matcher(text).find() && isOther(text)));
    }

    /** Returns whether the name denotes an auxiliary service, such as {@code kafka_connect}. */
    public static boolean isOther(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return OTHERS.stream().anyMatch(lower::contains)
                || OTHER_WORDS.matcher(lower).find();
    }
}
