package io.convoy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps {@code docs/guarantees.md} from citing a test or an invariant that was renamed or deleted. */
class GuaranteesPageTest {

    private static final Path PAGE = Path.of("docs/guarantees.md");
    private static final Pattern TEST_METHOD = Pattern.compile("`([A-Z]\\w+)\\.(\\w+)`");
    private static final Pattern SYMPTOMS_IN_CLASS =
            Pattern.compile("((?:`[a-z-]+`,?\\s+(?:and\\s+)?)+)in\\s+`(\\w+)`");
    private static final Pattern SYMPTOM = Pattern.compile("`([a-z-]+)`");

    @Test
    void everyCitedTestExists() throws IOException {
        assertThat(listMatches(TEST_METHOD, Files.readString(PAGE)))
                .isNotEmpty()
                .allSatisfy(test -> assertThat(readSource(test.group(1))).contains("void " + test.group(2) + "("));
    }

    @Test
    void everyCitedInvariantExists() throws IOException {
        assertThat(listMatches(SYMPTOMS_IN_CLASS, Files.readString(PAGE)))
                .isNotEmpty()
                .allSatisfy(citation -> {
                    String source = readSource(citation.group(2));
                    for (MatchResult symptom : listMatches(SYMPTOM, citation.group(1))) {
                        assertThat(source).contains('"' + symptom.group(1) + '"');
                    }
                });
    }

    private static List<MatchResult> listMatches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }

    private static String readSource(String className) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            return Files.readString(files.filter(file -> file.endsWith(className + ".java"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("There is no class " + className)));
        }
    }
}
