package io.convoy.program.rules.admission;

import io.convoy.common.base.Actor;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Texts;
import io.convoy.program.rules.model.HealthCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What Convoy knows about one health check. A check holds its clusters unless a recent evaluation has shown them to be healthy.
 *
 * @param checkedAt when the latest evaluation began; before the first, when the check was saved
 * @param problem why the latest evaluation failed
 * @param failure the failure whose hold has not ended
 * @param healthySince since when every evaluation has passed
 * @param ignoredUntil the end of an operator's override
 * @param failedSeries the series that have failed since the last recovery or override; the check fails while one is missing
 */
public record HealthState(
        HealthCheck check,
        Instant checkedAt,
        Optional<String> problem,
        Optional<Failure> failure,
        Optional<Instant> healthySince,
        Optional<Instant> ignoredUntil,
        Set<String> failedSeries) {

    private static final Duration OVERRIDE_DURATION = Duration.ofHours(1);
    /** How long a result outlasts its interval. It covers the timeout of the next query. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(45);

    private static final int MAX_SERIES_LENGTH = 200;
    private static final String NO_RESULT = "it has no recent result";

    /** The beginning of a hold, and the problem that caused it. */
    public record Failure(Instant since, String problem) {}

    public static HealthState unevaluated(HealthCheck check, Instant now) {
        return new HealthState(
                check, now, Optional.of(NO_RESULT), Optional.empty(), Optional.empty(), Optional.empty(), Set.of());
    }

    public boolean isDue(Instant now) {
        return problem.equals(Optional.of(NO_RESULT)) || !now.isBefore(checkedAt.plus(check.intervalOrDefault()));
    }

    public HealthState withResult(HealthResult result, Instant now) {
        Optional<String> newProblem = result.problem().or(() -> describeVanishedSeries(result));
        if (newProblem.isPresent()) {
            // The clusters were unobserved since an expired result, so a soak that ended meanwhile does not count.
            Failure current = failure.orElse(new Failure(isExpired(now) ? checkedAt : now, newProblem.get()));
            return new HealthState(
                    check,
                    now,
                    newProblem,
                    isIgnored(now) ? Optional.empty() : Optional.of(current),
                    Optional.empty(),
                    ignoredUntil,
                    Stream.concat(failedSeries.stream(), result.failedSeries().stream())
                            .collect(Collectors.toSet()));
        }
        Instant since = healthySince.filter(time -> !isExpired(now)).orElse(now);
        boolean hasRecovered = !now.isBefore(since.plus(check.healthyForOrDefault()));
        return new HealthState(
                check,
                now,
                Optional.empty(),
                hasRecovered ? Optional.empty() : failure,
                Optional.of(since),
                hasRecovered ? Optional.empty() : ignoredUntil,
                hasRecovered ? Set.of() : failedSeries);
    }

    private Optional<String> describeVanishedSeries(HealthResult result) {
        return failedSeries.stream()
                .filter(series -> !result.series().contains(series))
                .sorted()
                .findFirst()
                .map(series -> "the series " + Texts.truncate(series, MAX_SERIES_LENGTH)
                        + " failed and has vanished. If it is gone for good: convoy release "
                        + HoldScope.of(check).value());
    }

    /** Ends the hold. Failures are then ignored for an hour, or until the check has recovered. */
    public HealthState withOverride(Instant now) {
        return new HealthState(
                check,
                checkedAt,
                problem,
                Optional.empty(),
                healthySince,
                Optional.of(now.plus(OVERRIDE_DURATION)),
                Set.of());
    }

    /** Returns the state of an edited check. Its hold stays, but the results of another query do not count. */
    public HealthState withCheck(HealthCheck edited, Instant now) {
        return edited.query().equals(check.query())
                ? new HealthState(edited, checkedAt, problem, failure, healthySince, ignoredUntil, failedSeries)
                : new HealthState(
                        edited, now, Optional.of(NO_RESULT), failure, Optional.empty(), Optional.empty(), Set.of());
    }

    public Optional<String> findProblem(Instant now) {
        return isExpired(now) ? Optional.of(NO_RESULT) : problem;
    }

    public Optional<Hold> findHold(Instant now) {
        if (isIgnored(now)) {
            return Optional.empty();
        }
        return findFailureHold().or(() -> findProblem(now).map(text -> toHold(checkedAt, "has not passed: " + text)));
    }

    /** Returns the hold that a failed evaluation has set, which the audit record shows. */
    public Optional<Hold> findFailureHold() {
        return failure.map(found -> toHold(
                found.since(),
                "failed: " + found.problem() + ". The hold ends when the check has passed for "
                        + DurationText.format(check.healthyForOrDefault())));
    }

    private Hold toHold(Instant since, String text) {
        return new Hold(
                HoldScope.of(check),
                "The health check " + check.name() + " " + text,
                Optional.empty(),
                Actor.CONVOY.name(),
                since);
    }

    public boolean isIgnored(Instant now) {
        return ignoredUntil.filter(now::isBefore).isPresent();
    }

    private boolean isExpired(Instant now) {
        return now.isAfter(checkedAt.plus(check.intervalOrDefault()).plus(GRACE_PERIOD));
    }
}
