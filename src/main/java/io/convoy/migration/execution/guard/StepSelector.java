package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects steps by the plan and the run's place in it, never by the cluster or the run's notes.
 *
 * @param text the selection in the manual's words
 * @param types the kinds of step that {@link #at} has named
 */
public record StepSelector(String text, Set<Class<?>> types, Predicate<Position> test) {

    public static final StepSelector ALL_STEPS = where("all", position -> true);
    public static final StepSelector GATES =
            where("client gates", position -> position.findClientGate().isPresent());
    public static final StepSelector STOP_GATES =
            gates("gates that stop clients", gate -> gate.action() == ClientGate.Action.STOP);

    /** A check at these gates does not keep stopped clients waiting. */
    public static final StepSelector STOP_OR_MOVE_GATES =
            gates("gates that stop or move clients", gate -> gate.action() != ClientGate.Action.START);

    public static final StepSelector FROM_FIRST_GATE = where(
            "from the first client gate",
            position -> position.plan().outline().hasBefore(StepTrait.Flag.ASKS_CLIENTS, position.step() + 1));
    public static final StepSelector AFTER_FIRST_GATE = where(
            "after the first client gate",
            position -> position.plan().outline().hasBefore(StepTrait.Flag.ASKS_CLIENTS, position.step()));

    public static StepSelector where(String text, Predicate<Position> test) {
        return new StepSelector(text, Set.of(), test);
    }

    /** Selects the steps of these types. In a rollback, the undo step's type counts. */
    public static StepSelector at(Class<?>... types) {
        Set<Class<?>> selected = Set.of(types);
        return new StepSelector(
                Stream.of(types).map(StepSelector::quote).collect(Collectors.joining(" or ")),
                selected,
                position -> position.findCurrentStep()
                        .filter(step -> selected.contains(step.getClass()))
                        .isPresent());
    }

    /** Selects the first step of this type and all later ones. */
    public static StepSelector since(Class<? extends Step> type) {
        return where(
                "from " + quote(type),
                position -> position.startedSteps(type).findAny().isPresent());
    }

    public static StepSelector after(Class<? extends Step> type) {
        return where(
                "after " + quote(type),
                position -> position.completedSteps(type).findAny().isPresent());
    }

    public static StepSelector before(Class<? extends Step> type) {
        return where("before " + quote(type), since(type).test.negate());
    }

    /** Selects the first step of this type and all earlier ones. */
    public static StepSelector upTo(Class<? extends Step> type) {
        return where("up to " + quote(type), after(type).test.negate());
    }

    public static StepSelector inPlansWith(Class<? extends Step> type) {
        return where(
                "in plans with " + quote(type),
                position -> position.allSteps(type).findAny().isPresent());
    }

    public StepSelector and(StepSelector other) {
        return new StepSelector(text + ", " + other.text, types, test.and(other.test));
    }

    public StepSelector and(String otherText, Predicate<Position> otherTest) {
        return and(where(otherText, otherTest));
    }

    public StepSelector except(StepSelector other) {
        return and("except " + other.text, other.test.negate());
    }

    public StepSelector or(StepSelector other) {
        Set<Class<?>> both = new HashSet<>(types);
        both.addAll(other.types);
        return new StepSelector(text + "; " + other.text, both, test.or(other.test));
    }

    private static StepSelector gates(String text, Predicate<ClientGate> test) {
        return where(text, position -> position.findClientGate().filter(test).isPresent());
    }

    private static String quote(Class<?> type) {
        return "`" + Step.tagOf(type) + "`";
    }
}
