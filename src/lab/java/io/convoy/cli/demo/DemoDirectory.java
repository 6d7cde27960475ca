package io.convoy.cli.demo;

import io.convoy.cli.server.ConvoyHome;
import io.convoy.cli.server.HomeLock;
import io.convoy.cli.server.PostgresProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The directory in which the demo keeps its files. It includes the data directory of the demo's Convoy server. That
 * data is recreated for each demo.
 */
public record DemoDirectory(Path directory) {

    public static DemoDirectory of(ConvoyHome home) {
        return new DemoDirectory(home.directory().resolve("demo"));
    }

    Path labDirectory() {
        return directory.resolve("lab");
    }

    public ConvoyHome home() {
        return new ConvoyHome(directory.resolve("home"));
    }

    Path plansDirectory() {
        return directory.resolve("changeplans");
    }

    /** Returns the file with all measurements that the clients recorded. */
    Path reportFile() {
        return directory.resolve("report.txt");
    }

    Path serverLog() {
        return directory.resolve("convoy.log");
    }

    /**
     * Deletes the Convoy server's data from an earlier demo. The data of the Cassandra and Kafka nodes is deleted
     * separately, by {@code Lab}.
     */
    @SuppressWarnings("try") // The try block holds the lock but never uses its variable.
    public void deleteServerData() {
        Path home = home().directory();
        deleteIfExists(serverLog());
        if (!Files.exists(home)) {
            return;
        }
        try (HomeLock lock = HomeLock.acquire(home())) {
            PostgresProcesses.stopIfRunning(home().databaseDirectory());
        } catch (IOException e) {
            throw new UncheckedIOException("An earlier demo's PostgreSQL did not end", e);
        }
        try (Stream<Path> files = Files.walk(home)) {
            files.sorted(Comparator.reverseOrder()).forEach(DemoDirectory::deleteIfExists);
        } catch (IOException e) {
            throw new UncheckedIOException("An earlier demo's data cannot be deleted: " + home, e);
        }
    }

    private static void deleteIfExists(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot delete " + path, e);
        }
    }

    static int findFreePort() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException("No free port on loopback", e);
        }
    }
}
