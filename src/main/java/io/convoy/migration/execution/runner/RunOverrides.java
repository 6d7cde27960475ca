package io.convoy.migration.execution.runner;

import io.convoy.common.base.Actor;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.guard.DeletionGuards;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.guard.UnrepeatedChecks;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.StepOverride;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.GateClosure;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Active;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets an operator get a stuck run past its current step, in one of three ways: by excluding a client, group or table
 * from the step's checks (a waiver), by marking the step as done by hand, or by explicitly accepting the data loss that
 * blocks a deletion.
 *
 * <p>An <em>objection</em> is a named reason why a step does not continue, such as a client that is still connected or
 * a possible data loss. The decisions are stored in the run's notes, the key-value data that it keeps across its steps.
 */
@ApplicationScoped
public class RunOverrides {

    private final RunStore store;
    private final NoteStore noteStore;
    private final RunPlanSource plans;
    private final DeletionGuards guards;
    private final RunCommands commands;
    private final Clock clock;

    public RunOverrides(
            RunStore store,
            NoteStore noteStore,
            RunPlanSource plans,
            DeletionGuards guards,
            RunCommands commands,
            Clock clock) {
        this.store = store;
        this.noteStore = noteStore;
        this.plans = plans;
        this.guards = guards;
        this.commands = commands;
        this.clock = clock;
    }

    /**
     * The possible data losses that an operator must accept, each by name, in order to override a run's current step.
     *
     * @param liftsGuard true if a safety check blocks the step: the override then only lifts that check, and Convoy
     *     executes the step. If false, the step is marked as done by hand.
     */
    public record OverrideRequirement(List<StepObjection> losses, boolean liftsGuard) {}

    /**
     * Marks the current step, or its undo step, as done by hand. The exception is a step that is blocked by a guard (a
     * check against data loss): the call then only accepts the named losses, and Convoy executes the step itself. The
     * override takes effect in the next poll, which first checks the guards and the holds (pauses of migrations) again.
     */
    @Transactional
    public Run overrideStep(RunId id, StepId step, Set<String> acceptedLosses, String reason, Actor actor) {
        Run run = lockActive(id);
        Position position = Position.of(run, plans.requirePlan(run));
        requireOverridable(run, position, step);
        JsonNotes notes = noteStore.open(id);
        OverrideRequirement requirement = findRequirement(position, notes);
        requireLossesNamed(run, step, requirement.losses(), acceptedLosses);
        requirement
                .losses()
                .forEach(loss -> Waiver.save(notes, new Waiver(loss, reason, actor.name(), clock.instant())));
        if (!requirement.liftsGuard()) {
            new StepOverride(reason, actor.name(), false)
                    .save(notes, step, position.direction().name());
        }
        noteStore.save(id, notes);
        return commands.recordDecision(
                run,
                requirement.liftsGuard() ? "step.loss-accepted" : "step.overridden",
                auditDetails(position, requirement.losses(), reason),
                actor);
    }

    /**
     * Excludes the named clients, groups or tables from the run's checks. Each name must be one that currently blocks
     * the run's step.
     */
    @Transactional
    public Run waiveObjections(RunId id, Set<String> names, String reason, Actor actor) {
        Run run = lockActive(id);
        Position position = Position.of(run, plans.requirePlan(run));
        List<StepObjection> waivable = listWaivable(id, position);
        List<String> unknownNames = names.stream()
                .filter(name -> !namesOf(waivable).contains(name))
                .sorted()
                .toList();
        if (!unknownNames.isEmpty()) {
            throw Refusal.conflict(
                    "Step " + currentStepId(position) + " has no objection that can be waived by the name "
                            + String.join(", ", unknownNames) + ". "
                            + (waivable.isEmpty()
                                    ? "To waive in advance, use target.waivers in the inventory"
                                    : "It objects to " + String.join(", ", namesOf(waivable))));
        }
        List<StepObjection> waived = waivable.stream()
                .filter(objection -> names.contains(objection.name()))
                .toList();
        JsonNotes notes = noteStore.open(id);
        for (StepObjection objection : waived) {
            Waiver waiver = new Waiver(objection, reason, actor.name(), clock.instant());
            Waiver.save(notes, position.direction() == RunState.Direction.FORWARD ? waiver.beforeRollback() : waiver);
        }

        noteStore.save(id, notes);
        return commands.recordDecision(run, "step.waived", auditDetails(position, waived, reason), actor);
    }

    /** Records that a machine is gone. A repeated call changes nothing. */
    @Transactional
    public void recordLostNode(RunId id, LostNode node, Actor actor) {
        Run run = lockActive(id);
        JsonNotes notes = noteStore.open(id);
        if (node.isRecordedIn(notes)) {
            return;
        }
        node.saveTo(notes);
        noteStore.save(id, notes);
        commands.recordLostNode(run, node, actor);
    }

    /**
     * Returns the possible data losses that an operator must accept in order to override the run's current step. The
     * result is empty if there is no step that can be overridden.
     */
    @Transactional
    public Optional<OverrideRequirement> findRequirement(Run run) {
        return plans.findReadablePlan(run)
                .filter(plan -> run.state() instanceof Active)
                .map(plan -> Position.of(run, plan))
                .filter(position -> position.findCurrentStep()
                        .filter(step -> !(step instanceof GeneralStep.PointOfNoReturn))
                        .isPresent())
                .map(position -> findRequirement(position, noteStore.open(run.id())));
    }

    /**
     * Returns the possible data losses that an operator must accept to override the current step. If a deletion guard
     * blocks the step, these are the losses that the guard reports. Otherwise it is the loss, if any, that skipping the
     * step risks because no later check repeats its verification.
     */
    private OverrideRequirement findRequirement(Position position, RunNotes notes) {
        Step step = position.findCurrentStep().orElseThrow();
        List<StepObjection> guardedLosses = guards.listUnacceptedLosses(step, position, notes);
        return guardedLosses.isEmpty()
                ? new OverrideRequirement(
                        UnrepeatedChecks.findRisk(step).stream().toList(), false)
                : new OverrideRequirement(guardedLosses, true);
    }

    /**
     * Lists the objections (reasons not to continue) of the current step's latest attempt that an operator may waive.
     * Data losses are omitted, because they cannot be waived.
     */
    private List<StepObjection> listWaivable(RunId id, Position position) {
        Optional<Progress> progress = store.listAttempts(id, currentStepId(position), position.direction()).stream()
                .reduce((earlier, later) -> later)
                .flatMap(Attempt::progress);
        return Stream.concat(
                        progress
                                .flatMap(Progress::request)
                                .flatMap(OperatorRequest::objections)
                                .orElse(List.of())
                                .stream(),
                        progress
                                .flatMap(Progress::gateClosure)
                                .filter(GateClosure::hasProof)
                                .or(() -> position.findCurrentStep()
                                        .flatMap(step -> step.traits().stream(StepTrait.PreparesProof.class)
                                                .findFirst())
                                        .map(proof -> new GateClosure(proof.name(), false)))
                                .map(GateClosure::toObjection)
                                .stream())
                .distinct()
                .filter(objection -> !objection.isLoss())
                .toList();
    }

    private Run lockActive(RunId id) {
        Run run = commands.lockAndRead(id);
        if (!(run.state() instanceof Active)) {
            throw Refusal.conflict("Run " + id + " is " + run.state().word() + " and has no current step");
        }
        return run;
    }

    private static void requireOverridable(Run run, Position position, StepId step) {
        if (position.plan().steps().stream()
                .noneMatch(plannedStep -> plannedStep.id().equals(step))) {
            throw Refusal.notFound("Run " + run.id() + " has no step " + step);
        }
        if (!currentStepId(position).equals(step)) {
            throw Refusal.conflict("Only the current step can be overridden, which is " + currentStepId(position));
        }
        Step current = position.findCurrentStep()
                .orElseThrow(() -> Refusal.conflict("Step " + step + " has no undo to override"));
        if (current instanceof GeneralStep.PointOfNoReturn) {
            throw Refusal.conflict("The point of no return cannot be overridden. To pass it: convoy answer "
                    + run.cluster() + " " + step);
        }
    }

    private static void requireLossesNamed(
            Run run, StepId step, List<StepObjection> losses, Set<String> acceptedLosses) {
        if (namesOf(losses).equals(acceptedLosses)) {
            return;
        }
        if (losses.isEmpty()) {
            throw Refusal.conflict("No guard objects to step " + step
                    + " now, so there is no loss to accept. Leave out 'lose' to mark the step as done by hand");
        }
        throw Refusal.conflict(
                "Step " + step + " can be overridden only by naming exactly what will be lost: "
                        + StepObjections.overrideCommand(run.cluster(), step, losses),
                losses.stream()
                        .map(loss -> Problem.at("/lose", loss.name() + ": " + loss.detail()))
                        .toList());
    }

    private static Map<String, ?> auditDetails(Position position, List<StepObjection> overruled, String reason) {
        return Map.of(
                "step",
                currentStepId(position).value(),
                "direction",
                position.direction().name(),
                "reason",
                reason,
                "overruled",
                overruled.stream()
                        .map(objection -> objection.name() + ": " + objection.detail())
                        .toList());
    }

    private static Set<String> namesOf(List<StepObjection> objections) {
        return objections.stream().map(StepObjection::name).collect(Collectors.toCollection(TreeSet::new));
    }

    private static StepId currentStepId(Position position) {
        return position.plan().steps().get(position.step()).id();
    }
}
