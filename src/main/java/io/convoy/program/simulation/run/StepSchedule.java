package io.convoy.program.simulation.run;

import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.selection.SchedulingSubject;
import java.time.Duration;
import java.util.List;

/**
 * The steps of one cluster's simulated migration, and its position in them.
 *
 * @param currentIndex the index of the current step; 0 if nothing has started
 * @param elapsed the time since the current step started; zero if it has not
 */
public record StepSchedule(List<SimulatedStep> steps, int currentIndex, Duration elapsed) {

    /** The assumed 90th percentile of a step's duration, as a multiple of its median. */
    private static final double DEFAULT_P90_FACTOR = 1.6;
    /**
     * The assumed 90th percentile of the preflight check's duration, as a multiple of its median. This step is assumed
     * to vary less than the other steps.
     */
    private static final double LOW_P90_FACTOR = 1.2;
    /**
     * The maximum duration assumed for an uninterruptible step when a cluster's steps are estimated without a plan. The
     * cap lets the step fit into a maintenance window.
     */
    private static final Duration MAX_ATOMIC_STEP_DURATION = Duration.ofHours(1);

    public StepSchedule {
        steps = List.copyOf(steps);
        if (currentIndex < 0 || currentIndex >= steps.size()) {
            throw new IllegalArgumentException("A schedule of " + steps.size() + " steps has no step " + currentIndex);
        }
    }

    public static StepSchedule of(List<SimulatedStep> steps) {
        return new StepSchedule(steps, 0, Duration.ZERO);
    }

    /**
     * Returns the typical schedule for a cluster of this kind and size. Its median duration equals the estimate in the
     * {@link SchedulingSubject}.
     */
    public static StepSchedule defaultFor(SchedulingSubject subject, DurationModel durationModel) {
        return subject.traits().valuesIn(Dimension.KIND).contains("kafka")
                ? defaultForKafka(subject, durationModel)
                : defaultForCassandra(subject, durationModel);
    }

    /**
     * Returns a copy whose current step is the one at {@code index}, which has already been running for {@code
     * newElapsed}.
     */
    public StepSchedule withPosition(int index, Duration newElapsed) {
        return new StepSchedule(steps, index, newElapsed);
    }

    public boolean hasBegunCurrentStep() {
        return !elapsed.isZero();
    }

    /**
     * Returns whether this schedule and {@code other} differ at most in how long their current step has been running.
     */
    public boolean isAtSameStepAs(StepSchedule other) {
        return currentIndex == other.currentIndex
                && hasBegunCurrentStep() == other.hasBegunCurrentStep()
                && steps.equals(other.steps);
    }

    private static StepSchedule defaultForCassandra(SchedulingSubject subject, DurationModel durationModel) {
        return of(defaultSteps("extend-replication", "rebuild", "cutover", subject, durationModel));
    }

    private static StepSchedule defaultForKafka(SchedulingSubject subject, DurationModel durationModel) {
        return of(defaultSteps("join-brokers", "move-partitions", "move-controllers", subject, durationModel));
    }

    /**
     * Splits a cluster's estimated duration into typical steps. The preparation time goes to the preflight check (5 %),
     * joining (30 %) and provisioning (the rest). The completion time goes to the cutover (15 %), retirement (40 %) and
     * verification (the rest). Joining and the cutover are atomic, that is, uninterruptible, and are therefore capped.
     */
    private static List<SimulatedStep> defaultSteps(
            String joinStep,
            String copyStep,
            String cutoverStep,
            SchedulingSubject subject,
            DurationModel durationModel) {
        Duration preparationTime = durationModel.preparationTime();
        Duration completionTime = durationModel.completionTime();
        Duration joinDuration = cappedAt(MAX_ATOMIC_STEP_DURATION, percentOf(30, preparationTime));
        Duration cutoverDuration = cappedAt(MAX_ATOMIC_STEP_DURATION, percentOf(15, completionTime));
        return List.of(
                SimulatedStep.interruptible("preflight", percentOf(5, preparationTime), LOW_P90_FACTOR),
                SimulatedStep.interruptible(
                        "provision", percentOf(95, preparationTime).minus(joinDuration), DEFAULT_P90_FACTOR),
                SimulatedStep.atomic(joinStep, joinDuration, DEFAULT_P90_FACTOR),
                SimulatedStep.interruptible(
                        copyStep,
                        durationModel.estimateStreaming(subject.nodes(), subject.dataBytes()),
                        DEFAULT_P90_FACTOR),
                SimulatedStep.interruptible(
                        "verify", percentOf(60, completionTime).minus(cutoverDuration), DEFAULT_P90_FACTOR),
                SimulatedStep.atomic(cutoverStep, cutoverDuration, DEFAULT_P90_FACTOR),
                SimulatedStep.pointOfNoReturn("point-of-no-return", Duration.ZERO),
                SimulatedStep.interruptible("retire", percentOf(40, completionTime), DEFAULT_P90_FACTOR));
    }

    private static Duration cappedAt(Duration max, Duration duration) {
        return duration.compareTo(max) > 0 ? max : duration;
    }

    private static Duration percentOf(int percent, Duration total) {
        return total.multipliedBy(percent).dividedBy(100);
    }
}
