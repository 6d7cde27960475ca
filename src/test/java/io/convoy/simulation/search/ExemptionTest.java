package io.convoy.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ExemptionTest {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z-]+)` \\| `([a-z]+)` \\|");

    @Test
    void theManualListsEveryExemptionWithItsInvariant() throws IOException {
        assertThat(ROW.matcher(Files.readString(Path.of("docs/development/simulator.md")))
                        .results()
                        .map(row -> row.group(1) + " " + row.group(2).toUpperCase(Locale.ROOT)))
                .containsExactlyElementsOf(Stream.of(Exemption.values())
                        .map(exemption -> exemption.word() + " " + exemption.invariant)
                        .toList());
    }
}
