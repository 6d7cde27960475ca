package io.convoy.lab.software;

import io.convoy.lab.files.LabException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the Java that a lab server needs, because Convoy's own Java may be too new for it. */
public final class ServerJava {

    /** The Java version of every server that does not need an older one. */
    public static final int DEFAULT_VERSION = 17;

    private ServerJava() {}

    /** Returns the {@code java} executable of {@link #DEFAULT_VERSION}. */
    public static Path find() {
        return find(DEFAULT_VERSION);
    }

    /** Returns the {@code java} executable of a version such as 8 or 11, and throws if none is installed. */
    public static Path find(int version) {
        return findInstalled(version)
                .orElseThrow(() -> new LabException("A server of the lab needs Java " + version
                        + " and Convoy runs on Java " + Runtime.version().feature() + ": set " + homeVariableOf(version)
                        + " to the home of a Java " + version));
    }

    /**
     * Returns the {@code java} executable of a version. The search order is the environment variable, the current JVM,
     * {@code convoy/jdk/VERSION} in the user's cache directory and {@code /usr/lib/jvm}.
     */
    public static Optional<Path> findInstalled(int version) {
        String configuredHome = System.getenv(homeVariableOf(version));
        if (configuredHome != null && !configuredHome.isBlank()) {
            return Optional.of(javaExecutableIn(Path.of(configuredHome)));
        }
        if (Runtime.version().feature() == version) {
            return Optional.of(javaExecutableIn(Path.of(System.getProperty("java.home"))));
        }
        Path cachedHome = LabHome.userCache().resolve("convoy").resolve("jdk").resolve(Integer.toString(version));
        return Stream.concat(Stream.of(cachedHome), listSystemHomes(version).stream())
                .map(ServerJava::javaExecutableIn)
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Returns the version for a server that also runs on later ones: the default if it is installed, or else this JVM's. */
    public static int chooseDefaultOrLater() {
        return findInstalled(DEFAULT_VERSION).isPresent()
                ? DEFAULT_VERSION
                : Runtime.version().feature();
    }

    private static String homeVariableOf(int version) {
        return version == DEFAULT_VERSION ? "CONVOY_LAB_JAVA_HOME" : "CONVOY_LAB_JAVA_" + version + "_HOME";
    }

    private static Path javaExecutableIn(Path home) {
        return home.resolve("bin").resolve("java");
    }

    private static List<Path> listSystemHomes(int version) {
        Path jvmDirectory = Path.of("/usr/lib/jvm");
        if (!Files.isDirectory(jvmDirectory)) {
            return List.of();
        }
        // The version is the first number in names such as java-11-openjdk, java-1.8.0-openjdk and jdk-17.0.8.
        Pattern name = Pattern.compile("\\D*(1\\.)?" + version + "(\\D.*)?");
        try (Stream<Path> homes = Files.list(jvmDirectory)) {
            return homes.filter(
                            home -> name.matcher(home.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
