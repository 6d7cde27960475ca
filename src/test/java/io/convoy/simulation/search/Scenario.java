package io.convoy.simulation.search;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that decides a simulated move. As text, the first line has the strategy, the seed and the options, and each
 * further line an event.
 *
 * @param seed decides what the options and events leave open, such as tokens and the times of the clients' requests
 */
record Scenario(Strategy strategy, long seed, Chosen options, List<Event> events) {

    static final Choice WINDOW = Choice.of("window", "always", "always", "always", "nights");
    /** Whether the nights are followed by a copy window. */
    static final Choice COPY_WINDOW = Choice.of("copy-window", "none", "days");

    static final Choice ANSWER_DELAY = Choice.of("answers", "10m", "1m", "1h", "5h");

    private static final Pattern HEADING = Pattern.compile("(\\S+) seed (\\d+)(.*)");

    Scenario {
        options.requireAmong(listOptions(strategy));
        events = List.copyOf(events);
    }

    static List<Choice> listOptions(Strategy strategy) {
        return Stream.concat(
                        Stream.of(WINDOW, COPY_WINDOW, ANSWER_DELAY, GateOptions.GATES, GateOptions.CUTOVER),
                        strategy.listOptions().stream())
                .toList();
    }

    static Scenario parse(String text) {
        List<String> lines = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        Matcher heading = HEADING.matcher(lines.isEmpty() ? "" : lines.get(0));
        if (!heading.matches()) {
            throw new IllegalArgumentException("A scenario begins with 'STRATEGY seed NUMBER', but found: " + text);
        }
        return new Scenario(
                Strategy.named(heading.group(1)),
                Long.parseLong(heading.group(2)),
                Chosen.parse(heading.group(3)),
                lines.stream().skip(1).map(Event::parse).toList());
    }

    Scenario withEvents(List<Event> others) {
        return new Scenario(strategy, seed, options, others);
    }

    Set<String> listFaults() {
        return events.stream().map(Event::fault).collect(Collectors.toSet());
    }

    @Override
    public String toString() {
        return strategy.name() + " seed " + seed + options
                + events.stream().map(event -> "\n  " + event).collect(Collectors.joining());
    }
}
