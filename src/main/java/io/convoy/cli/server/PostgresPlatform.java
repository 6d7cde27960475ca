package io.convoy.cli.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** An operating system and a processor architecture, named as in the system properties {@code os.name} and {@code os.arch}. */
record PostgresPlatform(String system, String architecture) {

    private static final Set<String> MAC_ARCHITECTURES = Set.of("x86_64", "aarch64");

    /** The dynamic loader of glibc, which the Linux binaries need, by architecture. */
    private static final Map<String, Path> GLIBC_LOADERS = Map.of(
            "amd64", Path.of("/lib64/ld-linux-x86-64.so.2"),
            "aarch64", Path.of("/lib/ld-linux-aarch64.so.1"));

    /**
     * Checks that the embedded PostgreSQL runs on this machine.
     *
     * @throws IllegalStateException if it does not
     */
    static void requireSupported() {
        new PostgresPlatform(System.getProperty("os.name"), System.getProperty("os.arch"))
                .requireSupported(Files::exists);
    }

    void requireSupported(Predicate<Path> fileExists) {
        if (system.equals("Mac OS X") && MAC_ARCHITECTURES.contains(architecture)) {
            return;
        }
        Path loader = GLIBC_LOADERS.get(architecture);
        if (!system.equals("Linux") || loader == null) {
            throw unsupported(system + " on " + architecture);
        }
        if (!fileExists.test(loader)) {
            throw unsupported("Linux without glibc (" + loader + " is missing)");
        }
    }

    private static IllegalStateException unsupported(String platform) {
        return new IllegalStateException("The embedded PostgreSQL does not run on " + platform
                + ". To use an external PostgreSQL, set QUARKUS_DATASOURCE_JDBC_URL, QUARKUS_DATASOURCE_USERNAME and"
                + " QUARKUS_DATASOURCE_PASSWORD");
    }
}
