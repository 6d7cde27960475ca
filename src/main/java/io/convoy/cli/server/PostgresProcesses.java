package io.convoy.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Finds and stops the PostgreSQL process of a data directory, such as one that a killed Convoy left running. */
public final class PostgresProcesses {

    private static final long STOP_TIMEOUT_SECONDS = 30;

    private PostgresProcesses() {}

    /**
     * Stops the process named in the directory's {@code postmaster.pid}, if it is still running and is a PostgreSQL
     * process.
     */
    public static void stopIfRunning(Path dataDirectory) throws IOException {
        Optional<ProcessHandle> postmaster = findPostmaster(dataDirectory);
        if (postmaster.isEmpty()) {
            return;
        }
        // On SIGTERM, PostgreSQL refuses new connections and exits once the open ones have closed. That is immediate
        // here, because the Convoy process that held them was killed.
        postmaster.get().destroy();
        try {
            postmaster.get().onExit().get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException(
                    "Another PostgreSQL (pid " + postmaster.get().pid() + ") runs on " + dataDirectory
                            + " and did not stop within " + STOP_TIMEOUT_SECONDS
                            + " s. If another Convoy runs there, stop it or choose another CONVOY_HOME",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while an earlier PostgreSQL stopped", e);
        }
    }

    /** Returns the running PostgreSQL process that the directory's {@code postmaster.pid} names, if any. */
    static Optional<ProcessHandle> findPostmaster(Path dataDirectory) throws IOException {
        Path pidFile = dataDirectory.resolve("postmaster.pid");
        if (!Files.exists(pidFile)) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(pidFile);
        // Line 1 is the pid and line 2 the data directory. The pid may have been reused by an unrelated process.
        if (lines.size() < 2 || !isSameDirectory(Path.of(lines.get(1)), dataDirectory)) {
            return Optional.empty();
        }
        return ProcessHandle.of(Long.parseLong(lines.get(0).strip()))
                .filter(process -> process.info().command().orElse("").contains("postgres"));
    }

    /**
     * Compares the directories themselves instead of their paths, because symbolic links can give one data directory
     * several paths.
     */
    private static boolean isSameDirectory(Path recorded, Path dataDirectory) throws IOException {
        return Files.exists(recorded) && Files.isSameFile(recorded, dataDirectory);
    }
}
