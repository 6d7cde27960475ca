package io.convoy;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The walks of {@code docs/architecture.md}: how many files a stranger opens to get from one end to the other. */
class WalkTest {

    private static final Path DOCS = Path.of("docs");
    private static final Pattern HEADING = Pattern.compile("### (From .*): at most (\\d+) files\n");
    private static final Pattern FILE =
            Pattern.compile("(?m)^\\d+\\. \\[`\\w+`]\\(\\.\\./src/main/java/(.*)\\.java\\)");
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:]+)(#[^)]*)?\\)");

    private record Walk(String name, int most, List<String> types) {

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Walk> walks() throws IOException {
        String text = Files.readString(DOCS.resolve("architecture.md"));
        return HEADING.matcher(text).results().map(heading -> {
            String rest = text.substring(heading.end());
            return new Walk(
                    heading.group(1),
                    Integer.parseInt(heading.group(2)),
                    matches(FILE, rest.split("\n#", 2)[0])
                            .map(type -> type.replace('/', '.'))
                            .toList());
        });
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    @Test
    void thereAreFour() throws IOException {
        assertThat(walks().map(Walk::most)).containsExactly(20, 22, 30, 27);
    }

    @ParameterizedTest
    @MethodSource("walks")
    void noWalkOpensMoreFilesThanItsHeadingSays(Walk walk) {
        assertThat(walk.types()).doesNotHaveDuplicates().hasSizeBetween(2, walk.most());
    }

    @ParameterizedTest
    @MethodSource("walks")
    void everyFileIsConnectedWithAnEarlierOne(Walk walk) {
        JavaClasses types = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(file -> walk.types().stream().anyMatch(type -> file.contains(type.replace('.', '/'))))
                .importPackages("io.convoy");
        List<String> astray = new ArrayList<>();
        for (int i = 1; i < walk.types().size(); i++) {
            String type = walk.types().get(i);
            if (walk.types().subList(0, i).stream()
                    .noneMatch(earlier -> uses(types, earlier, type) || uses(types, type, earlier))) {
                astray.add(type);
            }
        }

        assertThat(astray).isEmpty();
    }

    /** Nested types are in the same file. */
    private static boolean uses(JavaClasses types, String user, String used) {
        return types.stream()
                .filter(type -> isOf(user, type))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .anyMatch(dependency -> isOf(used, dependency.getTargetClass()));
    }

    private static boolean isOf(String file, JavaClass type) {
        return type.getName().equals(file) || type.getName().startsWith(file + "$");
    }

    @Test
    void everyFileThatTheDocumentationLinksToIsThere() throws IOException {
        List<Path> pages;
        try (Stream<Path> files = Files.walk(DOCS)) {
            pages = Stream.concat(Stream.of(Path.of("README.md"), Path.of("CONTRIBUTING.md")), files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList();
        }
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            matches(LINK, Files.readString(page))
                    .filter(link -> !Files.exists(page.resolveSibling(link)))
                    .forEach(link -> broken.add(page + " → " + link));
        }

        assertThat(broken).isEmpty();
    }
}
