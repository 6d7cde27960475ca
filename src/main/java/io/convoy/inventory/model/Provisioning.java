package io.convoy.inventory.model;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What the operator has chosen for a cluster's new nodes.
 *
 * @param provisioner the name of a provisioner in the server's configuration; the server's default where empty
 * @param version of the software on the new nodes; the source's where empty
 * @param settings the software's own keys that differ from the source on purpose; nested keys are joined by dots
 */
public record Provisioning(Optional<String> provisioner, Optional<String> version, Map<String, String> settings) {

    public static final Provisioning DEFAULT = new Provisioning(Optional.empty(), Optional.empty(), Map.of());

    /** Marks the settings of a Kafka cluster that are meant for its new ZooKeeper servers. */
    public static final String ZOOKEEPER_PREFIX = "zoo.cfg/";

    /** A reference in a value. Convoy never resolves it; the provisioner or the operator does, on the node. */
    public static final Pattern SECRET_REFERENCE =
            Pattern.compile("\\$\\{(env:[A-Za-z_][A-Za-z0-9_]*|file:/[^}\\p{Cntrl}]+)}");

    private static final Pattern SECRET_KEY = Pattern.compile(
            "(?i)(.*[._/])?(.*password|.*secret|passphrase|jaas\\.config|keystore\\.key|private_key|secret\\.key|master\\.key"
                    + "|superDigest)");

    public Provisioning {
        provisioner.ifPresent(Words::word);
        version.ifPresent(Words::version);
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /** The cluster's choices; the defaults for a cluster without a target. */
    public static Provisioning of(Cluster cluster) {
        return cluster.target().map(Target::provisioning).orElse(DEFAULT);
    }

    /** The settings for {@code cassandra.yaml} or {@code server.properties}. */
    public Map<String, String> serverSettings() {
        Map<String, String> selected = new TreeMap<>(settings);
        selected.keySet().removeIf(key -> key.startsWith(ZOOKEEPER_PREFIX));
        return selected;
    }

    /** The settings for {@code zoo.cfg}, without their prefix. */
    public Map<String, String> zooKeeperSettings() {
        Map<String, String> selected = new TreeMap<>();
        settings.forEach((key, value) -> {
            if (key.startsWith(ZOOKEEPER_PREFIX)) {
                selected.put(key.substring(ZOOKEEPER_PREFIX.length()), value);
            }
        });
        return selected;
    }

    /** Whether the value of this setting is, or contains, a password or a key. */
    public static boolean isSecret(String key) {
        return SECRET_KEY.matcher(key).matches();
    }

    /** The reference that an order holds for a secret of the source: {@code ${env:SSL_KEY_PASSWORD}} for {@code ssl.key.password}. */
    public static String secretPlaceholder(String key) {
        return "${env:" + key.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_") + "}";
    }

    public static boolean hasSecretReference(String value) {
        return SECRET_REFERENCE.matcher(value).find();
    }
}
