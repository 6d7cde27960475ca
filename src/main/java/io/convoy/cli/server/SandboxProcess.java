package io.convoy.cli.server;

import io.convoy.common.process.ShortLivedJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.commons.io.FileUtils;

/**
 * The server of a sandbox, a throwaway Convoy with a simulated fleet. It is a separate process with an almost empty
 * environment and a temporary working directory, so that it cannot pick up a setting, secret or database of the user's
 * real server.
 */
public final class SandboxProcess {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(40);

    /** The only environment variables that the server inherits. The JVM and PostgreSQL need them. */
    private static final List<String> INHERITED_VARIABLES =
            List.of("PATH", "LANG", "LC_ALL", "LC_CTYPE", "TZ", "TMPDIR");

    private final Path directory;
    private final Process process;

    private SandboxProcess(Path directory, Process process) {
        this.directory = directory;
        this.process = process;
    }

    /** Starts a server with these settings. It is stopped and its data deleted when this JVM exits. */
    public static SandboxProcess start(Map<String, String> settings) throws IOException {
        Path directory = Files.createTempDirectory("convoy-sandbox-");
        ProcessBuilder builder = new ProcessBuilder(buildCommand(settings))
                .directory(directory.toFile())
                .inheritIO();
        builder.environment().keySet().retainAll(INHERITED_VARIABLES);
        SandboxProcess sandbox = new SandboxProcess(directory, builder.start());
        Runtime.getRuntime().addShutdownHook(new Thread(sandbox::stopAndDelete, "sandbox-stop"));
        return sandbox;
    }

    private static List<String> buildCommand(Map<String, String> settings) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // These options shorten the start, which matters more in a sandbox than peak performance.
        command.addAll(ShortLivedJvm.OPTIONS);
        command.addAll(List.of("-XX:MetaspaceSize=256m", "-Xms384m"));
        // Quarkus would expand "${" in a value as a property expression, so it is escaped.
        settings.forEach((key, value) -> command.add("-D" + key + "=" + value.replace("${", "$${")));
        command.addAll(List.of("-jar", findServerJar().toString(), "up"));
        return command;
    }

    private static Path findServerJar() {
        return Path.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)[0])
                .toAbsolutePath();
    }

    /** Tells the user what a starting sandbox is doing. Its server shares the standard output of the command. */
    public static void printProgress(String activity) {
        System.out.println("  " + activity + " …");
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Waits until the server has ended, and returns its exit code. */
    public int waitFor() throws InterruptedException {
        return process.waitFor();
    }

    private void stopAndDelete() {
        try {
            process.destroy();
            if (!process.waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
            PostgresProcesses.stopIfRunning(
                    new ConvoyHome(directory.resolve(ConvoyHome.DEFAULT_DIRECTORY)).databaseDirectory());
            FileUtils.deleteDirectory(directory.toFile());
        } catch (IOException e) {
            System.err.println("The sandbox's data was not deleted: remove " + directory + " (" + e.getMessage() + ")");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
