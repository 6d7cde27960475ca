package io.convoy.lab.nodes;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.Launch;
import io.convoy.lab.files.LaunchRecord;
import io.convoy.lab.files.NodeDirectory;
import io.convoy.lab.files.Pause;
import io.convoy.lab.files.RecordedProcess;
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
 * <li>An earlier launch that never wrote its pid is cancelled by creating its pid file.
 * <li>A {@link ServerLaunch} with a random id is stored as the intent.
 * <li>A forked shell links its own pid file into place, or exits if the launch was cancelled, and then replaces itself
 * with the server by {@code exec}.
 * <li>The pid and start time are added to the stored launch.
 * </ol>
 *
 * <p>Whichever process is killed between these steps, at most one server runs for the node, and it can be found.
 * Callers must hold the {@link io.convoy.lab.files.PathLocks} lock on the node's directory while launching.
 */
final class ServerProcess {

    private static final Duration FORK_LIMIT = Duration.ofMinutes(1);
    private static final Duration END_LIMIT = Duration.ofMinutes(2);
    private static final long LOOK_AGAIN_MILLIS = 20;

    // $0 is the launch's marker. ln is atomic and never replaces a file, so a cancelled launch stays cancelled.
    private static final String TELL_PROCESS_ID_THEN_EXEC =
            "echo $$ > \"$1.$$\" && ln \"$1.$$\" \"$1\" && rm \"$1.$$\" || exit 75; shift; exec \"$@\"";

    private final NodeDirectory directory;
    private final LaunchRecord record;

    ServerProcess(NodeDirectory directory) {
        this.directory = directory;
        this.record = new LaunchRecord(directory);
    }

    /** Returns the node's last launch, including its process if the pid is known by now. */
    Optional<Launch> launch() {
        return record.last();
    }

    /** Returns the server process if it is running or suspended. */
    Optional<ProcessHandle> find() {
        return launch().flatMap(Launch::knownProcess).flatMap(RecordedProcess::find);
    }

    boolean isAlive() {
        return find().isPresent();
    }

    /** Starts the server unless it is running, and returns as soon as its process exists. */
    ProcessHandle start(ServerCommand command, int attempt) {
        Optional<ProcessHandle> running = find();
        if (running.isPresent()) {
            return running.get();
        }
        if (launch().filter(earlier -> !record.settle(earlier)).isPresent()) {
            return start(command, attempt);
        }
        Launch launch = Launch.intended(directory.label(), attempt);
        record.write(launch);
        return await(launch, fork(launch, command));
    }

    private Process fork(Launch launch, ServerCommand command) {
        List<String> words = new ArrayList<>();
        // With a separate session, Ctrl-C in a terminal reaches only the lab's owner, which then stops the servers
        // itself.
        findSetsid().ifPresent(words::add);
        words.addAll(List.of("/bin/sh", "-c", TELL_PROCESS_ID_THEN_EXEC, launch.mark()));
        words.add(directory.processIdOf(launch).toString());
        words.addAll(command.java());
        words.add("-D" + launch.mark());
        words.addAll(command.afterMark());
        // Redirect to files, because a pipe would break and stop the server when its launcher dies.
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(directory.path().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(directory.output().toFile()));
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

    private ProcessHandle await(Launch launch, Process forked) {
        long deadline = System.nanoTime() + FORK_LIMIT.toNanos();
        while (System.nanoTime() < deadline && !failed(forked)) {
            Optional<RecordedProcess> process = record.withProcess(launch).knownProcess();
            if (process.isPresent()) {
                record.write(launch.runningAs(process.get()));
                return process.get().find().orElseThrow(this::diedAtOnce);
            }
            pause();
        }
        throw diedAtOnce();
    }

    private static boolean failed(Process forked) {
        return !forked.isAlive() && forked.exitValue() != 0;
    }

    private LabException diedAtOnce() {
        return new LabException("The process of " + directory.label() + " died at once: " + directory.lastWords());
    }

    void noteReady() {
        record.noteReady();
    }

    /** Requests a graceful shutdown without waiting for it. */
    void terminate() {
        record.noteStopAsked();
        find().ifPresent(ProcessHandle::destroy);
    }

    /** Records that a stop was requested, kills the process and waits until it has exited. */
    void kill() {
        record.noteStopAsked();
        crash();
    }

    /** Kills the process without recording a stop request, which simulates a crash. */
    void crash() {
        launch().ifPresent(record::settle);
        find().ifPresent(ProcessHandle::destroyForcibly);
        if (!endsWithin(END_LIMIT)) {
            throw new LabException("The process of " + directory.label() + " does not end");
        }
    }

    boolean endsWithin(Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (isAlive()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            pause();
        }
        return true;
    }

    void freeze() {
        signal("STOP");
    }

    void thaw() {
        signal("CONT");
    }

    private void signal(String name) {
        long pid = find().orElseThrow(() -> new LabException(directory.label() + " does not run"))
                .pid();
        try {
            Process kill = new ProcessBuilder("/bin/kill", "-" + name, Long.toString(pid))
                    .redirectErrorStream(true)
                    .start();
            String said = new String(kill.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!kill.waitFor(5, TimeUnit.SECONDS) || kill.exitValue() != 0) {
                throw new LabException("Could not send " + name + " to " + directory.label() + ": " + said);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw Pause.interrupted(e);
        }
    }

    private static void pause() {
        Pause.millis(LOOK_AGAIN_MILLIS);
    }
}
