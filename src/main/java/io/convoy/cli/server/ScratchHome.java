package io.convoy.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import org.apache.commons.io.FileUtils;

/** A temporary home inside a real one. It shares the unpacked PostgreSQL programs, and its files can be renamed into the real home. */
public final class ScratchHome implements AutoCloseable {

    private final ConvoyHome home;

    private ScratchHome(ConvoyHome home) {
        this.home = home;
    }

    /** Removes what an interrupted command left there. The caller holds the parent's {@link HomeLock}. */
    public static ScratchHome create(ConvoyHome parent) throws IOException {
        ScratchHome scratch = new ScratchHome(new ConvoyHome(parent.directory().resolve("scratch")));
        scratch.close();
        scratch.home.made();
        PostgresPrograms.in(parent.postgresPrograms());
        Files.createSymbolicLink(scratch.home.postgresPrograms(), parent.postgresPrograms());
        return scratch;
    }

    public ConvoyHome home() {
        return home;
    }

    /** Copies the files of a stopped database. */
    public void copyDatabaseFrom(ConvoyHome source) throws IOException {
        FileUtils.copyDirectory(source.database().toFile(), home.database().toFile());
        PrivateDirectory.close(home.database());
        Files.deleteIfExists(home.database().resolve("postmaster.pid"));
    }

    @Override
    public void close() throws IOException {
        PostgresLeftover.endIn(home.database());
        Files.deleteIfExists(home.postgresPrograms());
        FileUtils.deleteDirectory(home.directory().toFile());
    }
}
