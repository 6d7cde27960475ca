package io.convoy.aftercare;

import io.convoy.base.DurationText;
import io.convoy.provision.adapters.ProgramEnvironment;
import io.convoy.provision.adapters.ProgramOutput;
import io.quarkus.runtime.configuration.DurationConverter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.Config;

/**
 * An external program, supplied by the operator, that takes a backup of a cluster and verifies it by a restore. It
 * reads the cluster's description as JSON from standard input, prints its evidence to standard output, and exits with 0
 * if the backup is good.
 */
record BackupProgram(String name, List<String> command, ProgramEnvironment environment, Duration timeout) {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofHours(12);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    /** The time that a terminated program has for cleaning up before it is killed. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    /**
     * Reads the program from the server's configuration. It reads each key by name, because a config mapping cannot
     * derive a name with a hyphen from an environment variable.
     */
    static Optional<BackupProgram> find(String name, Config config, Map<String, String> serverEnvironment) {
        String prefix = prefixOf(name);
        return config.getOptionalValues(prefix + "command", String.class)
                .map(command -> new BackupProgram(
                        name,
                        command,
                        ProgramEnvironment.fromEntries(
                                config.getOptionalValues(prefix + "environment", String.class)
                                        .orElse(List.of()),
                                serverEnvironment),
                        config.getOptionalValue(prefix + "timeout", String.class)
                                .map(DurationConverter::parseDuration)
                                .orElse(DEFAULT_TIMEOUT)));
    }

    static String prefixOf(String name) {
        return "convoy.aftercare.backups." + name + ".";
    }

    /**
     * Runs the program to its end.
     *
     * @param progressListener gets the output so far every few seconds; if it throws, the program is terminated
     */
    CheckResult run(String input, Consumer<List<String>> progressListener) {
        // Files are used instead of pipes, which a background job of the program would keep open.
        List<Path> files = new ArrayList<>();
        try {
            for (String stream : List.of("input", "output", "error")) {
                files.add(Files.createTempFile("convoy-backup-" + stream + "-", null));
            }
            Files.writeString(files.get(0), input);
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectInput(files.get(0).toFile())
                    .redirectOutput(files.get(1).toFile())
                    .redirectError(files.get(2).toFile());
            builder.environment().clear();
            builder.environment().putAll(environment.variables());
            return awaitResult(builder.start(), files.get(1), files.get(2), progressListener);
        } catch (IOException e) {
            return fail("could not be run: " + e.getMessage(), List.of());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return fail("was terminated, because Convoy was stopped", List.of());
        } finally {
            files.forEach(file -> file.toFile().delete());
        }
    }

    private CheckResult awaitResult(Process process, Path output, Path error, Consumer<List<String>> progressListener)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        boolean hasExited = false;
        try {
            while (!hasExited && System.nanoTime() - startNanos < timeout.toNanos()) {
                hasExited = process.waitFor(
                        Math.min(timeout.toMillis(), PROGRESS_INTERVAL.toMillis()), TimeUnit.MILLISECONDS);
                if (!hasExited) {
                    progressListener.accept(readLines(output));
                }
            }
        } finally {
            terminate(process);
        }
        List<String> evidence = new ArrayList<>(readLines(output));
        if (hasExited && process.exitValue() == 0) {
            Duration took = Duration.ofNanos(System.nanoTime() - startNanos).truncatedTo(ChronoUnit.SECONDS);
            return new CheckResult.Done(
                    describe("succeeded after " + DurationText.format(took)),
                    evidence.isEmpty()
                            ? List.of("The program printed nothing, so its exit code is the only evidence")
                            : evidence);
        }
        readLines(error).forEach(line -> evidence.add("Standard error: " + line));
        return fail(
                hasExited
                        ? "ended with exit code " + process.exitValue()
                        : "did not end within " + DurationText.format(timeout),
                evidence);
    }

    private static void terminate(Process process) {
        if (!process.isAlive()) {
            return;
        }
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroy();
        process.onExit()
                .completeOnTimeout(process, GRACE_PERIOD.toSeconds(), TimeUnit.SECONDS)
                .join();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    private List<String> readLines(Path file) throws IOException {
        return ProgramOutput.sanitize(environment.maskSecrets(ProgramOutput.readTail(file), List.of()))
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
    }

    private CheckResult fail(String event, List<String> evidence) {
        return new CheckResult.Failed(describe(event), evidence, Optional.empty());
    }

    String describe(String event) {
        return "The backup check '" + name + "' " + event;
    }
}
