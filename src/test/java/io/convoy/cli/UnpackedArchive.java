package io.convoy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The distribution archive, unpacked into a path with spaces and started through a relative symbolic link.
 *
 * @param root the archive's top directory
 */
record UnpackedArchive(Path root, Path link) {

    static UnpackedArchive unpackInto(Path directory) throws IOException, InterruptedException {
        Path archive = Path.of(System.getProperty("convoy.archive"));
        Path programs = Files.createDirectory(directory.resolve("my programs"));
        Process tar = new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", programs.toString())
                .inheritIO()
                .start();
        assertThat(tar.waitFor()).as("exit code of tar for %s", archive).isZero();
        Path root = programs.resolve(archive.getFileName().toString().replace(".tar.gz", ""));
        Path links = Files.createDirectory(directory.resolve("my links"));
        Path link = Files.createSymbolicLink(links.resolve("convoy"), links.relativize(root.resolve("bin/convoy")));
        return new UnpackedArchive(root, link);
    }

    /**
     * Returns a Convoy command that runs outside the checkout and the installation, and finds Java through {@code
     * JAVA_HOME}.
     */
    ProcessBuilder command(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(link.toString())
                .directory(link.toAbsolutePath().resolveSibling("").toFile())
                .redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        Map<String, String> environment = builder.environment();
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.remove("CONVOY_HOME");
        return builder;
    }
}
