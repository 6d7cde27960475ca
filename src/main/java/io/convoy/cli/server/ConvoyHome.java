package io.convoy.cli.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;

/** The directory in which a server keeps its data: {@code CONVOY_HOME}, by default {@code .convoy}. */
public record ConvoyHome(Path directory) {

    public static ConvoyHome of(Map<String, String> environment) {
        return new ConvoyHome(Path.of(environment.getOrDefault("CONVOY_HOME", ".convoy"))
                .toAbsolutePath()
                .normalize());
    }

    /**
     * Makes it, for its owner only.
     *
     * @throws IllegalStateException where it is somebody else's, or others can write to it
     */
    public ConvoyHome made() {
        try {
            PrivateDirectory.make(directory);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException("CONVOY_HOME " + directory + " cannot be created", e);
        }
    }

    public Path database() {
        return directory.resolve("postgresql");
    }

    /** The programs of the PostgreSQL that Convoy brings along. */
    Path postgresPrograms() {
        return directory.resolve("postgresql-binaries");
    }

    /** How its administrator gets in, in the form that {@code psql} reads; new at every start. */
    Path postgresPassword() {
        return directory.resolve("postgresql.pgpass");
    }
}
