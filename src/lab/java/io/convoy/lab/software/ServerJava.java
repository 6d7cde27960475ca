package io.convoy.lab.software;

import io.convoy.lab.files.LabException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds a Java 17 for the lab's servers, because Convoy's own Java may be too new for them. */
public final class ServerJava {

    private static final int REQUIRED_VERSION = 17;

    private ServerJava() {}

    /**
     * Returns the {@code java} executable from {@code CONVOY_LAB_JAVA_HOME}, or else from the current JVM if it is Java
     * 17, or else from an installed Java 17.
     */
    public static Path find() {
        String configuredHome = System.getenv("CONVOY_LAB_JAVA_HOME");
        if (configuredHome != null && !configuredHome.isBlank()) {
            return javaExecutableIn(Path.of(configuredHome));
        }
        if (Runtime.version().feature() == REQUIRED_VERSION) {
            return javaExecutableIn(Path.of(System.getProperty("java.home")));
        }
        return listInstalledHomes().stream()
                .map(ServerJava::javaExecutableIn)
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new LabException("The lab's servers need Java 17 and Convoy runs on Java "
                        + Runtime.version().feature() + ": set CONVOY_LAB_JAVA_HOME to the home of a Java 17"));
    }

    private static Path javaExecutableIn(Path home) {
        return home.resolve("bin").resolve("java");
    }

    private static List<Path> listInstalledHomes() {
        Path jvmDirectory = Path.of("/usr/lib/jvm");
        if (!Files.isDirectory(jvmDirectory)) {
            return List.of();
        }
        try (DirectoryStream<Path> homes = Files.newDirectoryStream(jvmDirectory, "*17*")) {
            List<Path> candidates = new ArrayList<>();
            homes.forEach(candidates::add);
            return candidates;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
