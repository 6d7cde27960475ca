package io.convoy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;

/** Keeps {@code docs/guarantees.md} from citing a test or an invariant that was renamed, deleted or taken out of CI. */
class GuaranteesPageTest {

    private static final Path SOURCES = Path.of("src/test/java");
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

    /** Each section that states its assumptions is a guarantee. */
    @Test
    void everyGuaranteeCitesATestOnRealServersThatRunsForEachChange() throws IOException {
        assertThat(Files.readString(PAGE).split("(?m)^## ", -1))
                .filteredOn(section -> section.contains("**Assumes**"))
                .isNotEmpty()
                .allSatisfy(section -> assertThat(listMatches(TEST_METHOD, section))
                        .as(section.lines().findFirst().orElseThrow())
                        .anySatisfy(test -> {
                            assertThat(test.group(1)).endsWith("IT");
                            assertThat(listTags(test.group(1), test.group(2))).doesNotContain("release", "nightly");
                        }));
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

    private static List<String> listTags(String className, String methodName)
            throws IOException, ClassNotFoundException {
        String name = SOURCES.relativize(findSource(className))
                .toString()
                .replace(".java", "")
                .replace(File.separatorChar, '.');
        Class<?> type = Class.forName(name, false, GuaranteesPageTest.class.getClassLoader());
        return Stream.<AnnotatedElement>concat(
                        Stream.of(type), Stream.of(type.getDeclaredMethods()).filter(method -> method.getName()
                                .equals(methodName)))
                .flatMap(element -> AnnotationSupport.findRepeatableAnnotations(element, Tag.class).stream())
                .map(Tag::value)
                .toList();
    }

    private static String readSource(String className) throws IOException {
        return Files.readString(findSource(className));
    }

    private static Path findSource(String className) throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return files.filter(file -> file.endsWith(className + ".java"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("There is no class " + className));
        }
    }
}
