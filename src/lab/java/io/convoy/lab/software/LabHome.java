package io.convoy.lab.software;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The cache directory that all of one user's labs (sets of local test servers) share. It holds the servers' class path
 * lists, their JVM class data sharing archives and the list of open labs.
 *
 * @param cache the absolute path of the directory, which is created on first use
 */
public record LabHome(Path cache) {

    public LabHome {
        cache = cache.toAbsolutePath().normalize();
    }

    /**
     * Returns the directory that {@code CONVOY_LAB_CACHE} names, or else {@code convoy/lab} in the user's cache
     * directory, which other checkouts share.
     */
    public static LabHome standard() {
        return new LabHome(pathFromEnvironment("CONVOY_LAB_CACHE")
                .orElseGet(() -> userCache().resolve("convoy").resolve("lab")));
    }

    /** Returns the user's cache directory: {@code XDG_CACHE_HOME}, or else {@code ~/.cache}. */
    public static Path userCache() {
        return pathFromEnvironment("XDG_CACHE_HOME")
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache"));
    }

    private static Optional<Path> pathFromEnvironment(String variable) {
        return Optional.ofNullable(System.getenv(variable))
                .filter(name -> !name.isBlank())
                .map(Path::of);
    }

    Path classPathFileOf(ServerArtifact artifact) {
        return cache.resolve("class-paths").resolve(artifact.fileName() + ".txt");
    }

    public Path classArchiveDirectory() {
        return cache.resolve("class-archives");
    }

    public Path registryDirectory() {
        return cache.resolve("labs");
    }
}
