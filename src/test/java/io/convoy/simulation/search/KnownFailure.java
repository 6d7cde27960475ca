package io.convoy.simulation.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A fault of Convoy that is not fixed yet. Its file is a shrunk scenario, with a comment {@code # fails with PATTERN} that
 * matches the beginning of the violation's message.
 *
 * @param hasAnyCause whether it has the line {@code # after any fault}, because the message alone identifies it
 */
record KnownFailure(String name, Pattern message, Scenario scenario, boolean hasAnyCause) {

    private static final Path DIRECTORY = Path.of("src/test/resources/simulation/known-failures");
    private static final Pattern EXPECTATION = Pattern.compile("(?m)^# fails with (.+)$");

    static List<KnownFailure> listAll() {
        // Git stores no empty directory.
        if (Files.notExists(DIRECTORY)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            List<KnownFailure> failures = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                String text = Files.readString(file);
                Matcher expectation = EXPECTATION.matcher(text);
                if (!expectation.find()) {
                    throw new IllegalArgumentException(file + " has no line '# fails with PATTERN'");
                }
                failures.add(new KnownFailure(
                        file.getFileName().toString(),
                        Pattern.compile(expectation.group(1), Pattern.DOTALL),
                        Scenario.parse(text),
                        text.lines().anyMatch("# after any fault"::equals)));
            }
            return failures;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns whether a move has this failure's message and kinds of fault. Without them, it must fail differently, not at all,
     * or because of another known failure.
     */
    boolean explains(Simulation.Result result) {
        Scenario other = result.scenario();
        Set<String> faults = hasAnyCause ? Set.of() : scenario.listFaults();
        return hasMessageOf(result)
                && other.strategy().includes(scenario.strategy())
                && other.listFaults().containsAll(faults)
                && (faults.isEmpty()
                        || isAbsentFrom(Simulation.run(other.withEvents(other.events().stream()
                                .filter(event -> !faults.contains(event.fault()))
                                .toList()))));
    }

    private boolean isAbsentFrom(Simulation.Result rest) {
        return !hasMessageOf(rest) || listAll().stream().anyMatch(other -> other.explains(rest));
    }

    boolean hasMessageOf(Simulation.Result result) {
        return result.violation()
                .filter(violation -> message.matcher(violation.getMessage()).lookingAt())
                .isPresent();
    }
}
