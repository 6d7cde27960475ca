package io.convoy.program.decide;

import io.convoy.base.DurationText;
import io.convoy.program.model.Wave;
import io.convoy.program.selection.Subject;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The reason why a cluster may not start, or a run may not take its next step.
 *
 * <p>{@link #releaseTime} returns when the reason ends by itself, if that is known.
 */
public sealed interface WithholdReason {

    /** Matches the descriptions of {@link AtLimit}, and of {@link Held} with a scope wider than one cluster. */
    Pattern OF_OTHERS = Pattern.compile("Held \\((?!cluster:)|is reached \\(\\d+ used, \\d+ wanted\\)");

    /** Describes the reason for operators, including any action that they must take. */
    String words();

    default Optional<Instant> release() {
        return Optional.empty();
    }

    /**
     * Returns whether a stored description reveals information about other clusters, such as why a region is held or
     * how much of a limit is in use. Runs store only the description, so this matches on text.
     */
    static boolean tellsOfOthers(String words) {
        return OF_OTHERS.matcher(words).find();
    }

    /** Returns the name of this kind of reason in the API and the audit log, for example {@code AT_LIMIT}. */
    default String kind() {
        return WithholdReasonKinds.of(getClass());
    }

    /** A hold covers the cluster. */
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

    /** The cluster's wave has not been started, or is paused or aborted. */
    record WaveStands(Wave wave, WaveState state) implements WithholdReason {
        @Override
        public String words() {
            String act = state == WaveState.PAUSED ? "resume" : "start";
            return "Its wave " + wave.name() + " is " + state + ": ./convoy wave " + act + " " + wave.name();
        }
    }

    /** The cluster was added to its wave after the wave was started. */
    record JoinedLater(Wave wave) implements WithholdReason {
        @Override
        public String words() {
            return "It was added to wave " + wave.name() + " after the wave was started: start the wave again"
                    + " (./convoy wave start " + wave.name() + ")";
        }
    }

    /** The earliest start time of the cluster's wave has not been reached. */
    record WaveBegins(Wave wave, Instant at) implements WithholdReason {
        @Override
        public String words() {
            return "Its wave " + wave.name() + " begins at " + DurationText.formatInstant(at);
        }

        @Override
        public Optional<Instant> release() {
            return Optional.of(at);
        }
    }

    /** A preceding wave has not finished. */
    record WaveAfter(Wave wave, String first, int left) implements WithholdReason {
        @Override
        public String words() {
            return "Its wave " + wave.name() + " comes after " + first + ", of which " + left
                    + " clusters have not ended";
        }
    }

    /** A preceding cluster or wave has finished but is still soaking. */
    record Soaking(String what, Instant until) implements WithholdReason {
        @Override
        public String words() {
            return what + " has ended and soaks until " + DurationText.formatInstant(until);
        }

        @Override
        public Optional<Instant> release() {
            return Optional.of(until);
        }
    }

    /** The wave's pilot clusters have not all migrated. */
    record Pilots(Wave wave, int left) implements WithholdReason {
        @Override
        public String words() {
            return left + " of the " + wave.pilotCount() + " pilots of wave " + wave.name() + " have not moved yet";
        }
    }

    /** The cluster depends on another cluster that has not migrated. */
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

    /** The cluster's plan cannot be run, for example because it is not approved. */
    record Unready(String words) implements WithholdReason {}

    /** The failure limit of the wave or the program is exceeded. */
    record TooManyFailures(String words) implements WithholdReason {}

    /** No window is open, or none stays open long enough. */
    record Closed(java.time.Duration length, Optional<Instant> release) implements WithholdReason {
        @Override
        public String words() {
            String what = length.isZero()
                    ? "None of its windows is open"
                    : "None of its windows is open for the " + DurationText.format(length)
                            + " that the next step may take";
            return release.isPresent()
                    ? what + "; the next one opens at " + release.get()
                    : what + ", and none is planned: add one that is long enough";
        }
    }

    /** Other clusters have exhausted a limit. */
    record AtLimit(String limit, long used, long wanted, Optional<Instant> release) implements WithholdReason {
        @Override
        public String words() {
            return "The " + limit + " is reached (" + used + " used, " + wanted + " wanted)";
        }
    }

    /** The cluster alone needs more than a limit allows. */
    record OverLimit(String limit, long wanted) implements WithholdReason {
        @Override
        public String words() {
            return "It takes " + wanted + ", and the " + limit + " can never allow that much: raise the limit";
        }
    }
}
