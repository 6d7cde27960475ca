package io.convoy.simulation.search;

import io.convoy.common.base.DurationText;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A fault that happens some time after the run first reaches a step, such as {@code at cutover +30s: kill for=5m}. Without
 * a delay, it precedes the step's first poll.
 *
 * @param step a name from {@link StepNames}
 */
record Event(String step, Duration delay, String fault, Chosen arguments) {

    private static final Pattern SYNTAX = Pattern.compile("at (\\S+)(?: \\+(\\w+))?: (\\S+)(.*)");

    static Event parse(String line) {
        Matcher parts = SYNTAX.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("Expected 'at STEP +DELAY: FAULT NAME=VALUE', but found: " + line);
        }
        return new Event(
                parts.group(1),
                parts.group(2) == null ? Duration.ZERO : DurationText.parse(parts.group(2)),
                parts.group(3),
                Chosen.parse(parts.group(4)));
    }

    Stream<Event> listSimpler() {
        return Stream.concat(
                Stream.of(new Event(step, Duration.ZERO, fault, arguments)).filter(atOnce -> !delay.isZero()),
                arguments.listSimpler().map(simpler -> new Event(step, delay, fault, simpler)));
    }

    @Override
    public String toString() {
        return "at " + step + (delay.isZero() ? "" : " +" + delay.toSeconds() + "s") + ": " + fault + arguments;
    }
}
