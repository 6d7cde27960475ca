package io.convoy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps {@code docs/reference/configuration.md} equal to the code. {@code -Dconvoy.samples.write} regenerates its table of settings. */
class ConfigurationPageTest {

    private static final GeneratedPage PAGE = GeneratedPage.inReference("configuration.md");

    private static final Pattern TIMER = Pattern.compile(".*[.-](every|again)");
    private static final Pattern DEFAULT_FROM_ALIAS = Pattern.compile("`\\$\\{(.*)}`");

    private static final String TABLE_HEADER = "| setting | default | meaning |\n|---|---|---|\n";

    /** Matches a setting with its default in a {@code @Scheduled} or {@code @ConfigProperty} annotation. */
    private static final Pattern UNMAPPED_SETTING =
            Pattern.compile("(?:\"\\{|name = \")(convoy\\.[a-z.-]+)(?::|\", defaultValue = \")([^}\"]*)");

    /** These timers exist only in a {@code @Scheduled} annotation, so they have no Javadoc. */
    private static final Map<String, String> UNMAPPED_TIMERS = Map.of(
            "convoy.approved-plans.every", "searches for approved plans whose daily check is due",
            "convoy.cassandra.leases-every", "checks for Cassandra settings to restore",
            "convoy.network.check-every", "checks of the connectivity of moving clusters",
            "convoy.kafka.monitor-every", "checks for Kafka throttles to remove",
            "convoy.kubernetes.monitor-every", "checks for paused operators to resume");

    private static final Pattern MAPPED_PREFIX = Pattern.compile("@ConfigMapping\\(prefix = \"([^\"]+)\"");

    @Test
    void theTableOfSettingsIsGeneratedFromTheMappings() throws IOException {
        Map<String, String> rows = mergeAliases(renderMappedRows());
        StringBuilder settings = new StringBuilder("\n## Settings\n\n" + TABLE_HEADER);
        rows.forEach((name, row) -> settings.append(TIMER.matcher(name).matches() ? "" : row));

        PAGE.checkRest(ConfigurationPageTest.class, settings + formatTimers(rows));
    }

    private static String formatTimers(Map<String, String> mappedRows) throws IOException {
        Map<String, String> rows = new TreeMap<>(mappedRows);
        readSources().values().stream()
                .flatMap(source -> UNMAPPED_SETTING.matcher(source).results())
                .forEach(setting -> rows.putIfAbsent(
                        setting.group(1),
                        "| `%s` | `%s` | The interval between %s. |\n"
                                .formatted(setting.group(1), setting.group(2), UNMAPPED_TIMERS.get(setting.group(1)))));
        rows.keySet().removeIf(TIMER.asMatchPredicate().negate());
        assertThat(rows.keySet())
                .filteredOn(name -> !mappedRows.containsKey(name))
                .containsExactlyInAnyOrderElementsOf(UNMAPPED_TIMERS.keySet());
        return "\n## Timers\n\n<details><summary>The intervals of background work rarely need a change.</summary>\n\n"
                + TABLE_HEADER + String.join("", rows.values()) + "\n</details>\n";
    }

    /** Gives a setting whose default is its alias one row, with the alias's default. */
    private static Map<String, String> mergeAliases(Map<String, String> rows) {
        Map<String, String> merged = new TreeMap<>(rows);
        rows.forEach((name, row) -> DEFAULT_FROM_ALIAS.matcher(row).results().forEach(alias -> {
            String defaultValue =
                    Objects.requireNonNull(merged.remove(alias.group(1))).split(" \\| ", 3)[1];
            merged.put(
                    name,
                    row.replace(alias.group(), defaultValue).replace(" |\n", " Alias: `" + alias.group(1) + "`. |\n"));
        }));
        return merged;
    }

    private static Map<String, String> renderMappedRows() throws IOException {
        return SettingsReference.renderRows(readSources().entrySet().stream()
                .filter(source -> source.getValue().contains("\n@ConfigMapping"))
                .map(Map.Entry::getKey)
                .toList());
    }

    @Test
    void everyOtherSettingIsListedWithItsDefault() throws IOException {
        List<String> rows = readSources().values().stream()
                .flatMap(source -> UNMAPPED_SETTING.matcher(source).results())
                // The page lists this setting among the variables, as CONVOY_HOME.
                .filter(setting -> !setting.group(1).equals("convoy.home"))
                .map(setting -> "| `" + setting.group(1) + "` | `" + setting.group(2) + "` |")
                .toList();

        assertThat(PAGE.read()).contains(rows);
    }

    /** The server refuses to start if a file sets a key that lies under a mapping's prefix but is not in that mapping. */
    @Test
    void everySettingUnderTheMappedPrefixesIsInItsMapping() throws IOException {
        Map<String, String> mapped = renderMappedRows();
        Collection<String> sources = readSources().values();
        List<String> prefixes = sources.stream()
                .flatMap(source -> MAPPED_PREFIX.matcher(source).results())
                .map(prefix -> prefix.group(1) + ".")
                .toList();

        assertThat(sources.stream()
                        .flatMap(source -> UNMAPPED_SETTING.matcher(source).results())
                        .map(setting -> setting.group(1)))
                .filteredOn(setting -> prefixes.stream().anyMatch(setting::startsWith))
                .isNotEmpty()
                .allMatch(mapped::containsKey);
    }

    private static Map<Path, String> readSources() throws IOException {
        Map<Path, String> sources = new TreeMap<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.put(file, Files.readString(file));
            }
        }
        return sources;
    }
}
