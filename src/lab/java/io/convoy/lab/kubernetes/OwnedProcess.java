package io.convoy.lab.kubernetes;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.LabWaits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A child process that cannot outlive this JVM. A watchdog shell reads from a pipe that the JVM holds, and kills the
 * process when the pipe closes.
 */
public final class OwnedProcess implements AutoCloseable {

    /**
     * Runs its arguments as the server and exits with the server's status. A background job reads the JVM's pipe, which
     * is kept as file descriptor 3, and kills the server at end of input.
     */
    private static final String WATCHDOG_SCRIPT = """
            exec 3<&0
            "$@" </dev/null 3<&- & server=$!
            { cat <&3 >/dev/null; kill -9 "$server"; } & watch=$!
            exec 3<&-
            wait "$server"
            ended=$?
            kill "$watch" 2>/dev/null
            exit "$ended"
            """;

    private final Path log;
    private final Process shell;

    private OwnedProcess(Path log, Process shell) {
        this.log = log;
        this.shell = shell;
    }

    public static OwnedProcess start(Path log, List<String> command) {
        List<String> shellCommand = new ArrayList<>(List.of("/bin/sh", "-c", WATCHDOG_SCRIPT, "sh"));
        shellCommand.addAll(command);
        try {
            Files.createDirectories(log.resolveSibling("."));
            ProcessBuilder builder = new ProcessBuilder(shellCommand);
            // Kubernetes' servers otherwise spend much of their processor time on garbage collection.
            builder.environment().put("GOGC", "300");
            Process shell = builder.redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            return new OwnedProcess(log, shell);
        } catch (IOException e) {
            throw new UncheckedIOException("Could not start " + command.get(0), e);
        }
    }

    public boolean isAlive() {
        return shell.isAlive();
    }

    /**
     * Waits until the server is ready. If the server exits or the timeout expires, the exception includes the end of
     * its log.
     */
    void awaitReady(String serverName, Duration timeout, BooleanSupplier isReady) {
        boolean ready = LabWaits.waitUntil(timeout, () -> !isAlive() || isReady.getAsBoolean());
        if (!ready || !isAlive()) {
            throw new LabException("%s %s:%n%s"
                    .formatted(
                            serverName,
                            ready ? "exited during startup" : "did not answer within " + timeout.toSeconds() + " s",
                            LabNodeDirectory.readTail(log)));
        }
    }

    /** Kills the process and waits until it has exited. */
    @Override
    public void close() {
        try {
            shell.getOutputStream().close();
            shell.waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }
}
