package io.convoy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets the default build pass on a machine that has only a JDK and Maven. */
public final class InstalledPrograms {

    private InstalledPrograms() {}

    /** Skips the test unless all programs are on the {@code PATH}. With {@code -Dconvoy.tests.require-programs}, as in CI, it fails instead. */
    public static void require(String... programs) {
        List<String> missing =
                Stream.of(programs).filter(program -> find(program).isEmpty()).toList();
        if (Boolean.getBoolean("convoy.tests.require-programs")) {
            assertThat(missing).as("programs that are not on the PATH").isEmpty();
        }
        if (!missing.isEmpty()) {
            String reason = "A test is skipped because it needs " + String.join(" and ", missing);
            // Surefire sends System.err to a file, but passes the process's own stream on to the console.
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8).println(reason);
            abort(reason);
        }
    }

    public static Optional<Path> find(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
