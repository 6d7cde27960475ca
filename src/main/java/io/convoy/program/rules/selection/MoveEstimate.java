package io.convoy.program.rules.selection;

import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.program.rules.estimate.EstimatedStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The one source of a cluster's durations. The steps of its plan and those that are typical for its inventory entry get the same
 * treatment. The typical ones are computed on first use, because most readers of a fleet only select clusters.
 */
public final class MoveEstimate {

    private final Supplier<List<PlannedStep>> outline;
    private final GateWaits gates;
    private final long bytesPerNode;
    private final boolean isThrottled;
    private volatile @Nullable List<EstimatedStep> typicalSteps;

    /** {@code bytesPerNode} is 0 if the size of the data is unknown. */
    public MoveEstimate(Supplier<List<PlannedStep>> outline, GateWaits gates, long bytesPerNode, boolean isThrottled) {
        this.outline = outline;
        this.gates = gates;
        this.bytesPerNode = bytesPerNode;
        this.isThrottled = isThrottled;
    }

    public GateWaits gates() {
        return gates;
    }

    public List<EstimatedStep> listTypicalSteps() {
        List<EstimatedStep> steps = typicalSteps;
        if (steps == null) {
            steps = EstimatedStep.listOf(outline.get(), gates);
            typicalSteps = steps;
        }
        return steps;
    }

    /** Returns the length of the move without windows and weekends. */
    public Duration estimateTotal(DurationModel pace) {
        return sum(applyPace(listTypicalSteps(), pace, DoubleUnaryOperator.identity()), pace);
    }

    /**
     * Adjusts steps to what the program states.
     *
     * @param windowThrottles gives the average copy rate under the cluster's windows, from the rate without their throttles
     */
    public List<EstimatedStep> applyPace(
            List<EstimatedStep> steps, DurationModel pace, DoubleUnaryOperator windowThrottles) {
        List<EstimatedStep> paced = new ArrayList<>(steps);
        long copySeconds = 0;
        int firstCopy = steps.size();
        int lastCopy = -1;
        for (int index = 0; index < steps.size(); index++) {
            if (steps.get(index).time().isCopy()) {
                copySeconds += steps.get(index).time().work().toSeconds();
                firstCopy = Math.min(firstCopy, index);
                lastCopy = index;
            }
        }
        if (copySeconds > 0 && bytesPerNode > 0) {
            double plannedRate = (double) bytesPerNode / copySeconds;
            double factor = plannedRate / windowThrottles.applyAsDouble(selectRate(plannedRate, pace));
            paced.replaceAll(
                    step -> step.time().isCopy() ? step.withTime(step.time().scaleWork(factor)) : step);
        }
        if (lastCopy >= 0) {
            lengthen(paced.subList(0, firstCopy), pace.preparation(), pace);
            lengthen(paced.subList(lastCopy + 1, paced.size()), pace.completion(), pace);
        }
        return paced;
    }

    /** The pace cannot speed up a throttled copy. */
    private double selectRate(double plannedRate, DurationModel pace) {
        double stated =
                pace.bytesPerSecondPerNode().map(rate -> (double) rate.bytes()).orElse(plannedRate);
        return isThrottled ? Math.min(stated, plannedRate) : stated;
    }

    /** Delays the last step that works, so that the steps take at least the stated time. */
    private static void lengthen(List<EstimatedStep> steps, Optional<Duration> stated, DurationModel pace) {
        if (stated.isEmpty()) {
            return;
        }
        Duration missing = stated.get().minus(sum(steps, pace));
        for (int index = steps.size() - 1; index >= 0 && !missing.isNegative(); index--) {
            EstimatedStep step = steps.get(index);
            if (!step.time().work().isZero()) {
                steps.set(index, step.withTime(step.time().addDelay(missing)));
                return;
            }
        }
    }

    private static Duration sum(List<EstimatedStep> steps, DurationModel pace) {
        return steps.stream().map(step -> step.time().total(pace.answerTime())).reduce(Duration.ZERO, Duration::plus);
    }
}
