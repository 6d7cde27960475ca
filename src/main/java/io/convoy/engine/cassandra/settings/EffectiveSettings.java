package io.convoy.engine.cassandra.settings;

import io.convoy.inventory.model.Provisioning;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The settings with which a node runs, under the names that its version uses in {@code cassandra.yaml}. Passwords
 * and other secrets are replaced by placeholders.
 *
 * @param values the keys that are set; nested keys are joined by dots, and lists are JSON
 * @param unsetKeys the keys that the node knows but that have no value
 */
public record EffectiveSettings(Map<String, String> values, Set<String> unsetKeys) {

    public static final EffectiveSettings UNKNOWN = new EffectiveSettings(Map.of(), Set.of());

    private static final String REDACTED = "<REDACTED>";
    private static final String CLIENT_TLS = "client_encryption_options.";
    private static final String SERVER_TLS = "server_encryption_options.";
    /**
     * Matches the flags among the encryption options, such as {@code enabled}. When a kind of encryption is off, its
     * flags are kept and its other options are dropped.
     */
    private static final Pattern TLS_FLAG_KEY =
            Pattern.compile(".*\\.(enabled|internode_encryption|optional|require_.*)");

    private static final Pattern KEYSTORE_KEY = Pattern.compile(".*\\.(keystore|truststore|outbound_keystore)");
    private static final Pattern MAP_VALUED_KEY =
            Pattern.compile(".*\\.parameters|memtable\\.configurations|sstable\\.format|startup_checks");

    public EffectiveSettings {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
        unsetKeys = Set.copyOf(unsetKeys);
    }

    /** Parses the rows of {@code system_views.settings}, given as the printed value, if any, for each name. */
    public static EffectiveSettings of(Map<String, Optional<String>> rows) {
        Map<String, String> values = new TreeMap<>();
        Set<String> keys = new HashSet<>();
        boolean hasAliases = !hasOnlyFormerNames(rows.keySet());
        rows.forEach((name, printedValue) -> {
            // Deprecated aliases are skipped, and so is server_encryption_options.enabled: Cassandra derives it from
            // internode_encryption, and warns if cassandra.yaml sets it.
            if (!(hasAliases && SettingKeys.isFormerName(name)) && !name.equals(SERVER_TLS + "enabled")) {
                keys.add(SettingKeys.canonicalName(name));
                printedValue.ifPresent(
                        text -> SettingValues.addFlattened(SettingKeys.canonicalName(name), text, values));
            }
        });
        SettingKeys.AUTH_CLASSES.forEach((key, defaultClass) -> {
            if (keys.contains(key)) {
                values.putIfAbsent(key, defaultClass);
            }
        });
        if (keys.contains("storage_compatibility_mode")) {
            values.putIfAbsent("storage_compatibility_mode", "CASSANDRA_4");
        }
        values.replaceAll((key, value) ->
                SettingKeys.isSecret(key) || value.equals(REDACTED) ? Provisioning.secretPlaceholder(key) : value);
        removeUnusedEncryptionOptions(values);
        keys.removeAll(values.keySet());
        return new EffectiveSettings(values, keys);
    }

    private static boolean hasOnlyFormerNames(Set<String> keys) {
        return keys.contains("write_request_timeout_in_ms") && !keys.contains("write_request_timeout");
    }

    /** Returns whether the node has the names from before Cassandra 4.1, such as those ending in {@code _in_ms}. */
    public boolean usesFormerNames() {
        return hasOnlyFormerNames(values.keySet());
    }

    /**
     * Returns whether the node may have a setting without reporting it. Cassandra 4.0 omits most nested settings, and
     * 3.11 reveals only a few of any kind.
     */
    public boolean isUnreported(String key) {
        return usesFormerNames() && !values.containsKey(key) && !acceptsKey(key);
    }

    /**
     * Removes the options of encryption features that are off, so that they are not copied to new nodes. Cassandra 5.0
     * prints keystores and their passwords as redacted even if they are not set, so they would appear to be in use.
     */
    private static void removeUnusedEncryptionOptions(Map<String, String> values) {
        Predicate<String> isOn = key -> Boolean.parseBoolean(values.get(key));
        boolean clientTlsUsed = isOn.test(CLIENT_TLS + "enabled") || isOn.test(CLIENT_TLS + "optional");
        boolean clientCertificatesRequired = isOn.test(CLIENT_TLS + "require_client_auth");
        boolean internodeTlsUsed = !values.getOrDefault(SERVER_TLS + "internode_encryption", "none")
                        .equals("none")
                || isOn.test(SERVER_TLS + "optional");
        boolean dataEncryptionUsed = isOn.test("transparent_data_encryption_options.enabled");
        values.keySet()
                .removeIf(key -> !TLS_FLAG_KEY.matcher(key).matches()
                        && ((!clientTlsUsed && key.startsWith(CLIENT_TLS))
                                || (!clientCertificatesRequired && key.startsWith(CLIENT_TLS + "truststore"))
                                || (!internodeTlsUsed && key.startsWith(SERVER_TLS))
                                || (!dataEncryptionUsed && key.startsWith("transparent_data_encryption_options."))));
        values.replaceAll((key, value) -> (!clientTlsUsed && key.startsWith(CLIENT_TLS + "require_"))
                        || (!internodeTlsUsed && key.startsWith(SERVER_TLS + "require_"))
                ? "false"
                : value);
        // A PEM-based SSL context factory takes its keys from its parameters instead of from keystores.
        for (String prefix : List.of(CLIENT_TLS, SERVER_TLS)) {
            if (values.containsKey(prefix + "ssl_context_factory.parameters.private_key")) {
                values.keySet().removeIf(key -> key.startsWith(prefix + "keystore"));
            }
            if (values.containsKey(prefix + "ssl_context_factory.parameters.trusted_certificates")) {
                values.keySet().removeIf(key -> key.startsWith(prefix + "truststore"));
            }
        }
    }

    /**
     * Returns, for each key, the value that most of these nodes have. The result does not depend on the order of the
     * nodes.
     */
    public static EffectiveSettings commonOf(Collection<EffectiveSettings> nodes) {
        Set<String> keys = new TreeSet<>();
        nodes.forEach(node -> {
            keys.addAll(node.values.keySet());
            keys.addAll(node.unsetKeys);
        });
        Map<String, String> values = new TreeMap<>();
        for (String key : keys) {
            Optional<String> first = nodes.iterator().next().find(key);
            if (nodes.stream().allMatch(node -> node.find(key).equals(first))) {
                first.ifPresent(value -> values.put(key, value));
                continue;
            }
            nodes.stream()
                    .collect(Collectors.groupingBy(node -> node.find(key), Collectors.counting()))
                    .entrySet()
                    .stream()
                    .max(Map.Entry.<Optional<String>, Long>comparingByValue()
                            .thenComparing(entry -> entry.getKey().orElse("")))
                    .flatMap(Map.Entry::getKey)
                    .ifPresent(value -> values.put(key, value));
        }
        keys.removeAll(values.keySet());
        return new EffectiveSettings(values, keys);
    }

    public Optional<String> find(String key) {
        return Optional.ofNullable(values.get(key));
    }

    public boolean isKnown() {
        return !values.isEmpty();
    }

    /** Returns whether the key is set to a value that is equivalent to the given one. */
    public boolean hasValue(String key, String value) {
        return find(key)
                .filter(actualValue -> SettingValues.areEquivalent(key, actualValue, value))
                .isPresent();
    }

    /**
     * Returns whether clients have to log in. Unknown settings count as true, because a plan that assumes
     * authentication is safe in both cases.
     */
    public boolean requiresLogin() {
        return !hasValue(SettingKeys.AUTHENTICATOR, "AllowAllAuthenticator");
    }

    /**
     * Returns whether the node's version of Cassandra knows the key and accepts a single value or a list for it. The
     * result is false for a key whose value is a map, because maps are set entry by entry with dotted keys.
     */
    public boolean acceptsKey(String key) {
        if (MAP_VALUED_KEY.matcher(key).matches()) {
            return false;
        }
        return values.containsKey(key)
                || unsetKeys.contains(key)
                || unsetKeys.stream()
                        .anyMatch(mapKey -> key.startsWith(mapKey + ".")
                                && MAP_VALUED_KEY.matcher(mapKey).matches());
    }

    /**
     * Returns these settings with the overrides applied. Settings that depend on a replaced value, such as the
     * parameters of a replaced class, are removed.
     */
    public EffectiveSettings withOverrides(Map<String, String> overrides) {
        Map<String, String> merged = new TreeMap<>(values);
        overrides.forEach((key, value) -> {
            if (!hasValue(key, value)) {
                String dependentPrefix = key.equals("commitlog_sync") ? "commitlog_sync_" : parameterPrefixOf(key);
                merged.keySet().removeIf(otherKey -> otherKey.startsWith(dependentPrefix));
            }
        });
        merged.putAll(overrides);
        return new EffectiveSettings(merged, unsetKeys);
    }

    /** Returns the settings that another machine's {@code cassandra.yaml} needs in order to behave like this node. */
    public Map<String, String> portableSettings() {
        CopiedSettings copiedSettings = usesFormerNames() ? CopiedSettings.BEFORE_4_1 : CopiedSettings.CURRENT;
        Map<String, String> portable = new TreeMap<>(values);
        portable.entrySet()
                .removeIf(setting -> !KEYSTORE_KEY.matcher(setting.getKey()).matches()
                        && !copiedSettings.isNeeded(setting.getKey(), setting.getValue())
                        && !isClassWithParameters(setting.getKey()));
        return portable;
    }

    /**
     * Returns whether the key names a class that has parameters. Such a class must be written to the file even if it is
     * the default.
     */
    private boolean isClassWithParameters(String key) {
        String parameterPrefix = parameterPrefixOf(key);
        return !SettingKeys.isHostSpecific(key)
                && values.keySet().stream().anyMatch(otherKey -> otherKey.startsWith(parameterPrefix));
    }

    private static String parameterPrefixOf(String classKey) {
        return classKey.replaceFirst("\\.class_name$", "") + ".parameters.";
    }
}
