package io.convoy.simulation;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A bug that a test can switch on in the classes that {@link OnVirtualTime} loads: some methods return a constant at once.
 * Convoy often checks one thing twice, so a bug may need several methods.
 *
 * @param witness the seed, or the name of the regression, that caught it most recently
 * @param results what each {@code Class.method} returns, as one of {@link BugSwitch}'s words
 */
public record PlantedBug(String name, String strategy, String witness, Map<String, String> results) {

    private static final Path FILE = Path.of("src/test/resources/simulation/planted-bugs.txt");

    private static Map<String, String> active = Map.of();

    public static List<PlantedBug> listAll() {
        try {
            return Files.readAllLines(FILE).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(PlantedBug::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static PlantedBug parse(String line) {
        List<String> columns = Splitter.on('|').trimResults().splitToList(line);
        if (columns.size() != 4) {
            throw new IllegalArgumentException(FILE + " needs four columns in: " + line);
        }
        return new PlantedBug(
                columns.get(2),
                columns.get(0),
                columns.get(1),
                Splitter.on(' ').withKeyValueSeparator('=').split(columns.get(3)));
    }

    /** The code that {@link BugSwitch} inserts calls this. */
    public static boolean isActive(String method, String result) {
        return result.equals(active.get(method));
    }

    public <T> T runWith(Supplier<T> work) {
        active = results;
        try {
            return work.get();
        } finally {
            active = Map.of();
        }
    }
}
