package io.convoy.simulation;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** What has happened in a move, in order. Two executions of one scenario have equal traces. */
public final class Trace {

    /** One event, with the virtual time at which it happened. */
    public record Line(Instant at, String text) {
        @Override
        public String toString() {
            return at.truncatedTo(ChronoUnit.SECONDS) + " " + text;
        }
    }

    private final List<Line> lines = new ArrayList<>();

    /** Adds a line, unless it repeats the previous one. */
    public void record(String text) {
        if (lines.isEmpty() || !lines.get(lines.size() - 1).text().equals(text)) {
            lines.add(new Line(VirtualTime.now(), text));
        }
    }

    public List<Line> lines() {
        return Collections.unmodifiableList(lines);
    }

    /** Frees the lines of a move that has passed. */
    public void clear() {
        lines.clear();
    }
}
