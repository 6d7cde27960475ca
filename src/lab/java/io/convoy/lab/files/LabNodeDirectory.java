package io.convoy.lab.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory that holds all files of one lab node, which is a Cassandra, Kafka or other server that runs as a local
 * process for tests or the demo.
 */
public record LabNodeDirectory(Path path) {

    private static final int TAIL_LINES = 12;

    public LabNodeDirectory {
        path = path.toAbsolutePath().normalize();
    }

    /** Returns {@code cluster/node}, the last two segments of the path, to name the node in messages. */
    public String label() {
        int nameCount = path.getNameCount();
        return path.subpath(Math.max(0, nameCount - 2), nameCount).toString();
    }

    public Path configuration() {
        return path.resolve("conf");
    }

    public Path data() {
        return path.resolve("data");
    }

    public Path logs() {
        return path.resolve("logs");
    }

    public Path outputLog() {
        return logs().resolve("output.log");
    }

    /** Returns the path of the file that stores the node's {@link NodeDescription}. */
    public Path descriptionFile() {
        return path.resolve("node.json");
    }

    /** Returns the path of the file that stores the node's last {@link ServerLaunch}. */
    public Path launchFile() {
        return path.resolve("process.json");
    }

    /** Returns the path of the file into which a launched process writes its own pid. */
    public Path pidFileOf(ServerLaunch launch) {
        return path.resolve("launches").resolve(launch.id() + ".pid");
    }

    boolean exists() {
        return Files.exists(descriptionFile());
    }

    public void create() {
        try {
            for (Path directory : List.of(configuration(), data(), logs(), path.resolve("launches"))) {
                Files.createDirectories(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Could not create " + path, e);
        }
    }

    public void delete() {
        LabFiles.deleteTree(path);
    }

    /** Returns the last lines of the server's log, for messages that explain why it is not running. */
    public String readLastLogLines() {
        return Stream.of(logs().resolve("system.log"), outputLog())
                .map(LabNodeDirectory::readTail)
                .filter(tail -> !tail.isBlank())
                .findFirst()
                .orElse("The log is empty");
    }

    /** Returns the last lines of a log file, or an empty string if the file does not exist. */
    public static String readTail(Path log) {
        List<String> lines =
                LabFiles.read(log).map(text -> text.lines().toList()).orElse(List.of());
        return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
    }

    /** Stores the mark of data that a run keeps. */
    public void writeMark(String mark) {
        LabFiles.writeAtomically(path.resolve("mark"), mark);
    }

    public Optional<String> readMark() {
        return LabFiles.read(path.resolve("mark"));
    }
}
