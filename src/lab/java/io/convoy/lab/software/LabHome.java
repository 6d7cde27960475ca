package io.convoy.lab.software;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The directory that all labs of one user share: class path lists, class archives and the register of labs.
 *
 * @param cache absolute; made when first needed
 */
public record LabHome(Path cache) {

    public LabHome {
        cache = cache.toAbsolutePath().normalize();
    }

    /**
     * The directory named by the environment's {@code CONVOY_LAB_CACHE}, else {@code convoy/lab} in the user's cache, where a second
     * checkout finds it too.
     */
    public static LabHome standard() {
        return new LabHome(named("CONVOY_LAB_CACHE")
                .orElseGet(() -> userCache().resolve("convoy").resolve("lab")));
    }

    /** Where the user's programs keep what they can make again. */
    public static Path userCache() {
        return named("XDG_CACHE_HOME").orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache"));
    }

    private static Optional<Path> named(String variable) {
        return Optional.ofNullable(System.getenv(variable))
                .filter(name -> !name.isBlank())
                .map(Path::of);
    }

    Path classPathList(ServerArtifact artifact) {
        return cache.resolve("class-paths").resolve(artifact.fileName() + ".txt");
    }

    public Path classArchives() {
        return cache.resolve("class-archives");
    }

    public Path register() {
        return cache.resolve("labs");
    }
}
