package io.convoy.cli.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;

/** The directory in which a server keeps its data: {@code CONVOY_HOME}, by default {@code .convoy}. */
public record ConvoyHome(Path directory) {

    static final String DEFAULT_DIRECTORY = ".convoy";

    public static ConvoyHome of(Map<String, String> environment) {
        return new ConvoyHome(Path.of(environment.getOrDefault("CONVOY_HOME", DEFAULT_DIRECTORY))
                .toAbsolutePath()
                .normalize());
    }

    /**
     * Creates the directory if necessary and restricts it to its owner.
     *
     * @throws IllegalStateException if another user owns the directory or can write to it
     */
    public ConvoyHome ensureExists() {
        try {
            PrivateDirectory.createOrRestrict(directory);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException("CONVOY_HOME " + directory + " cannot be created", e);
        }
    }

    public Path databaseDirectory() {
        return directory.resolve("postgresql");
    }

    /** Returns the directory for the binaries of the bundled PostgreSQL. */
    Path postgresBinariesDirectory() {
        return directory.resolve("postgresql-binaries");
    }

    /**
     * Returns the file with the PostgreSQL superuser's password, in the {@code .pgpass} format. The password changes at
     * every start.
     */
    Path postgresPasswordFile() {
        return directory.resolve("postgresql.pgpass");
    }
}
