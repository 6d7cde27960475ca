package io.convoy.lab.software;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What it takes to start a server of one version.
 *
 * @param classArchive makes a start about twice as fast, and can be shared in memory; absent where none could be made
 */
public record ServerSoftware(ServerJars jars, Path java, Optional<Path> classArchive) {

    /** The option by which a JVM uses the class archive. */
    public List<String> sharing() {
        return classArchive.stream()
                .map(archive -> "-XX:SharedArchiveFile=" + archive)
                .toList();
    }

    /** The option by which a JVM archives the classes that it has loaded when it ends. */
    public static List<String> archivingInto(Path archive) {
        return List.of("-XX:ArchiveClassesAtExit=" + archive);
    }
}
