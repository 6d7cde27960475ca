package io.convoy.migration.execution.condition;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** After a change of the catalogue, run this test with {@code -Dconvoy.conditions.write=true}. */
class ConditionsPageTest {

    private static final boolean WRITES = Boolean.getBoolean("convoy.conditions.write");
    private static final Path PAGE = Path.of("docs/reference/conditions.md");
    private static final Path PINNED = Path.of("src/test/resources/compatibility/condition-codes.txt");
    private static final String MARKER = "<!-- ConditionsPageTest generates the rest of this page. -->\n";

    @Test
    void thePageListsEveryCodeWithItsRemedy() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).contains(MARKER);
        String expected = page.substring(0, page.indexOf(MARKER)) + MARKER + formatFamilies();
        if (WRITES) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE).as("Run with -Dconvoy.conditions.write=true").hasContent(expected);
    }

    /** Writing only adds codes, so a renamed or deleted one still fails. */
    @Test
    void everyCodeIsUniqueAndKeepsItsName() throws IOException {
        List<String> codes =
                ConditionCode.listAll().stream().map(ConditionCode::name).toList();
        Set<String> pinned = new TreeSet<>(Files.readAllLines(PINNED));
        if (WRITES) {
            pinned.addAll(codes);
            Files.write(PINNED, pinned);
        }

        assertThat(codes).containsExactlyInAnyOrderElementsOf(pinned);
    }

    private static String formatFamilies() {
        StringBuilder text = new StringBuilder();
        ConditionCode.listAll().stream()
                .collect(Collectors.groupingBy(
                        code -> code.getClass().getSimpleName().replace("Code", ""),
                        LinkedHashMap::new,
                        Collectors.mapping(ConditionsPageTest::formatRow, Collectors.joining())))
                .forEach((family, rows) ->
                        text.append("\n### %s\n\n| code | effect | concern | task | remedy |\n|---|---|---|---|---|\n%s"
                                .formatted(family, rows)));
        return text.toString();
    }

    private static String formatRow(ConditionCode code) {
        ConditionCode.Definition definition = code.definition();
        return "| `%s` | %s | %s | %s | %s |\n"
                .formatted(
                        code.name(),
                        toWords(definition.effect()),
                        toWords(definition.concern()),
                        definition.title(),
                        definition.remedy());
    }

    private static String toWords(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
