package io.convoy.inventory.binding;

import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Mapping;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Item.Sequence;
import io.convoy.inventory.file.ItemJson;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.Kind;
import io.convoy.inventory.model.Provisioning;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.model.Words;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads {@code target.provisioner}, {@code target.version} and {@code target.settings}. */
final class ProvisioningBinder {

    private static final Pattern KEY = Pattern.compile("(zoo\\.cfg/)?[A-Za-z0-9_-][A-Za-z0-9._>-]{0,249}");

    /** Matches a literal password, as opposed to a reference, inside a JAAS line or a serialized collection. */
    private static final Pattern EMBEDDED_SECRET = Pattern.compile(
            "(?i)((password|secret)\"?\\s*+[=:]|\\buser_\\S{1,200}?\\s*+=)\\s*+[\"']?+(?!\\$\\{(env|file):)[^\\s\"']");

    private final Problems problems;

    ProvisioningBinder(Problems problems) {
        this.problems = problems;
    }

    Provisioning bind(Fields target, Optional<Kind> kind) {
        Map<String, String> settings = new TreeMap<>();
        target.item("settings").ifPresent(item -> {
            if (item instanceof Mapping mapping) {
                flatten("", mapping, kind, settings);
            } else {
                problems.add(item.place(), "'settings' must be keys and values, not " + item.description());
            }
        });
        return new Provisioning(
                target.optional("provisioner", Words::word), target.optional("version", Words::version), settings);
    }

    private void flatten(String prefix, Mapping mapping, Optional<Kind> kind, Map<String, String> settings) {
        mapping.entries().forEach((name, entry) -> {
            String key = prefix + name;
            if (entry.value() instanceof Mapping nested && !nested.entries().isEmpty()) {
                flatten(key + ".", nested, kind, settings);
                return;
            }
            // The JSON pointer of a malformed key would quote it, and the key may be a whole line such as "password=…".
            Place keyPlace = KEY.matcher(key).matches()
                    ? entry.key()
                    : mapping.place().child(entry.key().line(), entry.key().column(), "?");
            problems.attempt(keyPlace, () -> checkKey(key, kind, settings))
                    .flatMap(
                            valid -> problems.attempt(entry.value().place(), () -> readValue(key, entry.value(), kind)))
                    .ifPresent(value -> settings.put(key, value));
        });
    }

    private static String checkKey(String key, Optional<Kind> kind, Map<String, String> settings) {
        if (!KEY.matcher(key).matches()) {
            throw new IllegalArgumentException(
                    "This is not the name of a setting: write 'key: value', with letters, digits, '.', '_' and '-' in the key");
        }
        if (key.startsWith(Provisioning.ZOOKEEPER_PREFIX) && kind.equals(Optional.of(Kind.CASSANDRA))) {
            throw new IllegalArgumentException(
                    "Settings for ZooKeeper are for kafka clusters: remove " + Quoted.of(key));
        }
        if (settings.containsKey(key)) {
            throw new IllegalArgumentException("The setting " + Quoted.of(key) + " is given twice: remove one");
        }
        return key;
    }

    private static String readValue(String key, Item item, Optional<Kind> kind) {
        if (item.isNothing()) {
            throw new IllegalArgumentException(
                    "The setting " + Quoted.of(key) + " has no value: write one, or \"\" for an empty text");
        }
        String value = item instanceof Scalar scalar ? scalar.text() : collectionText(key, item, kind);
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("The value of " + Quoted.of(key) + " must be one line");
        }
        if (holdsSecret(key, value)) {
            // The message must not repeat the value.
            throw new IllegalArgumentException("The setting " + Quoted.of(key)
                    + " holds a secret: write a reference such as ${env:NAME} or ${file:/path} in its place");
        }
        return value;
    }

    private static boolean holdsSecret(String key, String value) {
        if (EMBEDDED_SECRET.matcher(value).find()) {
            return true;
        }
        // A broker's JAAS line often names only a login module.
        return Provisioning.isSecret(key)
                && !key.endsWith("jaas.config")
                && !value.isEmpty()
                && !Provisioning.hasSecretReference(value);
    }

    /**
     * Formats a list or mapping as a setting's value: comma-separated for Kafka's properties files, and as JSON for
     * {@code cassandra.yaml}.
     */
    private static String collectionText(String key, Item item, Optional<Kind> kind) {
        if (!kind.equals(Optional.of(Kind.KAFKA))) {
            return ItemJson.of(item);
        }
        if (item instanceof Sequence list && list.items().stream().allMatch(Scalar.class::isInstance)) {
            return list.items().stream().map(each -> ((Scalar) each).text()).collect(Collectors.joining(","));
        }
        throw new IllegalArgumentException("The value of " + Quoted.of(key) + " must be a text or a list of texts");
    }
}
