package io.convoy.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import org.apache.commons.io.FileUtils;

/**
 * A temporary data directory inside {@code CONVOY_HOME}, in which backup and restore run a PostgreSQL without touching
 * the real database. It shares the unpacked PostgreSQL binaries, and its files can be moved into place by a rename.
 */
public final class ScratchHome implements AutoCloseable {

    private final ConvoyHome home;

    private ScratchHome(ConvoyHome home) {
        this.home = home;
    }

    /**
     * Creates an empty temporary data directory inside {@code parent}, after removing any that an interrupted command
     * left there. The caller must hold the parent's {@link HomeLock}.
     */
    public static ScratchHome create(ConvoyHome parent) throws IOException {
        ScratchHome scratch = new ScratchHome(new ConvoyHome(parent.directory().resolve("scratch")));
        scratch.close();
        scratch.home.ensureExists();
        PostgresBinaries.prepareDirectory(parent.postgresBinariesDirectory());
        Files.createSymbolicLink(scratch.home.postgresBinariesDirectory(), parent.postgresBinariesDirectory());
        return scratch;
    }

    public ConvoyHome home() {
        return home;
    }

    /** Copies the files of a stopped database. */
    public void copyDatabaseFrom(ConvoyHome source) throws IOException {
        FileUtils.copyDirectory(
                source.databaseDirectory().toFile(), home.databaseDirectory().toFile());
        PrivateDirectory.restrictToOwner(home.databaseDirectory());
        Files.deleteIfExists(home.databaseDirectory().resolve("postmaster.pid"));
    }

    @Override
    public void close() throws IOException {
        PostgresProcesses.stopIfRunning(home.databaseDirectory());
        Files.deleteIfExists(home.postgresBinariesDirectory());
        FileUtils.deleteDirectory(home.directory().toFile());
    }
}
