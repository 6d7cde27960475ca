package io.convoy.cli.demo;

import io.convoy.cli.client.ConvoyClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** One of several Convoy instances that share a PostgreSQL, as a process that tests can kill, suspend and resume. */
public final class TestInstance implements AutoCloseable {

    private final DemoDirectory place;
    private final Map<String, String> environment;
    private final int port = DemoDirectory.findFreePort();
    private DemoServer server;

    public TestInstance(Path directory, Map<String, String> environment) {
        this(DemoServer.findApplicationJar(), directory, environment);
    }

    /** Starts an instance from the jar of another build. A restart uses the current build. */
    public TestInstance(Path jar, Path directory, Map<String, String> environment) {
        this.place = new DemoDirectory(directory);
        this.environment = environment;
        this.server = DemoServer.start(jar, place, port, environment);
    }

    public ConvoyClient client() {
        return server.client();
    }

    int port() {
        return port;
    }

    /** Returns the beginning of its Quartz instance id, which starts with pid@host. */
    public String name() {
        return server.pid() + "@";
    }

    ProcessHandle process() {
        return ProcessHandle.of(server.pid()).orElseThrow();
    }

    public void kill() {
        ProcessHandle process = process();
        process.destroyForcibly();
        process.onExit().join();
        server.close();
    }

    public void startAgain() {
        server = DemoServer.start(place, port, environment);
    }

    /** Stops the instance cleanly and starts a new process, as a rolling update does. */
    void replace() {
        server.close();
        startAgain();
    }

    void stop() {
        signal("STOP");
    }

    void wake() {
        signal("CONT");
    }

    public String log() {
        try {
            return Files.readString(place.serverLog());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void signal(String signal) {
        try {
            new ProcessBuilder("kill", "-" + signal, Long.toString(server.pid()))
                    .inheritIO()
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        wake();
        server.close();
    }
}
