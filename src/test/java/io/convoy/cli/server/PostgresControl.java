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
public record PostgresControl(Path program, Path data) {

    /**
     * Returns the control of a running server. {@code pg_ctl} is located through the running binary, because the
     * library unpacks both where the JVM's first PostgreSQL was started.
     */
    static PostgresControl ofRunning(Path data) throws IOException {
        Path postgres = Path.of(process(data).info().command().orElseThrow());
        return new PostgresControl(postgres.resolveSibling("pg_ctl"), data);
    }

    public PostgresControl of(Path otherData) {
        return new PostgresControl(program, otherData);
    }

    /** Runs {@code pg_ctl} with the arguments, and waits until the action is complete. */
    public void pgCtl(String... words) throws IOException {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            // PostgreSQL refuses to run as root.
            command.addAll(List.of("unshare", "-U"));
        }
        command.addAll(List.of(program.toString(), "-D", data.toString(), "-w", "-l", log()));
        command.addAll(Arrays.asList(words));
        TestCommand.run(command);
    }

    /** Kills the postmaster without a chance to shut down. */
    void kill() throws IOException {
        ProcessHandle postmaster = process();
        postmaster.destroyForcibly();
        postmaster.onExit().join();
    }

    public ProcessHandle process() throws IOException {
        return process(data);
    }

    public boolean isRunning() throws IOException {
        return Files.exists(data.resolve("postmaster.pid")) && find(data).isPresent();
    }

    private static ProcessHandle process(Path data) throws IOException {
        return find(data).orElseThrow();
    }

    private static Optional<ProcessHandle> find(Path data) throws IOException {
        return ProcessHandle.of(Long.parseLong(pidFile(data).get(0).strip()));
    }

    public int port() throws IOException {
        return Integer.parseInt(pidFile(data).get(3).strip());
    }

    private static List<String> pidFile(Path data) throws IOException {
        return Files.readAllLines(data.resolve("postmaster.pid"));
    }

    private String log() {
        return data.resolveSibling(data.getFileName() + ".log").toString();
    }
}
