package io.convoy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that {@code src/test/compatibility/release.py} has recorded of one release. */
record Release(String name) {
    static final Path ROOT = Path.of("src/test/resources/compatibility");
    static final ObjectMapper JSON = new ObjectMapper();

    static List<Release> all() throws IOException {
        try (Stream<Path> directories = Files.list(ROOT.resolve("releases"))) {
            return directories
                    .sorted()
                    .map(directory -> new Release(directory.getFileName().toString()))
                    .toList();
        }
    }

    /** Returns the release with the highest version. The first releases are named by their commits. */
    static Release latest() throws IOException {
        return all().stream()
                .filter(release -> release.name.contains("."))
                .max(Comparator.comparing(release -> ModuleDescriptor.Version.parse(release.name)))
                .orElseThrow();
    }

    Path file(String file) {
        return ROOT.resolve("releases").resolve(name).resolve(file);
    }

    /** Reads a recorded file. The text is empty if the release did not have that interface. */
    String read(String file) {
        try {
            return Files.exists(file(file)) ? Files.readString(file(file)) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> readLines(String file) {
        return read(file).lines().toList();
    }

    List<JsonNode> readJsonLines(String file) {
        return read(file).lines().map(Release::parse).toList();
    }

    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static JsonNode parseYaml(String yaml) throws IOException {
        return new YAMLMapper().readTree(yaml);
    }

    /** Leaves out the differences for which {@code differences.txt}, of all releases or of this one, gives a reason. */
    List<String> withoutExplained(Collection<String> differences) throws IOException {
        List<Pattern> explained = Stream.concat(
                        Files.readAllLines(ROOT.resolve("differences.txt")).stream(),
                        readLines("differences.txt").stream())
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Release::compileGlob)
                .toList();
        return differences.stream()
                .filter(difference -> explained.stream()
                        .noneMatch(pattern -> pattern.matcher(difference).matches()))
                .toList();
    }

    /**
     * Compiles a line of {@code differences.txt}, in which {@code *} matches any text and {@code (a|b)} either word.
     * The values after a path are optional.
     */
    private static Pattern compileGlob(String line) {
        String regex = line.chars()
                .mapToObj(character -> switch (character) {
                    case '*' -> ".*";
                    case '(', '|', ')' -> Character.toString(character);
                    default -> Pattern.quote(Character.toString(character));
                })
                .collect(Collectors.joining());
        return Pattern.compile(regex + "(: .*)?", Pattern.DOTALL);
    }

    @Override
    public String toString() {
        return name;
    }

    void assertExplained(String subject, List<String> differences) throws IOException {
        List<String> unexplained = withoutExplained(differences);
        Path report = Files.write(Path.of("target", "unexplained-" + subject + "-" + name + ".txt"), unexplained);
        assertThat(unexplained)
                .as("Restore what %s lists, or give a reason in %s", report, file("differences.txt"))
                .isEmpty();
    }

    static String text(JsonNode object, String property) {
        return object.path(property).asText();
    }
}
