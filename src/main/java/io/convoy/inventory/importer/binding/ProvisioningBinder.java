package io.convoy.inventory.importer.binding;

import io.convoy.inventory.importer.syntax.ItemJson;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.SourceItem;
import io.convoy.inventory.importer.syntax.SourceItem.Mapping;
import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.importer.syntax.SourceItem.Sequence;
import io.convoy.inventory.importer.syntax.SourceLocation;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.Provisioning;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.model.ValueSyntax;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads from an inventory file how a migration's new nodes are created: the tool that creates them ({@code
 * target.provisioner}), their software version ({@code target.version}), and the settings in which they differ from the
 * old nodes ({@code target.settings}). It also reads {@code target.keepOldData}.
 */
final class ProvisioningBinder {

    /** Matches a setting's name. The prefix {@code zoo.cfg/} marks a setting for ZooKeeper rather than the brokers. */
    private static final Pattern KEY = Pattern.compile(
            "(zoo\\.cfg/|cassandra-rackdc\\.properties/)?(jaas\\.conf/)?[A-Za-z0-9_-][A-Za-z0-9._>-]{0,249}");

    /** Matches a literal password, as opposed to a reference, inside a JAAS line or a serialized collection. */
    private static final Pattern EMBEDDED_SECRET = Pattern.compile(
            "(?i)((password|secret)\"?\\s*+[=:]|\\buser_\\S{1,200}?\\s*+=)\\s*+[\"']?+(?!\\$\\{(env|file):)[^\\s\"']");

    private static final int MAX_KEPT_DAYS = 3650;

    private final ProblemCollector problems;

    ProvisioningBinder(ProblemCollector problems) {
        this.problems = problems;
    }

    Provisioning bind(FieldReader target, Optional<ClusterKind> kind) {
        Map<String, String> settings = new TreeMap<>();
        target.findItem("settings").ifPresent(item -> {
            if (item instanceof Mapping mapping) {
                flattenSettings("", mapping, kind, settings);
            } else {
                problems.add(item.place(), "'settings' must be keys and values, not " + item.description());
            }
        });
        return new Provisioning(
                target.readOptional("provisioner", ValueSyntax::requireIdentifier),
                target.readOptional("version", ValueSyntax::requireVersion),
                settings,
                target.readOptional("keepOldData", ProvisioningBinder::parseKeepOldData));
    }

    private static Duration parseKeepOldData(String text) {
        Duration duration = ValueSyntax.parseDuration(text, Duration.ofSeconds(1));
        if (duration.toDays() > MAX_KEPT_DAYS) {
            throw new IllegalArgumentException(Quoted.of(text) + " is too long: " + MAX_KEPT_DAYS + "d at most");
        }
        return duration;
    }

    private void flattenSettings(
            String prefix, Mapping mapping, Optional<ClusterKind> kind, Map<String, String> settings) {
        mapping.entries().forEach((name, entry) -> {
            String key = prefix + name;
            if (entry.value() instanceof Mapping nested && !nested.entries().isEmpty()) {
                flattenSettings(key + ".", nested, kind, settings);
                return;
            }
            // An error's JSON pointer contains the key, and a malformed key may be a whole line such as "password=…".
            // Use "?" in its place, so that no secret is echoed.
            SourceLocation keyPlace = KEY.matcher(key).matches()
                    ? entry.key()
                    : mapping.place().child(entry.key().line(), entry.key().column(), "?");
            problems.tryParse(keyPlace, () -> checkKey(key, kind, settings))
                    .flatMap(validKey ->
                            problems.tryParse(entry.value().place(), () -> readValue(key, entry.value(), kind)))
                    .ifPresent(value -> settings.put(key, value));
        });
    }

    private static String checkKey(String key, Optional<ClusterKind> kind, Map<String, String> settings) {
        if (!KEY.matcher(key).matches()) {
            throw new IllegalArgumentException(
                    "This is not the name of a setting: write 'key: value', with letters, digits, '.', '_' and '-' in the key");
        }
        if (key.startsWith(Provisioning.ZOOKEEPER_PREFIX) && kind.equals(Optional.of(ClusterKind.CASSANDRA))) {
            throw new IllegalArgumentException(
                    "Settings for ZooKeeper are for kafka clusters: remove " + Quoted.of(key));
        }
        if (key.startsWith(Provisioning.RACK_FILE_PREFIX) && kind.equals(Optional.of(ClusterKind.KAFKA))) {
            throw new IllegalArgumentException("The rack file is for cassandra clusters: remove " + Quoted.of(key));
        }
        if (settings.containsKey(key)) {
            throw new IllegalArgumentException("The setting " + Quoted.of(key) + " is given twice: remove one");
        }
        return key;
    }

    private static String readValue(String key, SourceItem item, Optional<ClusterKind> kind) {
        if (item.isNothing()) {
            throw new IllegalArgumentException(
                    "The setting " + Quoted.of(key) + " has no value: write one, or \"\" for an empty text");
        }
        String value = item instanceof Scalar scalar ? scalar.text() : formatCollection(key, item, kind);
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("The value of " + Quoted.of(key) + " must be one line");
        }
        if (containsLiteralSecret(key, value)) {
            // The value contains a password or key, so the error message must not quote it.
            throw new IllegalArgumentException("The setting " + Quoted.of(key)
                    + " holds a secret: write a reference such as ${env:NAME} or ${file:/path} in its place");
        }
        return value;
    }

    private static boolean containsLiteralSecret(String key, String value) {
        if (EMBEDDED_SECRET.matcher(value).find()) {
            return true;
        }
        // A jaas.config value often names only a login module and holds no secret. It is rejected only if it contains a
        // literal password, which was checked above.
        return Provisioning.isSecret(key)
                && !key.endsWith("jaas.config")
                && !value.isEmpty()
                && !Provisioning.hasSecretReference(value);
    }

    /**
     * Formats a list or mapping as a setting's value: comma-separated for Kafka's properties files, and as JSON for
     * {@code cassandra.yaml}.
     */
    private static String formatCollection(String key, SourceItem item, Optional<ClusterKind> kind) {
        if (!kind.equals(Optional.of(ClusterKind.KAFKA))) {
            return ItemJson.of(item);
        }
        if (item instanceof Sequence list && list.items().stream().allMatch(Scalar.class::isInstance)) {
            return list.items().stream()
                    .map(element -> ((Scalar) element).text())
                    .collect(Collectors.joining(","));
        }
        throw new IllegalArgumentException("The value of " + Quoted.of(key) + " must be a text or a list of texts");
    }
}
