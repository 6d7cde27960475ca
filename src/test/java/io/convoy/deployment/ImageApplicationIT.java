package io.convoy.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Packages the image's application from the classes that the default build has compiled from {@code src/main}, which saves a second
 * compilation. {@link ImageIT} compiles them again.
 */
@Timeout(900)
@Tag("release")
class ImageApplicationIT {

    private static final Path CLASSES = Path.of("target", "classes");

    @Test
    void theImagesApplicationHasNoLabAndStarts() throws Exception {
        FileUtils.deleteDirectory(ImageApplication.BUILD_DIRECTORY.toFile());
        copyProductionClasses(ImageApplication.BUILD_DIRECTORY.resolve("classes"));

        String output = ImageApplication.build("--offline", "-Dmaven.main.skip");

        assertThat(output).as("the build adds no source root").doesNotContain(":add-source");
        Path application = ImageApplication.BUILD_DIRECTORY.resolve("quarkus-app");
        ImageApplication.assertHasNoLab(application);
        ImageApplication.assertStarts(application);
    }

    private static void copyProductionClasses(Path target) throws IOException {
        List<Path> classes;
        try (Stream<Path> files = Files.walk(CLASSES)) {
            classes = files.map(CLASSES::relativize)
                    .filter(ImageApplicationIT::isProductionClass)
                    .toList();
        }
        for (Path file : classes) {
            FileUtils.copyFile(
                    CLASSES.resolve(file).toFile(), target.resolve(file).toFile());
        }
    }

    private static boolean isProductionClass(Path file) {
        String name = file.toString();
        return name.endsWith(".class")
                && !Files.exists(Path.of("src/lab/java", name.replaceFirst("(\\$.*)?\\.class$", ".java")));
    }
}
