package io.convoy.inventory.importer.binding;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.GeneratedPage;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generates the rows of the inventory's reference from the keys that the binders accept. A comment above each table
 * names those constants. The meanings are written in the page: a new key gets an empty row, which fails until it is filled in.
 */
class InventoryKeysPageTest {

    private static final GeneratedPage PAGE = GeneratedPage.inReference("inventory-keys.md");
    private static final String BINDERS = "inventory.importer.binding.";
    private static final Pattern TABLE = Pattern.compile("(<!-- keys: (.*) -->\n\n.*\n.*\n)((?:\\|.*\n)*)");
    private static final Pattern KEYS_CONSTANT = Pattern.compile("static final List<String> (\\w*KEYS)\\b");

    /** The constant that holds each key's default. */
    private static final Map<String, String> KEYS_BY_DEFAULT = Map.of(
            "inventory.model.Ownership.DEFAULT_TIER", "tier",
            "inventory.model.MigrationTarget.DEFAULT_LONGEST_FREEZE", "longestFreeze",
            "engine.cassandra.clients.ClientCheckIntervals.SHORT_QUIET_PERIOD", "clientsQuiet",
            "engine.kafka.twoclusters.ClientQuietTime.DEFAULT", "clientsQuiet",
            "engine.kafka.sharedcluster.CutoverSteps.DEFAULT_QUIET_TIME", "clientsQuiet");

    @Test
    void everyTableDescribesExactlyTheKeysThatTheImportAccepts() throws IOException {
        PAGE.check(TABLE.matcher(PAGE.read())
                .replaceAll(table -> Matcher.quoteReplacement(table.group(1) + formatRows(table))));

        assertThat(PAGE.read().lines()).as("keys without a meaning").noneMatch(line -> line.endsWith("| |"));
    }

    @Test
    void everySectionOfAnInventoryHasATable() throws IOException {
        List<List<String>> tables = TABLE.matcher(PAGE.read())
                .results()
                .map(table -> listKeys(table.group(2)))
                .toList();
        try (Stream<Path> files = Files.list(Path.of("src/main/java/io/convoy", BINDERS.replace('.', '/')))) {
            for (Path file : files.toList()) {
                KEYS_CONSTANT
                        .matcher(Files.readString(file))
                        .results()
                        .map(constant -> file.getFileName().toString().replace(".java", "." + constant.group(1)))
                        .forEach(constant ->
                                assertThat(tables).as(constant).anyMatch(keys -> keys.containsAll(listKeys(constant))));
            }
        }
    }

    @Test
    void defaultsAreThoseOfTheCode() throws IOException {
        List<String> lines = PAGE.read().lines().toList();
        KEYS_BY_DEFAULT.forEach((constant, key) -> {
            Object value = readConstant(constant);
            String text = value instanceof Duration
                    ? value.toString().replace("PT", "").toLowerCase(Locale.ROOT)
                    : value.toString();
            assertThat(lines).as(constant).anyMatch(line -> line.matches("\\| `" + key + "` \\|[^|]*`" + text + "`.*"));
        });
    }

    /** Keeps the page's order, drops the rows of removed keys, and appends those of new keys. */
    private static String formatRows(MatchResult table) {
        List<String> keys = listKeys(table.group(2));
        Map<String, String> rows = new LinkedHashMap<>();
        table.group(3).lines().forEach(row -> rows.put(row.split("`", 3)[1], row));
        rows.keySet().retainAll(keys);
        keys.forEach(key -> rows.putIfAbsent(key, "| `" + key + "` | | |"));
        return String.join("\n", rows.values()) + "\n";
    }

    private static List<String> listKeys(String constants) {
        return Stream.of(constants.split(" "))
                .flatMap(constant -> ((List<?>) readConstant(BINDERS + constant)).stream())
                .map(Object::toString)
                .toList();
    }

    private static Object readConstant(String name) {
        int dot = name.lastIndexOf('.');
        try {
            Field field =
                    Class.forName("io.convoy." + name.substring(0, dot)).getDeclaredField(name.substring(dot + 1));
            field.setAccessible(true);
            return field.get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("There is no constant " + name, e);
        }
    }
}
