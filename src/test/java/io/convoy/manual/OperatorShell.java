package io.convoy.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.LocalServers;
import io.convoy.cli.demo.ConvoyJvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * An operator's terminal: bash in an empty directory, with the packaged Convoy installed where the manual expects it.
 *
 * <p>Exported variables carry over from one command to the next. Register the shell as an extension. After the test it ends the
 * processes whose ids are in {@link #pidDirectory()}. After a failure it prints the server's log and {@code convoy explain}, and
 * keeps its directory. Every command and its output goes to {@code target/manual/NAME.log}.
 */
final class OperatorShell implements AfterEachCallback {

    /** The directory of the scripts that start clusters and clients. Commands find it in {@code $TEST_SCRIPTS}. */
    static final Path SCRIPTS = Path.of("src/test/manual").toAbsolutePath();

    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(10);
    private static final int LOG_LINES = 60;

    private final String cluster;
    private final Path root;
    private final Path transcript;
    private final int port = LocalServers.findFreePort();
    private final long startNanos = System.nanoTime();
    private final Map<String, String> replacements = new LinkedHashMap<>();
    private final List<Walkthrough> walkthroughs = new ArrayList<>();

    /** Creates the shell for a test that migrates the named cluster. */
    OperatorShell(String cluster) {
        this.cluster = cluster;
        try {
            root = Files.createTempDirectory("convoy-manual-");
            transcript = Files.createDirectories(Path.of("target/manual")).resolve(cluster + ".log");
            Files.writeString(transcript, "Directory: " + root + "\n");
            Files.createDirectory(directory());
            Files.createDirectory(pidDirectory());
            Files.createFile(root.resolve("exports"));
            replaceExampleValue("/opt/convoy", installConvoy().toString());
            replaceExampleValue("127.0.0.1:8080", "127.0.0.1:" + port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the working directory of all commands. */
    Path directory() {
        return root.resolve("work");
    }

    /**
     * Returns the parent of the working directory, which also holds the test's own servers and clients. Commands find
     * it in {@code $TEST_ROOT}.
     */
    Path root() {
        return root;
    }

    /** Returns the directory in which scripts leave one file with a process id per server; commands find it in {@code $TEST_PIDS}. */
    Path pidDirectory() {
        return root.resolve("pids");
    }

    /** Replaces an example value of the manual, such as the start of an address, in all later commands and files of a page. */
    void replaceExampleValue(String example, String actual) {
        replacements.put(example, actual);
    }

    String localize(String text) {
        String localized = text;
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            localized = localized.replace(replacement.getKey(), replacement.getValue());
        }
        return localized;
    }

    /** Starts to follow sections of a page. The test fails if it ends before all their instructions were carried out. */
    Walkthrough followPage(String page, String... headings) {
        ManualPage manual = ManualPage.read(page);
        Walkthrough walkthrough = new Walkthrough(
                this,
                Stream.of(headings)
                        .flatMap(heading -> manual.instructionsOf(heading).stream())
                        .toList());
        walkthroughs.add(walkthrough);
        return walkthrough;
    }

    /** Fails the test with installation advice unless the probe command succeeds. */
    void requireTool(String probe, String whatToInstall) {
        assertThat(execute(probe).exitCode())
                .as("This test needs %s (.ci/run installs it): '%s' failed", whatToInstall, probe)
                .isZero();
    }

    /** Runs a command that must succeed, and returns its standard output and standard error. */
    String run(String script) {
        return run(script, 0);
    }

    String run(String script, int exitCode) {
        Result result = execute(script);
        if (result.exitCode() != exitCode) {
            throw new AssertionError("'" + script + "' ended with " + result.exitCode() + " instead of " + exitCode
                    + ":\n" + result.output());
        }
        return result.output();
    }

    record Result(int exitCode, String output) {}

    /** Runs a command and returns its result, whatever the exit code is. */
    Result execute(String script) {
        try {
            // The output goes to a file, because a background process would hold a pipe open.
            Path output = Files.createTempFile(root, "output-", ".txt");
            log("$ " + script);
            Process process = startScript(script, output);
            if (!process.waitFor(COMMAND_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                killProcessTree(process.toHandle());
                throw new AssertionError(
                        "'" + script + "' did not end in " + COMMAND_TIMEOUT + ":\n" + readFile(output));
            }
            Result result = new Result(process.exitValue(), readFile(output));
            Files.delete(output);
            log("exit code " + result.exitCode() + "\n" + result.output());
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Writes a file; a relative path starts at the working directory. */
    void saveFile(String path, String content) {
        try {
            Path file = directory().resolve(path);
            Files.createDirectories(file.getParent());
            Files.writeString(file, content);
            log("saved " + path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        boolean failed = context.getExecutionException().isPresent();
        try {
            if (failed) {
                printDiagnosis();
            }
        } finally {
            endProcesses();
        }
        if (!failed) {
            try (Stream<Path> files = Files.walk(root)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
            assertThat(walkthroughs.stream().flatMap(walkthrough -> walkthrough.remainingLabels().stream()))
                    .as("instructions of the manual that the test did not follow")
                    .isEmpty();
        }
    }

    private Process startScript(String script, Path output) throws IOException {
        String prelude = """
                source "$TEST_ROOT/exports"
                trap 'export -p | grep -vE "^declare -x (PWD|OLDPWD|SHLVL)(=|$)" > "$TEST_ROOT/exports.$$"
                      mv "$TEST_ROOT/exports.$$" "$TEST_ROOT/exports"' EXIT
                set -eo pipefail
                """;
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", prelude + script)
                .directory(directory().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("CONVOY_") || name.startsWith("QUARKUS_"));
        environment.put("CONVOY_PORT", Integer.toString(port));
        environment.put("CONVOY_URL", "http://127.0.0.1:" + port);
        environment.put("TEST_ROOT", root.toString());
        environment.put("TEST_PIDS", pidDirectory().toString());
        environment.put("TEST_SCRIPTS", SCRIPTS.toString());
        return builder.start();
    }

    /** Installs a launcher script that never rebuilds Convoy and that records the server's process id. */
    private Path installConvoy() throws IOException {
        String command =
                String.join("' '", ConvoyJvm.createCommand(ConvoyJvm.findJar()).command());
        Path installation = Files.createDirectory(root.resolve("convoy"));
        Files.createSymbolicLink(installation.resolve("docs"), Path.of("docs").toAbsolutePath());
        Path launcher = Files.writeString(installation.resolve("convoy"), """
                #!/usr/bin/env bash
                if [ "${1:-}" = up ]; then echo $$ > "$TEST_PIDS/convoy"; fi
                exec '%s' "$@"
                """.formatted(command));
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        return installation;
    }

    private void printDiagnosis() throws IOException {
        Files.copy(transcript, root.resolve("commands.log"));
        System.err.println("The failed test's files and its commands.log are in " + root);
        Path log = directory().resolve("convoy.log");
        if (Files.exists(log)) {
            System.err.println(execute("tail -n " + LOG_LINES + " convoy.log").output());
            System.err.println(execute("convoy explain " + cluster).output());
        }
    }

    /**
     * Ends all recorded processes. Convoy is stopped first and gracefully, so that it stops its PostgreSQL and starts
     * no more nodes.
     */
    private void endProcesses() throws IOException {
        for (ProcessHandle server : findProcess(pidDirectory().resolve("convoy"))) {
            server.destroy();
            server.onExit().completeOnTimeout(server, 1, TimeUnit.MINUTES).join();
        }
        try (Stream<Path> files = Files.list(pidDirectory())) {
            for (Path file : files.toList()) {
                findProcess(file).forEach(OperatorShell::killProcessTree);
            }
        }
    }

    /**
     * Returns the process that the file names, if it is running. A process that started after the file was written has
     * only reused the id, and is ignored.
     */
    private static List<ProcessHandle> findProcess(Path pidFile) throws IOException {
        if (!Files.exists(pidFile) || readFile(pidFile).isBlank()) {
            return List.of();
        }
        Instant latestStart = Files.getLastModifiedTime(pidFile).toInstant().plusSeconds(5);
        return ProcessHandle.of(Long.parseLong(readFile(pidFile).strip()))
                .filter(process -> process.info()
                        .startInstant()
                        .map(start -> start.isBefore(latestStart))
                        .orElse(false))
                .stream()
                .toList();
    }

    private static void killProcessTree(ProcessHandle process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    private void log(String text) throws IOException {
        String line = String.format(Locale.ROOT, "[%5.1f s] %s%n", (System.nanoTime() - startNanos) / 1e9, text);
        Files.writeString(transcript, line, StandardOpenOption.APPEND);
    }

    private static String readFile(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8);
    }
}
