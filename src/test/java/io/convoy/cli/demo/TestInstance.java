package io.convoy.cli.demo;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.server.UnpackedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** One of several Convoy instances that share a PostgreSQL, as a process that tests can kill, suspend and resume. */
public final class TestInstance implements AutoCloseable {

    private final DemoDirectory demoDirectory;
    private final Map<String, String> environment;
    private final int port = DemoDirectory.findFreePort();
    private DemoServer server;

    public TestInstance(Path directory, Map<String, String> environment) {
        this(ConvoyJvm.findJar(), directory, environment);
    }

    /** Starts an instance from the jar of another build. A restart uses the current build. */
    public TestInstance(Path jar, Path directory, Map<String, String> environment) {
        this.demoDirectory = new DemoDirectory(directory);
        this.environment = environment;
        UnpackedPostgres.copyInto(demoDirectory.home());
        this.server = DemoServer.start(jar, demoDirectory, port, environment);
    }

    public ConvoyClient client() {
        return server.client();
    }

    int port() {
        return port;
    }

    /** Returns the beginning of its Quartz instance id, which starts with pid@host. */
    public String namePrefix() {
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

    public void restart() {
        server = DemoServer.start(demoDirectory, port, environment);
    }

    /** Stops the instance cleanly and starts a new process, as a rolling update does. */
    void restartGracefully() {
        server.close();
        restart();
    }

    void suspend() {
        sendSignal("STOP", server.pid());
    }

    void resume() {
        sendSignal("CONT", server.pid());
    }

    public String readLog() {
        try {
            return Files.readString(demoDirectory.serverLog());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void sendSignal(String signal, long pid) {
        try {
            new ProcessBuilder("kill", "-" + signal, Long.toString(pid))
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
        resume();
        server.close();
    }
}
