package io.convoy.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.cli.demo.TestInstance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Builds and checks the application that goes into the container image. */
final class ImageApplication {

    static final Path BUILD_DIRECTORY = Path.of("target", "image");

    private ImageApplication() {}

    /** Returns Maven's output. */
    static String build(String... options) throws IOException, InterruptedException {
        ProcessBuilder maven = new ProcessBuilder("mvn", "-B", "-ntp", "-Dimage", "-Dquick", "package");
        maven.command().addAll(List.of(options));
        maven.environment().merge("MAVEN_OPTS", " -XX:TieredStopAtLevel=1", String::concat);
        Process process = maven.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    static void assertHasNoLab(Path application) throws IOException {
        List<Path> jars;
        try (Stream<Path> files = Files.walk(application)) {
            jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
        List<String> entries = new ArrayList<>();
        for (Path jar : jars) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                zip.stream().map(ZipEntry::getName).forEach(entries::add);
            }
        }
        assertThat(entries.stream().filter(name -> name.endsWith(".txz")))
                .containsExactlyInAnyOrder("postgres-linux-x86_64.txz", "postgres-linux-arm_64.txz");
        assertThat(entries.stream().filter(ImageApplication::belongsToLab)).isEmpty();
    }

    private static boolean belongsToLab(String entry) {
        return Stream.of(
                        "io/convoy/lab/",
                        "io/convoy/cli/demo/",
                        "io/convoy/cli/commands/DemoCommand",
                        "META-INF/services/io.convoy.cli.commands.OptionalCommand",
                        "eu/maveniverse/",
                        "org/eclipse/aether/",
                        "org/apache/maven/")
                .anyMatch(entry::startsWith);
    }

    static void assertStarts(Path application) throws IOException {
        Path home = Files.createTempDirectory(Path.of("target"), "image-home").toAbsolutePath();
        // The fixture selects the lab's provisioner by default, which this application does not have.
        try (TestInstance convoy = new TestInstance(
                application.resolve("quarkus-run.jar").toAbsolutePath(),
                home,
                Map.of("CONVOY_PROVISION_ADAPTER", "manual"))) {
            assertThat(convoy.client().isReady()).isTrue();
        }
    }
}
