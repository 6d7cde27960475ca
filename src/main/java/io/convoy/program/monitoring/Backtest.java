package io.convoy.program.monitoring;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.program.rules.admission.HealthResult;
import io.convoy.program.rules.admission.HealthState;
import io.convoy.program.rules.model.HealthCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How a health check would have behaved in the last seven days, sampled once a minute.
 *
 * @param lastWeek empty if Prometheus gave no answer
 * @param problem why the check fails now, or why there is no answer
 */
public record Backtest(String name, Optional<HoldTotals> lastWeek, Optional<String> problem, String summary) {

    static final Duration PERIOD = Duration.ofDays(7);
    /** Prometheus returns at most 11,000 points, and a week has 10,080 minutes. */
    static final Duration STEP = Duration.ofMinutes(1);

    /** The number of holds, their total length, and the part of it in which the query had no data. */
    public record HoldTotals(int holds, Duration held, Duration withoutData) {}

    /** Replays the results, which lack the minutes without data, by the rules of a saved check. */
    static Backtest of(HealthCheck check, Map<Instant, Boolean> results, Instant until, Optional<String> problem) {
        Instant from = until.minus(PERIOD);
        HealthState state = HealthState.unevaluated(
                new HealthCheck(check.name(), check.select(), check.query(), check.healthyFor(), Optional.of(STEP)),
                from);
        int holds = 0;
        int heldSteps = 0;
        int missingSteps = 0;
        for (Instant at = from.plus(STEP); !at.isAfter(until); at = at.plus(STEP)) {
            boolean wasHeld = state.failure().isPresent();
            Optional<String> failure = results.getOrDefault(at, false) ? Optional.empty() : Optional.of("failed");
            state = state.withResult(new HealthResult(failure, Set.of(), Set.of()), at);
            if (state.failure().isPresent()) {
                holds += wasHeld ? 0 : 1;
                heldSteps++;
                missingSteps += results.containsKey(at) ? 0 : 1;
            }
        }
        HoldTotals totals = new HoldTotals(holds, STEP.multipliedBy(heldSteps), STEP.multipliedBy(missingSteps));
        return new Backtest(
                check.name(),
                Optional.of(totals),
                problem,
                "In the last 7 days, the health check " + check.name() + " would have set " + describe(totals) + ". "
                        + problem.map("It fails now: "::concat).orElse("It passes now"));
    }

    static Backtest failed(HealthCheck check, String problem) {
        return new Backtest(
                check.name(),
                Optional.empty(),
                Optional.of(problem),
                "The health check " + check.name() + " could not be tested. " + problem);
    }

    private static String describe(HoldTotals totals) {
        return totals.holds() == 0
                ? "no hold"
                : Plurals.format(totals.holds(), "hold") + ", lasting " + DurationText.format(totals.held())
                        + (totals.withoutData().isZero()
                                ? ""
                                : " (" + DurationText.format(totals.withoutData()) + " without data)");
    }
}
