package io.convoy.engine.kafka.applications;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rate of a topic with several writers, before and since the latest of them has moved.
 *
 * @param end the sum of its end offsets
 * @param inSource its rate until the first writer left the source
 * @param usual its rate while no writer was being checked. It follows the time of day, but MirrorMaker's markers inflate it.
 * @param current its rate since {@code since}, when the moved writers last changed or one of them was down
 * @param moved the writers that are said to run in the destination
 * @param cleared those of them with which the rate has held for the quiet time
 */
record SharedTopicRate(
        Instant at,
        long end,
        GrowthRate inSource,
        GrowthRate usual,
        GrowthRate current,
        Instant since,
        Set<String> moved,
        Set<String> cleared) {

    private static final Duration CURRENT_HORIZON = Duration.ofMinutes(5);

    static SharedTopicRate begin(GrowthRate inSource, long end, Instant now) {
        return new SharedTopicRate(now, end, inSource, inSource, GrowthRate.UNKNOWN, now, Set.of(), Set.of());
    }

    /** An owner may move long before answering, so a lower rate in the source counts only after an hour, or if little was known. */
    boolean isSupersededBy(SharedTopicRate fresh) {
        return !inSource.isKnown()
                || fresh.inSource.perSecond() >= inSource.perSecond()
                || inSource.seconds() < CURRENT_HORIZON.toSeconds()
                || fresh.at.isAfter(since.plus(GrowthRate.USUAL_HORIZON));
    }

    SharedTopicRate restart(Set<String> writers, long newEnd, Instant now) {
        Set<String> stillCleared = new TreeSet<>(cleared);
        stillCleared.retainAll(writers);
        return new SharedTopicRate(now, newEnd, inSource, usual, GrowthRate.UNKNOWN, now, writers, stillCleared);
    }

    SharedTopicRate observe(long newEnd, Instant now, Duration quietTime) {
        Duration elapsed = Duration.between(at, now);
        if (elapsed.compareTo(GrowthRate.MIN_READING) < 0) {
            return this;
        }
        GrowthRate rate = current.add(newEnd - end, elapsed, CURRENT_HORIZON);
        boolean hasHeld = !now.isBefore(since.plus(quietTime)) && hasLasted() && !isLow(rate);
        return new SharedTopicRate(
                now,
                newEnd,
                inSource,
                cleared.equals(moved) ? usual.add(newEnd - end, elapsed, GrowthRate.USUAL_HORIZON) : usual,
                rate,
                since,
                moved,
                hasHeld ? moved : cleared);
    }

    /** Returns whether the rate is too low since the writer has moved, or has yet to be read. */
    boolean isLowAfter(String writer) {
        return moved.contains(writer) && !cleared.contains(writer) && isLow(current);
    }

    boolean hasLasted() {
        return hasBeenJudgedFor(Duration.ZERO);
    }

    /** The judgement begins when a writer has had the time to start. */
    boolean hasBeenJudgedFor(Duration time) {
        return !at.isBefore(since.plus(Pace.MIN_TIMEOUT).plus(time));
    }

    private boolean isLow(GrowthRate rate) {
        double time = Math.max(rate.seconds(), (double) Pace.MIN_TIMEOUT.toSeconds());
        return inSource.rulesOut(rate.perSecond(), time) && usual.rulesOut(rate.perSecond(), time);
    }

    String describeFall(String topic) {
        return "the rate of " + topic + " has fallen from "
                + Math.round(60 * Math.min(inSource.perSecond(), usual.perSecond())) + " to "
                + Math.round(60 * current.perSecond()) + " records a minute";
    }
}
