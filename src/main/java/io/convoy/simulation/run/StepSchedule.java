package io.convoy.simulation.run;

import io.convoy.program.selection.Dimension;
import io.convoy.program.selection.DurationModel;
import io.convoy.program.selection.Subject;
import java.time.Duration;
import java.util.List;

/**
 * The steps of one cluster's simulated migration, and its position in them.
 *
 * @param currentIndex the index of the current step; 0 if nothing has started
 * @param elapsed the time since the current step started
 */
public record StepSchedule(List<Leg> legs, int at, Duration elapsed) {

    private static final double USUAL = 1.6;
    private static final double CERTAIN = 1.2;
    /** Uninterruptible steps are kept short, so that they fit into a window. */
    private static final Duration ATOMIC = Duration.ofHours(1);

    public StepSchedule {
        legs = List.copyOf(legs);
        if (at < 0 || at >= legs.size()) {
            throw new IllegalArgumentException("A schedule of " + legs.size() + " steps has no step " + at);
        }
    }

    public static StepSchedule of(List<Leg> legs) {
        return new StepSchedule(legs, 0, Duration.ZERO);
    }

    /**
     * Returns the typical schedule for a cluster of this kind and size. Its median duration equals the estimate in the
     * {@link SchedulingSubject}.
     */
    public static StepSchedule usual(Subject subject, DurationModel pace) {
        return subject.traits().in(Dimension.KIND).contains("kafka") ? kafka(subject, pace) : cassandra(subject, pace);
    }

    /** Returns a copy that has been at the given step for the given time. */
    public StepSchedule standingAt(int step, Duration since) {
        return new StepSchedule(legs, step, since);
    }

    public Duration expected() {
        return legs.stream().map(Leg::expected).reduce(Duration.ZERO, Duration::plus);
    }

    private static StepSchedule cassandra(Subject subject, DurationModel pace) {
        return of(legs("extend-replication", "rebuild", "cutover", subject, pace));
    }

    private static StepSchedule kafka(Subject subject, DurationModel pace) {
        return of(legs("join-brokers", "move-partitions", "move-controllers", subject, pace));
    }

    private static List<Leg> legs(String joins, String streams, String cutsOver, Subject subject, DurationModel pace) {
        Duration before = pace.beforeData();
        Duration after = pace.afterData();
        Duration joining = atMost(ATOMIC, percent(30, before));
        Duration cuttingOver = atMost(ATOMIC, percent(15, after));
        return List.of(
                Leg.interruptible("preflight", percent(5, before), CERTAIN),
                Leg.interruptible("provision", percent(95, before).minus(joining), USUAL),
                Leg.atomic(joins, joining, USUAL),
                Leg.interruptible(streams, pace.streaming(subject.nodes(), subject.dataBytes()), USUAL),
                Leg.interruptible("verify", percent(60, after).minus(cuttingOver), USUAL),
                Leg.atomic(cutsOver, cuttingOver, USUAL),
                Leg.ofNoReturn("point-of-no-return", Duration.ZERO),
                Leg.interruptible("retire", percent(40, after), USUAL));
    }

    private static Duration atMost(Duration most, Duration wanted) {
        return wanted.compareTo(most) > 0 ? most : wanted;
    }

    private static Duration percent(int part, Duration whole) {
        return whole.multipliedBy(part).dividedBy(100);
    }
}
