package io.convoy.lab.software;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The jars, Java executable and class archive with which one version of a server is started.
 *
 * @param classArchive the class data sharing archive, if one could be created; it roughly halves the start time and is
 *     shared in memory
 */
public record ServerSoftware(ServerJars jars, Path java, Optional<Path> classArchive) {

    /** Returns the JVM option that uses the class data sharing archive, or an empty list if there is no archive. */
    public List<String> useArchiveOptions() {
        return classArchive.stream()
                .map(archive -> "-XX:SharedArchiveFile=" + archive)
                .toList();
    }

    /** Returns the JVM option that writes the loaded classes to an archive at exit. */
    public static List<String> createArchiveOptions(Path archive) {
        return List.of("-XX:ArchiveClassesAtExit=" + archive);
    }
}
