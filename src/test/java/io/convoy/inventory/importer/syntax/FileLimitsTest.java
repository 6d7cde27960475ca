package io.convoy.inventory.importer.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.binding.TestFiles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests files that are huge, deeply nested, explosively aliased, wrongly encoded or empty. */
class FileLimitsTest {

    @ParameterizedTest
    @EnumSource(ImportFormat.class)
    void aFileLargerThanAllowedIsRefusedBeforeItIsRead(ImportFormat format) {
        InventoryReader reader = new InventoryReader(ByteSize.parse("1KiB"));

        assertThatThrownBy(() -> reader.readFleet(new byte[1025], format, "default"))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.kind()).isEqualTo(Refusal.Kind.TOO_LARGE))
                .hasMessageContaining("1025 bytes")
                .hasMessageContaining("convoy.inventory.max-file-size");
    }

    @ParameterizedTest
    @EnumSource(ImportFormat.class)
    void anEmptyFileIsAProblem(ImportFormat format) {
        assertThat(TestFiles.listProblems("", format)).containsExactly("1:1  The file is empty");
        assertThat(TestFiles.listProblems("\uFEFF \n", format)).containsExactly("1:1  The file is empty");
    }

    @Test
    void aFileOfCommentsIsEmpty() {
        assertThat(TestFiles.listProblems("# nothing\n", ImportFormat.YAML))
                .containsExactly("1:1  The file holds comments only: it is empty");
    }

    @ParameterizedTest
    @EnumSource(
            value = ImportFormat.class,
            names = {"YAML", "JSON"})
    void bytesThatAreNotUtf8AreNamedByTheirPlace(ImportFormat format) {
        byte[] latin1 = "fleet: acme\nowner: M\u00fcller\n".getBytes(StandardCharsets.ISO_8859_1);

        assertThat(TestFiles.listProblems(latin1, format))
                .containsExactly("2:9  The file is not UTF-8 from here on: save it in the encoding UTF-8");
    }

    @Test
    void aByteOrderMarkIsSkipped() {
        assertThat(TestFiles.listProblems("\uFEFF" + TestFiles.readResource("right.yaml"), ImportFormat.YAML))
                .isEmpty();
    }

    @Test
    void excessiveNestingIsRefused() {
        String deep = "[".repeat(200_000);

        assertThat(TestFiles.listProblems(deep, ImportFormat.YAML))
                .singleElement()
                .asString()
                .startsWith("1:31 /0/0/0")
                .endsWith("Nested deeper than 30 levels, which an inventory never is");
        assertThat(TestFiles.listProblems(deep, ImportFormat.JSON))
                .singleElement()
                .asString()
                .startsWith("1:31 /0/0/0");
    }

    @Test
    void aliasesThatMultiplyAreNotExpanded() {
        StringBuilder bomb = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (int i = 1; i < 60; i++) {
            bomb.append("a%1$d: &a%1$d [*a%2$d, *a%2$d, *a%2$d, *a%2$d]\n".formatted(i, i - 1));
        }

        List<String> problems = TestFiles.listProblems(bomb.toString(), ImportFormat.YAML);

        assertThat(problems)
                .hasSize(2)
                .last()
                .asString()
                .startsWith("2:10  '*a0' is an alias: write the value out, or put it into 'defaults'");
    }

    @Test
    void theProblemListIsLimitedForAFileFullOfMistakes() {
        String file = "apiVersion: convoy/v1\nkind: Inventory\nfleet: acme\nclusters:\n" + "  - {x: 1}\n".repeat(5000);

        assertThat(TestFiles.listProblems(file, ImportFormat.YAML))
                .hasSize(4)
                .allMatch(problem -> problem.endsWith("and " + (ProblemCollector.MAX_LISTED / 4 - 21) + " more)"));
    }
}
