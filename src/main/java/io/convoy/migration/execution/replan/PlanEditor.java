package io.convoy.migration.execution.replan;

import io.convoy.common.base.StepId;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.plan.model.StepRole;
import io.convoy.migration.plan.model.StepTrait;
import io.convoy.migration.plan.model.Undo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Collects the edits of one amendment. It cannot change what a finished step or a finished undo has done. */
public final class PlanEditor {

    /** The phase of the work that an amendment adds between the planned phases. */
    public static final String PHASE = StepRole.AMENDMENT_PHASE;

    private final Position position;
    private final List<PlannedStep> steps;
    private final Map<String, Fact> facts = new LinkedHashMap<>();
    private final List<StepId> adopted = new ArrayList<>();
    private final List<String> changes = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();
    private int current;

    public PlanEditor(Position position) {
        this.position = position;
        this.steps = new ArrayList<>(position.plan().steps());
        this.current = position.step();
        position.plan().facts().forEach(fact -> facts.put(fact.name(), fact));
    }

    /** Returns the run's position in the plan as it was before any edit. */
    public Position position() {
        return position;
    }

    public boolean isRollback() {
        return position.direction() == RunState.Direction.BACK;
    }

    public List<PlannedStep> steps() {
        return Collections.unmodifiableList(steps);
    }

    /** Returns the index in {@link #steps} at which the run continues. */
    public int current() {
        return current;
    }

    /** Lists the steps of a type, finished or not, without their undo steps. */
    public <S extends Step> List<S> listSteps(Class<S> type) {
        return steps.stream()
                .map(PlannedStep::apply)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /**
     * Drafts a step like the plan's first one of its type, with that one's phase, name, estimate and time limit. It has no
     * reason and no undo yet.
     */
    public StepDraft draftRepetition(Step step) {
        PlannedStep planned =
                steps.get(findIndexes(step.getClass()::isInstance).findFirst().orElseThrow());
        return StepDraft.of(planned.phase(), planned.id().word(), planned.title(), step, planned.expected())
                .withTimeLimit(planned.limit());
    }

    /** Adds a day to the time limit of added work, because its data may grow for weeks before its turn comes. */
    public static StepDraft allowForGrowth(StepDraft draft) {
        return draft.withTimeLimit(draft.limit().plusDays(1));
    }

    /** Returns the indexes of the matching steps, in ascending order. */
    public IntStream findIndexes(Predicate<Step> condition) {
        return IntStream.range(0, steps.size())
                .filter(index -> condition.test(steps.get(index).apply()));
    }

    /** Says what has changed and what follows from it. The text must stay the same for as long as the change does. */
    public void describe(String change) {
        changes.add(change);
    }

    /** Records why a change of the cluster cannot be amended. It does not prevent the amendment of other changes. */
    public void refuse(String reason) {
        refusals.add(reason);
    }

    public void putFact(String name, String value) {
        facts.put(name, new Fact(name, value, Fact.Weight.BINDING));
    }

    public void removeFact(String name) {
        facts.remove(name);
    }

    /** Edits every unfinished step and undo step of a type. They keep their ids, and so their progress. */
    public <S extends Step> void edit(Class<S> type, UnaryOperator<S> change) {
        editAt(type, (index, step) -> change.apply(step));
    }

    /** Like {@link #edit}, for a change that depends on the step's index. */
    public <S extends Step> void editAt(Class<S> type, BiFunction<Integer, S, S> change) {
        // A rollback may have begun anywhere before the point of no return.
        int firstUnfinished = isRollback()
                ? findIndexes(PointOfNoReturn.class::isInstance).findFirst().orElse(steps.size())
                : current;
        IntStream.range(0, steps.size()).forEach(index -> {
            UnaryOperator<Step> edit = step -> type.isInstance(step) ? change.apply(index, type.cast(step)) : step;
            PlannedStep old = steps.get(index);
            Step apply = index >= firstUnfinished ? edit.apply(old.apply()) : old.apply();
            Optional<Step> undo = isRollback() && index > current
                    ? old.undo().step()
                    : old.undo().step().map(edit);
            String title = apply instanceof RetireNodes retire
                            && !apply.equals(old.apply())
                            && !retire.software().equals("mirror-maker")
                    ? (retire.keepData().isPresent() ? "Stop the nodes of " : "Stop and delete the nodes of ")
                            + retire.datacenter()
                    : old.title();
            String undoReason = undo.filter(edited -> !undo.equals(old.undo().step()))
                    .flatMap(edited -> edited.traits().find(StepTrait.Replicates.class))
                    .map(back -> "Back to " + back.replication() + ".")
                    .orElse(old.undo().why());
            steps.set(
                    index,
                    new PlannedStep(
                            old.id(),
                            old.phase(),
                            title,
                            apply,
                            new Undo(undo, undoReason),
                            old.why(),
                            old.expected(),
                            old.limit()));
        });
    }

    /** Inserts steps before the given index. At {@link #current}, they interrupt the current step. A rollback gets none. */
    public void insert(int index, List<StepDraft> drafts) {
        if (!isRollback()) {
            int next = Math.max(index, current);
            for (StepDraft draft : drafts) {
                steps.add(next, toStep(draft, next));
                next++;
            }
        }
    }

    /**
     * Inserts a step whose state the cluster already has, so that a rollback undoes it in the right order. If the run is
     * past the index, the step counts as done. If a rollback is past it, the undo comes next.
     */
    public void adopt(int index, StepDraft draft) {
        int at = isRollback() ? Math.min(index, current + 1) : index;
        steps.add(at, toStep(draft, at));
        if (isRollback() || at <= current) {
            adopted.add(steps.get(at).id());
            current++;
        }
    }

    /** Removes the matching unfinished steps. The current step stays if it has an undo, because it may have begun. */
    public void remove(Predicate<Step> condition) {
        for (int index = steps.size() - 1; index >= current && !isRollback(); index--) {
            PlannedStep step = steps.get(index);
            boolean mayHaveBegun = step.id()
                    .equals(position.plan().steps().get(position.step()).id());
            if (condition.test(step.apply())
                    && !(mayHaveBegun && step.undo().step().isPresent())) {
                steps.remove(index);
            }
        }
    }

    /** The new step shares its predecessor's number, because scripts name the other steps by their ids. */
    private PlannedStep toStep(StepDraft draft, int index) {
        String name = steps.get(Math.max(0, index - 1)).id().value().split("-", 2)[0] + "-"
                + draft.slug().replaceAll("[^A-Za-z0-9._-]", "-");
        Set<String> taken = Stream.concat(steps.stream(), position.plan().steps().stream())
                .map(step -> step.id().value())
                .collect(Collectors.toSet());
        String id = name;
        for (int count = 2; taken.contains(id); count++) {
            id = name + "-" + count;
        }
        return new PlannedStep(
                new StepId(id),
                draft.phase(),
                draft.title(),
                draft.apply(),
                draft.undo(),
                draft.why(),
                draft.expected(),
                draft.limit());
    }

    AmendmentDraft toDraft(EntryEditor entry) {
        ChangePlan base = position.plan();
        ChangePlan plan = new ChangePlan(
                base.fleet(),
                base.cluster(),
                base.strategy(),
                base.summary(),
                base.findings(),
                List.copyOf(facts.values()),
                steps,
                base.overview());
        return new AmendmentDraft(
                position,
                new Position(plan, current, position.direction()),
                entry.amended(),
                Stream.concat(changes.stream(), entry.listChanges().stream().map(change -> "Inventory: " + change))
                        .toList(),
                List.copyOf(refusals),
                List.copyOf(adopted),
                entry.listReplacedBrokers());
    }
}
