package io.convoy.program.rules.admission;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Reason;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.rules.windows.AgreedCutover;
import io.convoy.program.rules.windows.OpenTimes;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * The reason why a cluster may not start, or a run may not take its next step.
 *
 * <p>{@link #releaseTime} returns when the reason ends by itself, if that is known.
 */
public sealed interface WithholdReason {

    Reason reason();

    /** Describes the reason for operators, including its remedy. */
    default String description() {
        return reason().toString();
    }

    default Optional<Instant> releaseTime() {
        return Optional.empty();
    }

    /** Returns the name of this kind of reason in the API and the audit log, for example {@code AT_LIMIT}. */
    default String kind() {
        return WithholdReasonKinds.nameOf(getClass());
    }

    /** An operator or an outside system has paused the cluster's migration with a hold. */
    record Held(Hold hold) implements WithholdReason {
        @Override
        public Reason reason() {
            return Reason.of("Held (" + hold.scope() + ") by " + hold.setBy() + ": " + hold.reason());
        }

        @Override
        public Optional<Instant> releaseTime() {
            return hold.until();
        }
    }

    /** The cluster's wave has not been started, or is paused or aborted. */
    record WaveStands(Wave wave, WaveState state) implements WithholdReason {
        @Override
        public Reason reason() {
            String action = state == WaveState.PAUSED ? "resume" : "start";
            return new Reason(
                    "Its wave " + wave.name() + " is "
                            + (state == WaveState.PLANNED
                                    ? "not started"
                                    : state.name().toLowerCase(Locale.ROOT)),
                    "convoy wave " + action + " " + wave.name());
        }
    }

    /** The cluster was added to its wave after the wave was started. */
    record JoinedLater(Wave wave) implements WithholdReason {
        @Override
        public Reason reason() {
            return new Reason(
                    "It was added to wave " + wave.name() + " after the wave was started",
                    "start the wave again (convoy wave start " + wave.name() + ")");
        }
    }

    /** The earliest start time of the cluster's wave has not been reached. */
    record WaveBegins(Wave wave, Instant startTime) implements WithholdReason {
        @Override
        public Reason reason() {
            return Reason.of("Its wave " + wave.name() + " begins at " + DurationText.formatInstant(startTime));
        }

        @Override
        public Optional<Instant> releaseTime() {
            return Optional.of(startTime);
        }
    }

    /** A preceding wave has not finished. */
    record WaveAfter(Wave wave, String precedingWave, int remaining) implements WithholdReason {
        @Override
        public Reason reason() {
            return Reason.of("Its wave " + wave.name() + " comes after " + precedingWave + ", of which " + remaining
                    + " clusters have not ended");
        }
    }

    /** A preceding cluster or wave has finished, but the observation period after it (its soak) has not ended. */
    record Soaking(String subject, Instant until) implements WithholdReason {
        @Override
        public Reason reason() {
            return Reason.of(subject + " has ended and soaks until " + DurationText.formatInstant(until));
        }

        @Override
        public Optional<Instant> releaseTime() {
            return Optional.of(until);
        }
    }

    /**
     * The wave's pilots, which are the clusters that must migrate before the rest of the wave, have not all finished.
     */
    record Pilots(Wave wave, int remaining) implements WithholdReason {
        @Override
        public Reason reason() {
            return Reason.of(remaining + " of the " + wave.pilotCount() + " pilots of wave " + wave.name()
                    + " have not moved yet");
        }
    }

    /** The cluster depends on another cluster that has not migrated. */
    record After(SchedulingSubject prerequisite, Phase phase) implements WithholdReason {
        @Override
        public Reason reason() {
            String text = "It comes after " + prerequisite.name();
            return switch (phase) {
                case NOT_STARTED -> Reason.of(text + ", which has not started");
                case MOVING -> Reason.of(text + ", which is moving");
                case ROLLED_BACK -> new Reason(text + ", which was rolled back or abandoned", "start that one again");
                case SKIPPED -> new Reason(text + ", which is skipped", "remove the dependency or skip this one, too");
                case SUCCEEDED -> Reason.of(text);
            };
        }
    }

    /** The cluster's plan cannot be run, for example because it is not approved. */
    record Unready(Reason reason) implements WithholdReason {}

    /**
     * A readiness control, which is a requirement that a person must confirm before the cluster proceeds, is not met.
     */
    record Control(Reason reason) implements WithholdReason {}

    /** An amendment that changes the step waits for its approval. */
    record Amendment(Reason reason) implements WithholdReason {}

    /** More clusters have failed than the wave, or the whole fleet's migration, tolerates. */
    record TooManyFailures(Reason reason) implements WithholdReason {}

    /** None of the cluster's maintenance windows is open, or none stays open long enough for the next step. */
    record Closed(java.time.Duration requiredOpenTime, Optional<Instant> releaseTime, boolean excludesCopyWindows)
            implements WithholdReason {
        static Optional<WithholdReason> check(OpenTimes open, java.time.Duration requiredOpenTime, Instant now) {
            return open.isOpenFor(requiredOpenTime, now)
                    ? Optional.empty()
                    : Optional.of(new Closed(
                            requiredOpenTime, open.findNextOpening(requiredOpenTime, now), open.excludesCopyWindows()));
        }

        @Override
        public Reason reason() {
            String closed =
                    excludesCopyWindows ? "None of its windows for all work is open" : "None of its windows is open";
            String problem = requiredOpenTime.isZero()
                    ? closed
                    : closed + " for the " + DurationText.format(requiredOpenTime) + " that the next step may take";
            return releaseTime.isPresent()
                    ? Reason.of(problem + "; the next one opens at " + releaseTime.get())
                    : new Reason(problem + ", and none is planned", "add one that is long enough");
        }
    }

    /** The cluster's agreed cutover date is so far ahead that its migration must not start yet. */
    record AgreedStart(AgreedCutover.Times agreed) implements WithholdReason {
        @Override
        public Reason reason() {
            return Reason.of("Its cutover is agreed for "
                    + DurationText.formatInstant(agreed.cutover().from()) + ", so it does not start before "
                    + DurationText.formatInstant(agreed.earliestStart()));
        }

        @Override
        public Optional<Instant> releaseTime() {
            return Optional.of(agreed.earliestStart());
        }
    }

    /** The run is ready for its cutover, but the agreed time has not come. */
    record AgreedCutoverAhead(Instant from) implements WithholdReason {
        @Override
        public Reason reason() {
            return Reason.of("It waits for its cutover, which is agreed for " + DurationText.formatInstant(from));
        }

        @Override
        public Optional<Instant> releaseTime() {
            return Optional.of(from);
        }
    }

    /** Other migrating clusters have used up a concurrency limit. */
    record AtLimit(LimitSlot slot, long used, long wanted, Optional<Instant> releaseTime) implements WithholdReason {
        @Override
        public Reason reason() {
            return Reason.of("The " + slot.description() + " is reached (" + used + " used, " + wanted + " wanted)"
                    + releaseTime
                            .map(end -> "; a moved cluster counts until its soak ends at "
                                    + DurationText.formatInstant(end))
                            .orElse(""));
        }
    }

    /** The cluster alone needs more than a concurrency limit allows, so it cannot start until the limit is raised. */
    record OverLimit(String limit, long wanted) implements WithholdReason {
        @Override
        public Reason reason() {
            return new Reason(
                    "It takes " + wanted + ", and the " + limit + " can never allow that much", "raise the limit");
        }
    }
}
