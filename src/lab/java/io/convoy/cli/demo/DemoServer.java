package io.convoy.cli.demo;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Sleeper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A Convoy server that runs in a separate process, as an operator would run it. */
final class DemoServer implements AutoCloseable {

    /**
     * The timeout is long, because the server takes minutes to start on a machine that is also starting clusters. If
     * the server exits, the wait ends at once.
     */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(8);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private final Process process;
    private final ConvoyClient client;
    private final URI url;
    private final Thread shutdownHook = new Thread(this::stopProcess, "demo-server-end");

    private DemoServer(Process process, URI url) {
        this.process = process;
        this.url = url;
        this.client = new ConvoyClient(url, Optional.empty());
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    static DemoServer start(DemoDirectory directory, int port, Map<String, String> secrets) {
        return start(ConvoyJvm.findJar(), directory, port, secrets);
    }

    static DemoServer start(Path jar, DemoDirectory directory, int port, Map<String, String> secrets) {
        ProcessBuilder command = ConvoyJvm.createCommand(
                        jar, "-Xms192m", "-Xmx384m", "-Dconvoy.lab.directory=" + directory.labDirectory())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(directory.serverLog().toFile()));
        command.command().add("up");
        command.environment().put("CONVOY_PROVISION_ADAPTER", "lab");
        // Everything in the demo runs on this machine, so webhooks must be allowed to call loopback addresses.
        command.environment().put("CONVOY_HOOKS_LOOPBACK", "true");
        command.environment().put("CONVOY_HOME", directory.home().directory().toString());
        command.environment().put("CONVOY_PORT", Integer.toString(port));
        command.environment().putAll(secrets);
        try {
            Files.createDirectories(directory.directory());
            DemoServer server = new DemoServer(command.start(), URI.create("http://127.0.0.1:" + port));
            server.awaitReady(directory.serverLog());
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException("Convoy's server did not start", e);
        }
    }

    private void awaitReady(Path log) {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!client.isReady()) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                stopProcess();
                throw new IllegalStateException("Convoy's server is not ready; see its log " + log);
            }
            Sleeper.sleep(Duration.ofMillis(200));
        }
    }

    ConvoyClient client() {
        return client;
    }

    URI url() {
        return url;
    }

    long pid() {
        return process.pid();
    }

    private void stopProcess() {
        process.destroy();
        try {
            if (!process.waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroyForcibly();
        }
    }

    @Override
    public void close() {
        stopProcess();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }
}
