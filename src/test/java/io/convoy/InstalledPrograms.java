package io.convoy;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets the default build pass on a machine that has only a JDK and Maven. */
public final class InstalledPrograms {

    private InstalledPrograms() {}

    /** Skips the test unless all programs are on the {@code PATH}. See {@link Prerequisites}. */
    public static void require(String... programs) {
        List<String> missing =
                Stream.of(programs).filter(program -> find(program).isEmpty()).toList();
        if (!missing.isEmpty()) {
            Prerequisites.skipForLackOf(String.join(" and ", missing));
        }
    }

    public static Optional<Path> find(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
