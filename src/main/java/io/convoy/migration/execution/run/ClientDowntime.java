package io.convoy.migration.execution.run;

import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.PlanOutline;
import io.convoy.migration.plan.model.PlannedStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * The steps from the gate that stops clients to the gate that starts the last of them again. They are admitted as one
 * unit and are not interrupted. A rollback passes the same steps in reverse, and is a downtime too. Downtimes are
 * derived from a plan's steps, so plans do not store them.
 *
 * @param stop the index of the first step
 * @param start the index of the last step
 * @param expected the sum of the steps' expected durations
 */
public record ClientDowntime(int stop, int start, Duration expected) {

    /** Lists the downtimes of a plan in order. */
    public static List<ClientDowntime> listIn(List<PlannedStep> steps) {
        return PlanOutline.of(steps).downtimes().stream()
                .map(span -> new ClientDowntime(span.first(), span.last(), span.expected()))
                .toList();
    }

    /** Returns the downtime to which the step with this index belongs. */
    public static Optional<ClientDowntime> findAt(List<PlannedStep> steps, int index) {
        return listIn(steps).stream()
                .filter(downtime -> downtime.contains(index))
                .findFirst();
    }

    /** Describes the downtime for the audit entry of one of its steps, with durations in seconds. */
    public Map<String, Object> toAuditDetails(IntFunction<String> stepIds, Duration p90) {
        return new TreeMap<>(Map.of(
                "stop",
                stepIds.apply(stop),
                "start",
                stepIds.apply(start),
                "expected",
                expected.toSeconds(),
                "longest",
                p90.toSeconds()));
    }

    public boolean contains(int index) {
        return stop <= index && index <= start;
    }

    /**
     * Returns whether clients may be down while a run is at one of this downtime's steps. They may be from the moment
     * at which they are asked to stop, because Convoy learns of the stop only afterwards.
     *
     * @param hasAsked whether the step has made its request in the given direction
     * @param wasCompleted whether the step has been completed going forwards
     */
    public boolean isUnderWay(int index, Direction direction, boolean hasAsked, boolean wasCompleted) {
        return direction == Direction.FORWARD ? index > stop || hasAsked : index < start || hasAsked || !wasCompleted;
    }

    /** Like the other overload, for a real run with the given attempts at the step, in both directions. */
    public boolean isUnderWay(int index, Direction direction, List<Attempt> attempts) {
        if (index == stop && direction == Direction.FORWARD && attempts.stream().anyMatch(Attempt::isDone)) {
            return areClientsReturning(attempts)
                    || attempts.get(attempts.size() - 1)
                            .findGateClosure()
                            .map(GateClosure::wasOpen)
                            .orElse(true);
        }
        return isUnderWay(
                index,
                direction,
                attempts.stream()
                        .filter(attempt -> attempt.direction() == direction)
                        .anyMatch(attempt -> attempt.findGateClosure()
                                .map(GateClosure::wasOpen)
                                .orElse(true)),
                attempts.stream()
                        .filter(attempt -> attempt.direction() == Direction.FORWARD)
                        .anyMatch(Attempt::isDone));
    }

    /**
     * Returns whether a run that is at a stop step, going forward, starts the clients of a cancelled downtime on the old side. That step's
     * completed attempts alternate between a stop and such a return.
     */
    public static boolean areClientsReturning(List<Attempt> attemptsAtStop) {
        return attemptsAtStop.stream().filter(Attempt::isDone).distinct().count() % 2 == 1;
    }

    /** Returns whether the step has not begun since its downtime was cancelled, given all attempts of the run. */
    public static boolean isCancelledAt(List<PlannedStep> steps, int index, List<Attempt> attempts) {
        Optional<Instant> begun = attempts.stream()
                .filter(attempt -> attempt.step().equals(steps.get(index).id()))
                .map(Attempt::startedAt)
                .max(Instant::compareTo);
        return begun.isPresent()
                && findAt(steps, index)
                        .filter(downtime -> attempts.stream()
                                .anyMatch(attempt -> attempt.step()
                                                .equals(steps.get(downtime.stop).id())
                                        && attempt.direction() == Direction.FORWARD
                                        && attempt.number() > 1
                                        && attempt.startedAt().isAfter(begun.get())))
                        .isPresent();
    }
}
