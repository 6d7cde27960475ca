package io.convoy.migration.execution.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RollbackPolicy;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Active;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Runs one plan on a {@link ModelWorld}, with faults between polls. A simulated operator uses only the permitted
 * remedies: repair, waiver, rollback and override. Abandoning a run is permitted in every state, so it does not count
 * as an end here.
 */
public final class ModelRun {

    private static final int SEEDS = Integer.getInteger("convoy.seeds", 300);
    private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);
    private static final int POLLS_BEFORE_REPAIR = 15;
    private static final int POLLS_BEFORE_DECISION = 40;
    private static final int MAX_POLLS = 20_000;

    private final ModelWorld world;
    private final DeletionGuards guards;
    private final Random random;
    private final RunNotes notes = JsonNotes.empty();
    private final Set<String> acceptedLosses = new TreeSet<>();
    private final List<String> history = new ArrayList<>();
    private final int faultsPerRun;
    private final int rollbackStep;
    private final boolean isCareless;
    private RunState state = new RunState.Running(0);
    private Optional<String> memory = Optional.empty();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Instant stepStarted = now;
    private int polls;
    private int decisions;

    private ModelRun(ModelWorld world, List<DeletionGuard> guards, long seed) {
        this.world = world;
        this.guards = new DeletionGuards(TestChecks.of(guards));
        this.random = createRandom(~seed);
        this.faultsPerRun = (int) (seed % 6);
        this.rollbackStep = random.nextBoolean() ? pickRollbackStep() : -1;
        this.isCareless = faultsPerRun > 0 && random.nextInt(4) == 0;
    }

    /** Asserts for every seed that the run ends and loses no data except what the operator accepted by name. */
    public static void assertSafe(Function<Random, ModelWorld> worldFactory) {
        for (long seed = 0; seed < SEEDS; seed++) {
            ModelWorld world = worldFactory.apply(createRandom(seed));
            ModelRun run = new ModelRun(world, world.guards(), seed);
            assertThat(run.findLostData())
                    .as("data lost with seed %d:%n%s", seed, run)
                    .isEmpty();
            assertThat(run.state.isFinal()).as("seed %d ends:%n%s", seed, run).isTrue();
            if (run.faultsPerRun == 0) {
                assertThat(run.decisions)
                        .as("decisions without a fault, seed %d:%n%s", seed, run)
                        .isZero();
            }
        }
    }

    /** Asserts that each guard is necessary: without it, some seed in one of these worlds loses data. */
    public static void assertEveryGuardIsNeeded(List<Function<Random, ModelWorld>> worldFactories) {
        Set<String> guardNames = new TreeSet<>();
        worldFactories.forEach(worldFactory -> worldFactory
                .apply(createRandom(0))
                .guards()
                .forEach(guard -> guardNames.add(guard.getClass().getName())));
        assertThat(guardNames)
                .as("guards whose removal loses nothing")
                .isNotEmpty()
                .allMatch(
                        name -> worldFactories.stream().anyMatch(worldFactory -> losesDataWithout(name, worldFactory)));
    }

    private static boolean losesDataWithout(String removedGuard, Function<Random, ModelWorld> worldFactory) {
        return LongStream.range(0, SEEDS * 5L).anyMatch(seed -> {
            ModelWorld world = worldFactory.apply(createRandom(seed));
            List<DeletionGuard> remainingGuards = world.guards().stream()
                    .filter(guard -> !guard.getClass().getName().equals(removedGuard))
                    .toList();
            return remainingGuards.size() < world.guards().size()
                    && !new ModelRun(world, remainingGuards, seed)
                            .findLostData()
                            .isEmpty();
        });
    }

    /** Scrambles the seed, because the first values of {@link Random} hardly differ between neighbouring seeds. */
    private static Random createRandom(long seed) {
        return new Random(new java.util.SplittableRandom(seed).nextLong());
    }

    /**
     * Picks the step at which the run is rolled back. Late rollbacks can lose the most, so half of them start in the
     * last three reversible steps.
     */
    private int pickRollbackStep() {
        ChangePlan plan = world.plan();
        int lastReversibleStep = plan.pointOfNoReturn()
                .map(id -> plan.steps().indexOf(plan.step(id)))
                .orElse(plan.steps().size() - 1);
        return Math.max(0, lastReversibleStep - random.nextInt(random.nextBoolean() ? 3 : lastReversibleStep + 1));
    }

    private List<String> findLostData() {
        for (int poll = 0; poll < MAX_POLLS && state instanceof Active active; poll++) {
            pollStep(active);
            List<String> lostData = world.findLostData(acceptedLosses);
            if (!lostData.isEmpty()) {
                return lostData;
            }
        }
        return List.of();
    }

    private void pollStep(Active active) {
        PlannedStep plannedStep = world.plan().steps().get(active.step());
        Optional<Step> currentStep = active.direction() == Direction.FORWARD
                ? Optional.of(plannedStep.apply())
                : plannedStep.undo().step();
        if (currentStep.isEmpty()) {
            moveTo(active.stepCompleted(world.plan().steps().size()));
            return;
        }
        Step step = currentStep.get();
        Position position = new Position(world.plan(), active.step(), active.direction());
        world.observePosition(position);
        if (polls < 3 && random.nextInt(world.plan().steps().size()) < faultsPerRun) {
            history.add("fault: " + world.injectFault(random, position));
        }
        if (active.direction() == Direction.FORWARD && active.step() == rollbackStep) {
            history.add("rollback at " + plannedStep.id());
            moveTo(active.rollBack());
        } else if (polls == 0
                && isCareless
                && world.canBeSkipped(step)
                && random.nextBoolean()
                && guards.listUnacceptedLosses(step, position, notes).isEmpty()) {
            completeStep(active, "skipped " + plannedStep.id());
        } else {
            handleOutcome(active, step, position, callHandler(plannedStep, step, position));
        }
    }

    private Outcome callHandler(PlannedStep plannedStep, Step step, Position position) {
        now = now.plus(POLL_INTERVAL);
        StepContext context = new StepContext(
                StepDriver.RUN,
                plannedStep.id(),
                position.direction(),
                world.cluster(),
                1,
                now,
                stepStarted,
                Optional.empty(),
                notes);
        JsonStepMemory jsonMemory = new JsonStepMemory(memory);
        try {
            return guards.runIfSafe(
                    step, position, context, provenContext -> world.pollStep(step, provenContext, jsonMemory));
        } catch (RuntimeException e) {
            return new Outcome.PollFailed(e.toString());
        } finally {
            memory = jsonMemory.currentJson();
        }
    }

    private void handleOutcome(Active active, Step step, Position position, Outcome outcome) {
        String name = active.direction() + " "
                + world.plan().steps().get(active.step()).id();
        if (outcome instanceof Outcome.Done) {
            completeStep(active, name);
        } else if (++polls % POLLS_BEFORE_DECISION == 0) {
            history.add("stuck at " + name + ": " + outcome);
            decisions++;
            decideAsOperator(active, step, position, outcome);
        } else if (polls % POLLS_BEFORE_DECISION == POLLS_BEFORE_REPAIR) {
            history.add("repair at " + name + ": " + outcome);
            world.repairFaults(random);
        }
    }

    private void decideAsOperator(Active active, Step step, Position position, Outcome outcome) {
        List<StepObjection> waivableObjections = StepObjections.listIn(outcome).stream()
                .filter(objection -> !objection.isLoss())
                .toList();
        List<StepObjection> losses = guards.listUnacceptedLosses(step, position, notes);
        if (!waivableObjections.isEmpty()) {
            waivableObjections.forEach(this::waiveObjection);
        } else if (active.direction() == Direction.FORWARD
                && RollbackPolicy.canRollBack(world.plan(), active)
                && random.nextBoolean()) {
            history.add("rollback");
            moveTo(active.rollBack());
        } else if (!losses.isEmpty()) {
            losses.forEach(this::waiveObjection);
            losses.forEach(loss -> acceptedLosses.add(loss.name()));
        } else {
            completeStep(active, "overridden");
        }
    }

    private void waiveObjection(StepObjection objection) {
        history.add("overruled " + objection);
        Waiver.save(notes, new Waiver(objection, "model", "operator", now));
    }

    private void completeStep(Active active, String event) {
        history.add(event);
        moveTo(active.stepCompleted(world.plan().steps().size()));
    }

    private void moveTo(RunState nextState) {
        state = nextState;
        memory = Optional.empty();
        polls = 0;
        stepStarted = now;
    }

    @Override
    public String toString() {
        return String.join("\n", history.subList(Math.max(0, history.size() - 120), history.size()));
    }
}
