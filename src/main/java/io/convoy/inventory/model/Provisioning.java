package io.convoy.inventory.model;

import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The operator's choices for creating a cluster's new nodes and retiring its old ones.
 *
 * @param provisioner the name of a provisioner in the server's configuration; if empty, the server's default is used
 * @param version the software version of the new nodes; if empty, the source's version is used
 * @param settings the Cassandra or Kafka settings that deliberately differ from the source; nested keys are joined by
 *     dots
 * @param keepOldData how long the old nodes keep their data after the move; if empty, the run deletes it
 */
public record Provisioning(
        Optional<String> provisioner,
        Optional<String> version,
        Map<String, String> settings,
        Optional<Duration> keepOldData) {

    public static final Provisioning DEFAULT = new Provisioning(Optional.empty(), Optional.empty(), Map.of());

    /**
     * The key prefix that marks an entry of {@code settings} as meant for a Kafka cluster's new ZooKeeper servers
     * rather than its brokers.
     */
    public static final String ZOOKEEPER_PREFIX = "zoo.cfg/";

    /** The key prefix that marks a setting as an entry of a Cassandra node's rack file. */
    public static final String RACK_FILE_PREFIX = "cassandra-rackdc.properties/";

    /** The key prefix that marks a setting as a section of a node's JAAS file, as in {@code jaas.conf/Client}. */
    public static final String JAAS_PREFIX = "jaas.conf/";

    /**
     * Matches a secret reference such as {@code ${env:NAME}} in a setting's value. Convoy passes it on unresolved; the
     * tool or operator that creates the node resolves it there.
     */
    public static final Pattern SECRET_REFERENCE =
            Pattern.compile("\\$\\{(env:[A-Za-z_][A-Za-z0-9_]*|file:/[^}\\p{Cntrl}]+)}");

    private static final Pattern SECRET_KEY = Pattern.compile(
            "(?i)(.*[._/])?(.*password|.*secret|passphrase|jaas\\.config|keystore\\.key|private_key|secret\\.key|master\\.key"
                    + "|superDigest|jaas\\.conf/\\w+)");

    public Provisioning {
        provisioner.ifPresent(ValueSyntax::requireIdentifier);
        version.ifPresent(ValueSyntax::requireVersion);
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    public Provisioning(Optional<String> provisioner, Optional<String> version, Map<String, String> settings) {
        this(provisioner, version, settings, Optional.empty());
    }

    /**
     * Returns the provisioner, version and settings that the cluster's migration target specifies for new nodes, or the
     * defaults if the cluster has no target.
     */
    public static Provisioning of(Cluster cluster) {
        return cluster.target().map(MigrationTarget::provisioning).orElse(DEFAULT);
    }

    /** Returns the settings for {@code cassandra.yaml} or {@code server.properties}. */
    public Map<String, String> serverSettings() {
        Map<String, String> selected = new TreeMap<>(settings);
        selected.keySet().removeIf(key -> key.startsWith(ZOOKEEPER_PREFIX));
        return selected;
    }

    /** Returns the settings for {@code zoo.cfg}, without their prefix. */
    public Map<String, String> zooKeeperSettings() {
        Map<String, String> selected = new TreeMap<>();
        settings.forEach((key, value) -> {
            if (key.startsWith(ZOOKEEPER_PREFIX)) {
                selected.put(key.substring(ZOOKEEPER_PREFIX.length()), value);
            }
        });
        return selected;
    }

    /** Returns whether the value of this setting is, or contains, a password or a key. */
    public static boolean isSecret(String key) {
        return SECRET_KEY.matcher(key).matches();
    }

    /**
     * Returns the environment variable reference that replaces a secret setting when the old nodes' configuration is
     * copied into a request for new nodes. For example, {@code ssl.key.password} yields {@code
     * ${env:SSL_KEY_PASSWORD}}.
     */
    public static String secretPlaceholder(String key) {
        return "${env:" + key.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_") + "}";
    }

    public static boolean hasSecretReference(String value) {
        return SECRET_REFERENCE.matcher(value).find();
    }
}
