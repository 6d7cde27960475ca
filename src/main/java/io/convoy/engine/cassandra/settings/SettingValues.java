package io.convoy.engine.cassandra.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.Json;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses values as {@code system_views.settings} prints them, and decides whether two spellings of a value are
 * equivalent.
 */
public final class SettingValues {

    /**
     * Matches a value such as {@code 24MiB/s}. Its groups are the number, the unit (which may be empty) and an optional
     * {@code /s}.
     */
    private static final Pattern QUANTITY = Pattern.compile("(-?\\d{1,20}(?:\\.\\d{1,20})?)(\\p{L}*)(/s)?");

    private static final Pattern CASSANDRA_PACKAGE =
            Pattern.compile("^org\\.apache\\.cassandra\\.(auth|dht|locator)\\.");
    private static final Pattern MEMTABLE_KEY = Pattern.compile("memtable\\.configurations\\.[^.]+");
    private static final Pattern MEMTABLE = Pattern.compile("(?s)(?:([^+{]+)\\+)?([^{]*)(\\{.*})?");
    private static final Map<String, Long> NANOS_BY_UNIT = Map.of(
            "ns", 1L,
            "us", 1_000L,
            "µs", 1_000L,
            "ms", 1_000_000L,
            "s", 1_000_000_000L,
            "m", 60_000_000_000L,
            "h", 3_600_000_000_000L,
            "d", 86_400_000_000_000L);
    private static final Map<String, Long> BYTES_BY_UNIT =
            Map.of("B", 1L, "KiB", 1L << 10, "MiB", 1L << 20, "GiB", 1L << 30);

    private SettingValues() {}

    /**
     * Returns whether two values of a key are equal, ignoring units, the case of booleans, the order of lists and
     * Cassandra's package names.
     */
    public static boolean areEquivalent(String key, String first, String second) {
        return first.equals(second)
                || (!key.equals("cluster_name") && normalise(key, first).equals(normalise(key, second)));
    }

    /** Removes the package from one of Cassandra's own class names. Any other name is returned unchanged. */
    public static String shortClassName(String className) {
        return CASSANDRA_PACKAGE.matcher(className).replaceFirst("");
    }

    /** Parses a size such as {@code 16MiB} into bytes, and returns empty for any other value. */
    public static Optional<BigDecimal> parseBytes(String value) {
        Matcher quantity = QUANTITY.matcher(value);
        return quantity.matches() && quantity.group(3) == null
                ? convertToBaseUnit(quantity, BYTES_BY_UNIT)
                : Optional.empty();
    }

    /** Returns whether a value is a duration, size or rate with its unit, such as {@code 500ms}. */
    public static boolean hasUnit(String value) {
        Matcher quantity = QUANTITY.matcher(value);
        return quantity.matches()
                && (NANOS_BY_UNIT.containsKey(quantity.group(2)) || BYTES_BY_UNIT.containsKey(quantity.group(2)));
    }

    /** Returns whether two values are of the same kind: boolean, number, duration, size, rate or list. */
    public static boolean isSameKind(String key, String first, String second) {
        return describeKind(key, first).equals(describeKind(key, second));
    }

    /** Describes the kind of a value for a message, such as "a list". The result is empty for free text. */
    public static String describeKind(String key, String value) {
        String normalised = normalise(key, value);
        if (normalised.equals("true") || normalised.equals("false")) {
            return "true or false";
        }
        if (normalised.startsWith("[")) {
            return "a list";
        }
        Matcher quantity = QUANTITY.matcher(normalised);
        if (!quantity.matches()) {
            return "";
        }
        return switch (quantity.group(2)) {
            case "" -> "a number";
            case "ns" -> "a duration such as 500ms";
            case "B" -> quantity.group(3) == null ? "a size such as 16MiB" : "a rate such as 24MiB/s";
            default -> "";
        };
    }

    private static String normalise(String key, String value) {
        if (value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")) {
            return value.toLowerCase(Locale.ROOT);
        }
        if (isEnclosed(value, '[', ']')) {
            return new TreeSet<>(parseList(value)).toString();
        }
        // Cassandra prints the *_save_period settings as seconds without a unit, so the unit is appended.
        Matcher quantity =
                QUANTITY.matcher(key.endsWith("_save_period") && value.matches("\\d+") ? value + "s" : value);
        if (!quantity.matches()) {
            return shortClassName(value);
        }
        String perSecond = quantity.group(3) == null ? "" : "/s";
        return convertToBaseUnit(quantity, Map.of("", 1L))
                .map(BigDecimal::toPlainString)
                .or(() -> convertToBaseUnit(quantity, NANOS_BY_UNIT).map(amount -> amount.toPlainString() + "ns"))
                .or(() -> convertToBaseUnit(quantity, BYTES_BY_UNIT)
                        .map(amount -> amount.toPlainString() + "B" + perSecond))
                .orElse(value);
    }

    private static Optional<BigDecimal> convertToBaseUnit(Matcher quantity, Map<String, Long> units) {
        return Optional.ofNullable(units.get(quantity.group(2))).map(factor -> new BigDecimal(quantity.group(1))
                .multiply(BigDecimal.valueOf(factor))
                .stripTrailingZeros());
    }

    /**
     * Adds a value, as {@code system_views.settings} prints it, to {@code settings} in the flat format of a
     * provisioning request: a map becomes one dotted key for each entry, and a list becomes JSON.
     */
    static void addFlattened(String key, String printed, Map<String, String> settings) {
        if (key.equals("cluster_name") || key.contains(".parameters.") || SettingKeys.isSecret(key)) {
            settings.put(key, printed);
        } else if (isEnclosed(printed, '{', '}')) {
            // The values under a ".parameters" key are plain strings, so brackets in them are not parsed as nesting. If
            // they were, an unmatched bracket would make the next parameter, perhaps a password, part of the value.
            parseMap(printed, !key.endsWith(".parameters"))
                    .forEach((name, value) -> addFlattened(key + "." + name, value, settings));
        } else if (MEMTABLE_KEY.matcher(key).matches()) {
            addMemtableConfiguration(key, printed, settings);
        } else if (isEnclosed(printed, '[', ']')) {
            settings.put(key, Json.MAPPER.valueToTree(parseList(printed)).toString());
        } else {
            settings.put(key, printed);
        }
    }

    /**
     * Flattens a memtable configuration, which Cassandra prints as {@code parent+ClassName{parameters}} with each part
     * optional.
     */
    private static void addMemtableConfiguration(String key, String printed, Map<String, String> settings) {
        Matcher parts = MEMTABLE.matcher(printed);
        if (parts.matches()) {
            List<String> names = List.of("inherits", "class_name", "parameters");
            for (int i = 0; i < names.size(); i++) {
                String part = parts.group(i + 1);
                if (part != null && !part.isEmpty()) {
                    addFlattened(key + "." + names.get(i), part, settings);
                }
            }
        }
    }

    private static List<String> parseList(String list) {
        Optional<JsonNode> json = parseJson(list);
        if (json.isEmpty()) {
            return splitCollection(list, ", ", false);
        }
        List<String> items = new ArrayList<>();
        json.get().forEach(item -> items.add(nodeToText(item)));
        return items;
    }

    private static Map<String, String> parseMap(String map, boolean isNested) {
        Map<String, String> entries = new TreeMap<>();
        Optional<JsonNode> json = parseJson(map);
        if (json.isPresent()) {
            json.get().properties().stream()
                    .filter(entry -> !entry.getValue().isNull())
                    .forEach(entry -> entries.put(entry.getKey(), nodeToText(entry.getValue())));
        } else {
            for (String entry : splitCollection(map, ", [\\w.-]+=", isNested)) {
                String[] parts = entry.split("=", 2);
                if (parts.length == 2) {
                    entries.put(parts[0], parts[1]);
                }
            }
        }
        return entries;
    }

    /** Splits the output of Java's {@code toString()} of a collection at the commas outside nested collections. */
    private static List<String> splitCollection(String collection, String boundary, boolean isNested) {
        Matcher boundaryMatcher = Pattern.compile(boundary).matcher(collection);
        List<String> parts = new ArrayList<>();
        int end = collection.length() - 1;
        int start = 1;
        int depth = 0;
        for (int i = start; i < end; i++) {
            char character = collection.charAt(i);
            if (character == '{' || character == '[') {
                depth++;
            } else if (character == '}' || character == ']') {
                depth--;
            } else if ((depth == 0 || !isNested)
                    && character == ','
                    && boundaryMatcher.region(i, end).lookingAt()) {
                parts.add(collection.substring(start, i));
                start = i + 2;
            }
        }
        if (start < end) {
            parts.add(collection.substring(start, end));
        }
        return parts;
    }

    /**
     * Parses the text as JSON if possible. Nodes can be configured to print collections as JSON, and the inventory
     * writes lists that way.
     */
    private static Optional<JsonNode> parseJson(String text) {
        try {
            return Optional.of(Json.MAPPER.readTree(text));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    private static String nodeToText(JsonNode node) {
        return node.isValueNode() ? node.asText() : node.toString();
    }

    private static boolean isEnclosed(String text, char open, char close) {
        return text.length() >= 2 && text.charAt(0) == open && text.charAt(text.length() - 1) == close;
    }
}
