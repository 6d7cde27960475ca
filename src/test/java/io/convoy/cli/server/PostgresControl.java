package io.convoy.cli.server;

import io.convoy.cli.client.TestCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Controls the PostgreSQL server of a data directory from outside, with {@code pg_ctl} and signals. */
public record PostgresControl(Path pgCtl, Path dataDirectory) {

    /**
     * Returns the control of a running server. {@code pg_ctl} is located through the running binary, because the
     * library unpacks both where the JVM's first PostgreSQL was started.
     */
    static PostgresControl ofRunning(Path dataDirectory) throws IOException {
        Path postgres = Path.of(process(dataDirectory).info().command().orElseThrow());
        return new PostgresControl(postgres.resolveSibling("pg_ctl"), dataDirectory);
    }

    public PostgresControl withDataDirectory(Path otherDirectory) {
        return new PostgresControl(pgCtl, otherDirectory);
    }

    /** Runs {@code pg_ctl} with the arguments, and waits until the action is complete. */
    public void runPgCtl(String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            // PostgreSQL refuses to run as root.
            command.addAll(List.of("unshare", "-U"));
        }
        command.addAll(List.of(pgCtl.toString(), "-D", dataDirectory.toString(), "-w", "-l", logPath()));
        command.addAll(Arrays.asList(arguments));
        TestCommand.run(command);
    }

    /** Kills the postmaster without a chance to shut down. */
    void kill() throws IOException {
        ProcessHandle postmaster = process();
        postmaster.destroyForcibly();
        postmaster.onExit().join();
    }

    public ProcessHandle process() throws IOException {
        return process(dataDirectory);
    }

    public boolean isRunning() throws IOException {
        return Files.exists(dataDirectory.resolve("postmaster.pid"))
                && findProcess(dataDirectory).isPresent();
    }

    private static ProcessHandle process(Path dataDirectory) throws IOException {
        return findProcess(dataDirectory).orElseThrow();
    }

    private static Optional<ProcessHandle> findProcess(Path dataDirectory) throws IOException {
        return ProcessHandle.of(Long.parseLong(readPidFile(dataDirectory).get(0).strip()));
    }

    public int port() throws IOException {
        return Integer.parseInt(readPidFile(dataDirectory).get(3).strip());
    }

    private static List<String> readPidFile(Path dataDirectory) throws IOException {
        return Files.readAllLines(dataDirectory.resolve("postmaster.pid"));
    }

    private String logPath() {
        return dataDirectory
                .resolveSibling(dataDirectory.getFileName() + ".log")
                .toString();
    }
}
