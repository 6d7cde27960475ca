package io.convoy.history.rules;

import io.convoy.base.DurationText;
import io.convoy.history.past.Act;
import io.convoy.history.past.Grace;
import io.convoy.history.past.RunThen;
import io.convoy.history.past.SubjectThen;
import io.convoy.history.past.Way;
import io.convoy.history.program.OpenTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Checks that runs and forward steps start inside a window and outside every change freeze. An uninterruptible step
 * must also fit into the window with the P90 duration that the server recorded, or with its expected duration if that
 * is longer.
 */
final class OpenTimeRule implements Rule {

    /** The ratio of P90 to expected duration that is assumed if the audit entry records no P90. */
    private static final int TWICE = 2;

    @Override
    public String name() {
        return "window";
    }

    @Override
    public List<String> broken(Act act, Past past) {
        if (past.program().windows().isEmpty() && past.program().freezes().isEmpty()) {
            return List.of();
        }
        if (act.is(Act.ADMITTED)) {
            return closed("starts", Duration.ZERO, SubjectThen.of(act), act, past);
        }
        if (!act.is(Act.BEGUN) || act.way() == Way.BACK) {
            return List.of();
        }
        return past.run(act)
                .flatMap(RunThen::admission)
                .map(RunThen.Admission::subject)
                .filter(subject -> past.program().waveOf(subject).isPresent())
                .map(subject -> closed("begins step " + act.text("step"), longest(act), subject, act, past))
                .orElse(List.of());
    }

    private static Duration longest(Act begun) {
        if (begun.details().path("interruptible").asBoolean()) {
            return Duration.ZERO;
        }
        long expected = begun.details().path("expected").asLong();
        long longest = begun.details().path("longest").asLong(expected * TWICE);
        return Duration.ofSeconds(Math.max(expected, longest));
    }

    private static List<String> closed(String does, Duration length, SubjectThen subject, Act act, Past past) {
        OpenTimes times = OpenTimes.of(past.program(), subject);
        Instant decided = act.at().minus(Grace.OF_DECISIONS);
        Optional<String> closed = times.closed(act.at(), length);
        return closed
                .filter(why -> times.closed(decided, length).isPresent())
                .map(why ->
                        does + (length.isZero() ? " " : ", which may take " + DurationText.format(length) + ", ") + why)
                .stream()
                .toList();
    }
}
