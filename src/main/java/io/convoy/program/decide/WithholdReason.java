package io.convoy.program.decide;

import io.convoy.base.DurationWords;
import io.convoy.program.model.Wave;
import io.convoy.program.selection.Subject;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What keeps a cluster, or its next step, from going on.
 *
 * <p>{@link #release} is when it lets go by itself, where that is known.
 */
public sealed interface WithholdReason {

    /** As {@link Held} of more than one cluster and {@link AtLimit} have it. */
    Pattern OF_OTHERS = Pattern.compile("Held \\((?!cluster:)|is reached \\(\\d+ used, \\d+ wanted\\)");

    /** For people: what it is, and what to do where somebody has to. */
    String words();

    default Optional<Instant> release() {
        return Optional.empty();
    }

    /**
     * Whether words that were kept of a reason tell of more than the cluster itself: why a region is held, how much of a limit others
     * use. Runs keep the words only.
     */
    static boolean tellsOfOthers(String words) {
        return OF_OTHERS.matcher(words).find();
    }

    /** Its kind in the API and the audit, for example {@code AT_LIMIT}. */
    default String kind() {
        return WithholdReasonKinds.of(getClass());
    }

    /** A hold that somebody has set. */
    record Held(Hold hold) implements WithholdReason {
        @Override
        public String words() {
            return "Held (" + hold.scope() + ") by " + hold.setBy() + ": " + hold.reason();
        }

        @Override
        public Optional<Instant> release() {
            return hold.until();
        }
    }

    /** Its wave has not been started, or was paused or aborted. */
    record WaveStands(Wave wave, WaveState state) implements WithholdReason {
        @Override
        public String words() {
            String act = state == WaveState.PAUSED ? "resume" : "start";
            return "Its wave " + wave.name() + " is " + state + ": ./convoy wave " + act + " " + wave.name();
        }
    }

    /** Nobody who started its wave knew of it. */
    record JoinedLater(Wave wave) implements WithholdReason {
        @Override
        public String words() {
            return "It was added to wave " + wave.name() + " after the wave was started: start the wave again"
                    + " (./convoy wave start " + wave.name() + ")";
        }
    }

    /** Its wave begins later. */
    record WaveBegins(Wave wave, Instant at) implements WithholdReason {
        @Override
        public String words() {
            return "Its wave " + wave.name() + " begins at " + DurationWords.moment(at);
        }

        @Override
        public Optional<Instant> release() {
            return Optional.of(at);
        }
    }

    /** Another wave comes first. */
    record WaveAfter(Wave wave, String first, int left) implements WithholdReason {
        @Override
        public String words() {
            return "Its wave " + wave.name() + " comes after " + first + ", of which " + left
                    + " clusters have not ended";
        }
    }

    /** Something that has ended is still watched before anything that follows it begins. */
    record Soaking(String what, Instant until) implements WithholdReason {
        @Override
        public String words() {
            return what + " has ended and soaks until " + DurationWords.moment(until);
        }

        @Override
        public Optional<Instant> release() {
            return Optional.of(until);
        }
    }

    /** The wave's first clusters have not all moved. */
    record Pilots(Wave wave, int left) implements WithholdReason {
        @Override
        public String words() {
            return left + " of the " + wave.pilotCount() + " pilots of wave " + wave.name() + " have not moved yet";
        }
    }

    /** It waits for another cluster. */
    record After(Subject first, Phase phase) implements WithholdReason {
        @Override
        public String words() {
            return switch (phase) {
                case NOT_STARTED -> "It comes after " + first.name() + ", which has not started";
                case MOVING -> "It comes after " + first.name() + ", which is moving";
                case ROLLED_BACK ->
                    "It comes after " + first.name() + ", which was rolled back or abandoned: start that one again";
                case SKIPPED ->
                    "It comes after " + first.name() + ", which is skipped: remove the dependency or skip this one,"
                            + " too";
                case SUCCEEDED -> "It comes after " + first.name();
            };
        }
    }

    /** Its plan cannot be run as it is. */
    record Unready(String words) implements WithholdReason {}

    /** Too many clusters have failed. */
    record TooManyFailures(String words) implements WithholdReason {}

    /** No window is open, or not for long enough. */
    record Closed(java.time.Duration length, Optional<Instant> release) implements WithholdReason {
        @Override
        public String words() {
            String what = length.isZero()
                    ? "None of its windows is open"
                    : "None of its windows is open for the " + DurationWords.of(length)
                            + " that the next step may take";
            return release.isPresent()
                    ? what + "; the next one opens at " + release.get()
                    : what + ", and none is planned: add one that is long enough";
        }
    }

    /** A limit is used up. */
    record AtLimit(String limit, long used, long wanted, Optional<Instant> release) implements WithholdReason {
        @Override
        public String words() {
            return "The " + limit + " is reached (" + used + " used, " + wanted + " wanted)";
        }
    }

    /** It alone takes more than a limit admits. */
    record OverLimit(String limit, long wanted) implements WithholdReason {
        @Override
        public String words() {
            return "It takes " + wanted + ", and the " + limit + " can never allow that much: raise the limit";
        }
    }
}
