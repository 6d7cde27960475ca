package io.convoy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.cli.demo.ConvoyJvm;
import io.convoy.cli.demo.TriageWatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Runs the demo in its own process, as a new user would. The exit code shows whether data was lost, and the last lines
 * show what failed.
 */
public final class DemoProcess {

    private static final long TIMEOUT_MINUTES = 30;
    private static final Pattern CONSOLE_URL = Pattern.compile("in the console: (http://127\\.0\\.0\\.1:\\d+)");

    private DemoProcess() {}

    /** Runs the demo, asserts that it succeeds, and returns its output. */
    public static String run(String... options) throws IOException, InterruptedException {
        return awaitSuccess(start(options));
    }

    /** Runs the demo with the archive's launcher. Its home is in {@code target}, where the logs remain after a failure. */
    static String run(UnpackedArchive archive) throws IOException, InterruptedException {
        ProcessBuilder demo = archive.command("demo", "--data", "20MiB");
        demo.environment()
                .put(
                        "CONVOY_HOME",
                        Path.of("target", "demo from archive").toAbsolutePath().toString());
        return awaitSuccess(demo.start());
    }

    private static String awaitSuccess(Process demo) throws IOException, InterruptedException {
        // On SIGTERM the demo stops its own servers, which also closes its output.
        CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES).execute(demo::destroy);
        List<String> outputLines = new ArrayList<>();
        try (BufferedReader output = demo.inputReader();
                TriageWatch triage = new TriageWatch()) {
            output.lines().peek(System.out::println).forEach(line -> {
                outputLines.add(line);
                CONSOLE_URL.matcher(line).results().forEach(url -> triage.start(URI.create(url.group(1))));
            });
            assertThat(demo.waitFor()).as(String.join("\n", outputLines)).isZero();
            triage.assertNoHarmWasClaimed();
        }
        return String.join("\n", outputLines);
    }

    private static Process start(String... options) throws IOException {
        ProcessBuilder demo = ConvoyJvm.createCommand(ConvoyJvm.findJar());
        demo.command().addAll(List.of("demo", "--data", "20MiB"));
        demo.command().addAll(List.of(options));
        demo.environment()
                .put(
                        "CONVOY_HOME",
                        Path.of("target", "demo-migration").toAbsolutePath().toString());
        return demo.redirectErrorStream(true).start();
    }
}
