package io.convoy.migration.plan.model;

import io.convoy.migration.plan.model.StepTrait.Flag;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a plan means as a whole: its downtimes, freezes, cutover, point of no return and nodes. It is derived from the
 * steps' {@link StepTraits} and {@link StepRole}s, so that all readers agree. Steps are identified by their indexes.
 */
public final class PlanOutline {

    /** The steps from {@code first} to {@code last} inclusive, and the sum of their expected durations. */
    public record Span(int first, int last, Duration expected) {}

    private final List<PlannedStep> steps;
    private final List<StepTraits> traits;
    private final List<Span> downtimes;
    private final List<Span> freezes;

    PlanOutline(List<PlannedStep> steps) {
        this.steps = steps;
        this.traits = steps.stream()
                .map(step -> step.apply().traits().withIf(StepRole.AWAITS_FIRST_COPY.matches(step), Flag.COPIES_DATA))
                .toList();
        this.downtimes = listSpans(this::findRestart);
        this.freezes = listSpans(this::findRelease);
    }

    /** Returns the outline of these steps. That of a plan's own list is computed only once. */
    public static PlanOutline of(List<PlannedStep> steps) {
        return OutlinedSteps.copyOf(steps).outline();
    }

    /**
     * Lists the spans from a gate that stops clients to the gate that starts the last of them again. A stop that no start
     * follows is no downtime, because the service's successor already runs.
     */
    public List<Span> downtimes() {
        return downtimes;
    }

    /** Returns whether the steps before this one leave the schema frozen. A plan can have several freezes. */
    public boolean isFrozenBefore(int step) {
        return freezes.stream().anyMatch(freeze -> freeze.first() < step && step <= freeze.last());
    }

    /** Finds the first step that moves clients or passes the point of no return. */
    public OptionalInt findCutover() {
        return findCutover(
                steps, PlannedStep::phase, step -> step.apply().traits().has(Flag.POINT_OF_NO_RETURN));
    }

    /** Like {@link #findCutover()}, for the steps of a forecast, which need not come from a plan. */
    public static <S> OptionalInt findCutover(
            List<S> steps, Function<S, String> phaseOf, Predicate<S> isPointOfNoReturn) {
        return IntStream.range(0, steps.size())
                .filter(index -> StepRole.impliesCutover(phaseOf.apply(steps.get(index)))
                        || isPointOfNoReturn.test(steps.get(index)))
                .findFirst();
    }

    public OptionalInt findPointOfNoReturn() {
        return indexesOf(Flag.POINT_OF_NO_RETURN).findFirst();
    }

    /** Returns the nodes of one software, such as {@code kafka}, that the plan names. */
    public PlanNodes nodesOf(String software) {
        return PlanNodes.of(steps, software);
    }

    public StepTraits traitsAt(int step) {
        return traits.get(step);
    }

    public boolean has(Flag flag) {
        return hasBefore(flag, steps.size());
    }

    /** Returns whether a step before the given one has the trait. */
    public boolean hasBefore(Flag flag, int step) {
        return indexesOf(flag).anyMatch(index -> index < step);
    }

    public IntStream indexesOf(Flag flag) {
        return IntStream.range(0, traits.size())
                .filter(index -> traits.get(index).has(flag));
    }

    /** Returns the forward steps' traits of one type, in the plan's order. */
    public <T extends StepTrait> Stream<T> stream(Class<T> type) {
        return traits.stream().flatMap(ofStep -> ofStep.stream(type));
    }

    /**
     * Lists spans in order, and merges those that overlap.
     *
     * @param findEnd gives the last step of the span that a step begins, or -1 if it begins none
     */
    private List<Span> listSpans(IntUnaryOperator findEnd) {
        List<Span> spans = new ArrayList<>();
        for (int first = 0; first < steps.size(); first++) {
            int last = findEnd.applyAsInt(first);
            if (last >= first) {
                for (int index = first + 1; index < last; index++) {
                    last = Math.max(last, findEnd.applyAsInt(index));
                }
                spans.add(new Span(
                        first,
                        last,
                        steps.subList(first, last + 1).stream()
                                .map(PlannedStep::expected)
                                .reduce(Duration.ZERO, Duration::plus)));
                first = last;
            }
        }
        return List.copyOf(spans);
    }

    private int findRestart(int stop) {
        if (!asksTo(ClientGate.Action.STOP, stop)) {
            return -1;
        }
        Optional<StepTrait.SwitchesService> service = traitsAt(stop).find(StepTrait.SwitchesService.class);
        return IntStream.range(stop + 1, steps.size())
                .filter(index -> asksTo(ClientGate.Action.START, index)
                        && traitsAt(index).find(StepTrait.SwitchesService.class).equals(service))
                .findFirst()
                .orElse(-1);
    }

    private boolean asksTo(ClientGate.Action action, int step) {
        return ClientGate.ofStep(steps.get(step))
                .filter(gate -> gate.action() == action)
                .isPresent();
    }

    private int findRelease(int freeze) {
        return traitsAt(freeze).has(Flag.FREEZES_SCHEMA)
                ? indexesOf(Flag.RELEASES_SCHEMA)
                        .filter(index -> index > freeze)
                        .findFirst()
                        .orElse(steps.size() - 1)
                : -1;
    }
}
