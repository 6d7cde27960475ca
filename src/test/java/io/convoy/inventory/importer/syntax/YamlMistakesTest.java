package io.convoy.inventory.importer.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Refusal;
import io.convoy.inventory.importer.binding.TestFiles;
import io.convoy.program.rules.document.ProgramSerializer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each mistake of {@code yaml-mistakes.txt} is put into {@code right.yaml}, and what is reported is compared to the letter.
 * A block names the mistake ({@code #}), the right text ({@code -}), the wrong one ({@code +}) and the problems
 * ({@code =line:column pointer message}).
 */
class YamlMistakesTest {

    private static final String RIGHT = TestFiles.readResource("right.yaml");

    private record Mistake(String name, String right, String wrong, List<String> problems) {

        static Mistake of(String block) {
            return new Mistake(
                    String.join(" ", lines(block, '#')),
                    String.join("\n", lines(block, '-')),
                    String.join("\n", lines(block, '+')),
                    lines(block, '='));
        }

        private static List<String> lines(String block, char mark) {
            return block.lines()
                    .filter(line -> line.charAt(0) == mark)
                    .map(line -> line.substring(1))
                    .toList();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Mistake> mistakes() {
        return Arrays.stream(TestFiles.readResource("yaml-mistakes.txt").split("\n\n"))
                .map(Mistake::of);
    }

    @Test
    void theFileWithoutMistakesIsRead() {
        assertThat(TestFiles.listProblems(RIGHT, ImportFormat.YAML)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "x4", "u", "u12", "U", "UFFFFFFFF\"", "U00110000\""})
    void aBrokenEscapeIsLocated(String escape) {
        assertThat(TestFiles.listProblems(
                        "apiVersion: convoy/v1\nkind: Inventory\nfleet: \"\\" + escape, ImportFormat.YAML))
                .singleElement()
                .asString()
                .matches("(?s)3:1\\d  This is not YAML: .*");
        assertThatThrownBy(() -> ProgramSerializer.parse("apiVersion: convoy/v1\nkind: \"\\" + escape))
                .isInstanceOf(Refusal.class);
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void everyMistakeIsReportedWithItsLocationAndARemedy(Mistake mistake) {
        assertThat(RIGHT).contains(mistake.right());

        String wrong = RIGHT.replace(mistake.right(), mistake.wrong());

        assertThat(TestFiles.listProblems(wrong, ImportFormat.YAML)).isEqualTo(mistake.problems());
    }

    @Test
    void noProblemRepeatsASecret() {
        List<String> reported = new ArrayList<>();
        mistakes()
                .filter(mistake -> mistake.wrong().contains("hunter2"))
                .forEach(mistake -> reported.addAll(mistake.problems()));

        assertThat(reported).hasSizeGreaterThan(4).noneMatch(problem -> problem.contains("hunter2"));
    }

    @Test
    void aMissingClusterListIsReported() {
        String wrong = RIGHT.substring(0, RIGHT.indexOf("clusters:"));

        assertThat(TestFiles.listProblems(wrong, ImportFormat.YAML)).containsExactly("1:1  'clusters' is missing");
    }

    @Test
    void aControlCharacterIsNamed() {
        String wrong = RIGHT.replace("tier: gold", "tier: go\u0007ld");

        assertThat(TestFiles.listProblems(wrong, ImportFormat.YAML))
                .containsExactly("10:13  The file holds the control character U+0007: remove it");
    }

    @Test
    void aTabIsNoIndentation() {
        String wrong = RIGHT.replace("    tier: gold", "\ttier: gold");

        assertThat(TestFiles.listProblems(wrong, ImportFormat.YAML))
                .singleElement()
                .asString()
                .startsWith("10:1  This is not YAML: ")
                .contains("Do not use \\t(TAB) for indentation");
    }
}
