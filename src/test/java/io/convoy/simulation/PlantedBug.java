package io.convoy.simulation;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A bug that a test can switch on in the classes that {@link OnVirtualTime} loads: some methods return a constant at once, or some calls a wrong result.
 * Convoy often checks one thing twice, so a bug may need several methods.
 *
 * @param witness the name of a scenario among the witnesses or the regressions
 * @param results what each {@code Class.method} or {@code Caller.method>Class.method} returns
 * @param secondGuard what makes the bug harmless, if the witness passes with it
 */
public record PlantedBug(String name, String witness, Map<String, String> results, Optional<String> secondGuard) {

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
        if (columns.size() < 3 || columns.size() > 4) {
            throw new IllegalArgumentException(FILE + " needs three or four columns in: " + line);
        }
        return new PlantedBug(
                columns.get(1), columns.get(0),
                Splitter.on(' ').withKeyValueSeparator('=').split(columns.get(2)),
                        columns.stream().skip(3).findFirst());
    }

    /** The code that {@link BugSwitch} inserts calls this. */
    public static boolean isActive(String method, String result) {
        return result.equals(active.get(method));
    }

    static Optional<String> findResult(String call) {
        return Optional.ofNullable(active.get(call));
    }

    public Path findWitnessFile() {
        Path own = FILE.resolveSibling("witnesses").resolve(witness);
        return Files.exists(own) ? own : FILE.resolveSibling("regressions").resolve(witness);
    }

    public <T> T runWith(Supplier<T> work) {
        WrongResults.reset();
        active = results;
        try {
            return work.get();
        } finally {
            active = Map.of();
        }
    }
}
