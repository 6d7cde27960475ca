package io.convoy.lab.nodes;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.files.RecordedProcess;
import io.convoy.lab.files.ServerLaunch;
import io.convoy.lab.files.ServerLaunchStore;
import io.convoy.lab.servers.ServerCommand;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Manages the server process of one node, which any process can find through the node's directory. A launch has four
 * steps:
 *
 * <ol>
 *   <li>An earlier launch that never wrote its pid is cancelled by creating its pid file.
 *   <li>A {@link ServerLaunch} with a random id is stored before any process exists.
 *   <li>A forked shell atomically creates the launch's pid file and replaces itself with the server by {@code exec}. If
 *       that file already exists, the launch was cancelled and the shell exits.
 *   <li>The pid and start time are added to the stored launch.
 * </ol>
 *
 * <p>Whichever process is killed between these steps, at most one server runs for the node, and it can be found.
 * Callers must hold the {@link io.convoy.lab.files.PathLocks} lock on the node's directory while launching.
 */
final class ServerProcess {

    private static final Duration FORK_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(2);
    private static final long POLL_INTERVAL_MILLIS = 20;

    // The shell script that writes its pid to the file $1 and then replaces itself with the server. $0 is a string that
    // identifies this launch. To cancel a launch, create the pid file before the script does. The script's {@code ln}
    // is atomic and never replaces a file, so it then fails and the script exits.
    private static final String WRITE_PID_THEN_EXEC =
            "echo $$ > \"$1.$$\" && ln \"$1.$$\" \"$1\" && rm \"$1.$$\" || exit 75; shift; exec \"$@\"";

    private final LabNodeDirectory directory;
    private final ServerLaunchStore launchStore;

    ServerProcess(LabNodeDirectory directory) {
        this.directory = directory;
        this.launchStore = new ServerLaunchStore(directory);
    }

    /** Returns the node's last launch, including its process if the pid is known by now. */
    Optional<ServerLaunch> lastLaunch() {
        return launchStore.findLast();
    }

    /** Returns the server process if it is running or suspended. */
    Optional<ProcessHandle> findHandle() {
        return lastLaunch().flatMap(ServerLaunch::knownProcess).flatMap(RecordedProcess::findHandle);
    }

    boolean isAlive() {
        return findHandle().isPresent();
    }

    /** Starts the server unless it is running, and returns as soon as its process exists. */
    ProcessHandle start(ServerCommand command, int attempt) {
        Optional<ProcessHandle> running = findHandle();
        if (running.isPresent()) {
            return running.get();
        }
        if (lastLaunch()
                .filter(earlierLaunch -> !launchStore.preventLateStart(earlierLaunch))
                .isPresent()) {
            return start(command, attempt);
        }
        ServerLaunch launch = ServerLaunch.prepare(directory.label(), attempt);
        launchStore.write(launch);
        return awaitPid(launch, forkShell(launch, command));
    }

    private Process forkShell(ServerLaunch launch, ServerCommand command) {
        List<String> commandLine = new ArrayList<>();
        // Start the server in its own session, so that Ctrl-C in a terminal reaches only the process that owns the test
        // servers, which then stops them itself.
        findSetsid().ifPresent(commandLine::add);
        commandLine.addAll(List.of("/bin/sh", "-c", WRITE_PID_THEN_EXEC, launch.mark()));
        commandLine.add(directory.pidFileOf(launch).toString());
        commandLine.addAll(command.javaCommand());
        commandLine.add("-D" + launch.mark());
        commandLine.addAll(command.arguments());
        // Redirect to files, because a pipe would break and stop the server when its launcher dies.
        ProcessBuilder builder = new ProcessBuilder(commandLine)
                .directory(directory.path().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(directory.outputLog().toFile()));
        builder.environment().putAll(command.environment());
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("Could not start a process for " + directory.label(), e);
        }
    }

    private static Optional<String> findSetsid() {
        return List.of("/usr/bin/setsid", "/bin/setsid").stream()
                .filter(path -> Files.isExecutable(Path.of(path)))
                .findFirst();
    }

    private ProcessHandle awaitPid(ServerLaunch launch, Process shell) {
        long deadline = System.nanoTime() + FORK_TIMEOUT.toNanos();
        while (System.nanoTime() < deadline && !hasFailed(shell)) {
            Optional<RecordedProcess> process =
                    launchStore.resolveProcess(launch).knownProcess();
            if (process.isPresent()) {
                launchStore.write(launch.withProcess(process.get()));
                return process.get().findHandle().orElseThrow(this::earlyExitException);
            }
            sleepBriefly();
        }
        throw earlyExitException();
    }

    private static boolean hasFailed(Process shell) {
        return !shell.isAlive() && shell.exitValue() != 0;
    }

    private LabException earlyExitException() {
        return new LabException(
                "The process of " + directory.label() + " died at once: " + directory.readLastLogLines());
    }

    void recordReady() {
        launchStore.recordReady();
    }

    /** Requests a graceful shutdown without waiting for it. */
    void terminate() {
        launchStore.recordStopRequested();
        findHandle().ifPresent(ProcessHandle::destroy);
    }

    /** Records that a stop was requested, kills the process and waits until it has exited. */
    void kill() {
        launchStore.recordStopRequested();
        crash();
    }

    /** Kills the process without recording a stop request, which simulates a crash. */
    void crash() {
        lastLaunch().ifPresent(launchStore::preventLateStart);
        findHandle().ifPresent(ProcessHandle::destroyForcibly);
        if (!awaitExit(EXIT_TIMEOUT)) {
            throw new LabException("The process of " + directory.label() + " did not exit");
        }
    }

    boolean awaitExit(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (isAlive()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            sleepBriefly();
        }
        return true;
    }

    void freeze() {
        sendSignal("STOP");
    }

    void thaw() {
        sendSignal("CONT");
    }

    private void sendSignal(String name) {
        long pid = findHandle()
                .orElseThrow(() -> new LabException(directory.label() + " is not running"))
                .pid();
        try {
            Process kill = new ProcessBuilder("/bin/kill", "-" + name, Long.toString(pid))
                    .redirectErrorStream(true)
                    .start();
            String output = new String(kill.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!kill.waitFor(5, TimeUnit.SECONDS) || kill.exitValue() != 0) {
                throw new LabException("Could not send " + name + " to " + directory.label() + ": " + output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }

    private static void sleepBriefly() {
        LabWaits.sleepMillis(POLL_INTERVAL_MILLIS);
    }
}
