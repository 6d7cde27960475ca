package io.convoy.execution.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.execution.notes.RunNotes;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.notes.Waiver;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.RollbackPolicy;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.RunState.Active;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepDriver;
import io.convoy.execution.store.JsonStepMemory;
import io.convoy.execution.store.JsonNotes;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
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
    private static final Duration BETWEEN_POLLS = Duration.ofMinutes(1);
    private static final int POLLS_BEFORE_REPAIR = 15;
    private static final int POLLS_BEFORE_DECISION = 40;
    private static final int MOST_POLLS = 20_000;

    private final ModelWorld world;
    private final DeletionGuards guards;
    private final Random random;
    private final RunNotes notes = JsonNotes.empty();
    private final Set<String> acceptedLosses = new TreeSet<>();
    private final List<String> history = new ArrayList<>();
    private final int faults;
    private final int turnsBackAt;
    private final boolean isCareless;
    private RunState state = new RunState.Running(0);
    private Optional<String> memory = Optional.empty();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Instant stepStarted = now;
    private int polls;
    private int decisions;

    private ModelRun(ModelWorld world, List<DeletionGuard> guards, long seed) {
        this.world = world;
        this.guards = new DeletionGuards(guards);
        this.random = seeded(~seed);
        this.faults = (int) (seed % 6);
        this.turnsBackAt = random.nextBoolean() ? pickTurningStep() : -1;
        this.isCareless = faults > 0 && random.nextInt(4) == 0;
    }

    /** Asserts for every seed that the run ends and loses no data except what the operator accepted by name. */
    public static void assertSafe(Function<Random, ModelWorld> worlds) {
        for (long seed = 0; seed < SEEDS; seed++) {
            ModelWorld world = worlds.apply(seeded(seed));
            ModelRun run = new ModelRun(world, world.guards(), seed);
            assertThat(run.findLostData())
                    .as("data lost with seed %d:%n%s", seed, run)
                    .isEmpty();
            assertThat(run.state.isFinal()).as("seed %d ends:%n%s", seed, run).isTrue();
            if (run.faults == 0) {
                assertThat(run.decisions)
                        .as("decisions without a fault, seed %d:%n%s", seed, run)
                        .isZero();
            }
        }
    }

    /** Asserts that each guard is necessary: without it, some seed in one of these worlds loses data. */
    public static void assertEveryGuardIsNeeded(List<Function<Random, ModelWorld>> kinds) {
        Set<String> names = new TreeSet<>();
        kinds.forEach(worlds -> worlds.apply(seeded(0))
                .guards()
                .forEach(guard -> names.add(guard.getClass().getName())));
        assertThat(names).as("guards whose removal loses nothing").isNotEmpty().allMatch(name -> kinds.stream()
                .anyMatch(worlds -> losesDataWithout(name, worlds)));
    }

    private static boolean losesDataWithout(String removed, Function<Random, ModelWorld> worlds) {
        return LongStream.range(0, SEEDS * 5L).anyMatch(seed -> {
            ModelWorld world = worlds.apply(seeded(seed));
            List<DeletionGuard> rest = world.guards().stream()
                    .filter(guard -> !guard.getClass().getName().equals(removed))
                    .toList();
            return rest.size() < world.guards().size()
                    && !new ModelRun(world, rest, seed).findLostData().isEmpty();
        });
    }

    /** Scrambles the seed, because the first values of {@link Random} hardly differ between neighbouring seeds. */
    private static Random seeded(long seed) {
        return new Random(new java.util.SplittableRandom(seed).nextLong());
    }

    /**
     * Picks the step at which the run is rolled back. Late rollbacks can lose the most, so half of them start in the
     * last three reversible steps.
     */
    private int pickTurningStep() {
        ChangePlan plan = world.plan();
        int last = plan.pointOfNoReturn()
                .map(id -> plan.steps().indexOf(plan.step(id)))
                .orElse(plan.steps().size() - 1);
        return Math.max(0, last - random.nextInt(random.nextBoolean() ? 3 : last + 1));
    }

    private List<String> findLostData() {
        for (int poll = 0; poll < MOST_POLLS && state instanceof Active at; poll++) {
            poll(at);
            List<String> lost = world.findLostData(acceptedLosses);
            if (!lost.isEmpty()) {
                return lost;
            }
        }
        return List.of();
    }

    private void poll(Active at) {
        PlannedStep planned = world.plan().steps().get(at.step());
        Optional<Step> current = at.direction() == Direction.FORWARD
                ? Optional.of(planned.apply())
                : planned.undo().step();
        if (current.isEmpty()) {
            moveTo(at.stepCompleted(world.plan().steps().size()));
            return;
        }
        Step step = current.get();
        Position position = new Position(world.plan(), at.step(), at.direction());
        world.observe(position);
        if (polls < 3 && random.nextInt(world.plan().steps().size()) < faults) {
            history.add("fault: " + world.injectFault(random, position));
        }
        if (at.direction() == Direction.FORWARD && at.step() == turnsBackAt) {
            history.add("rollback at " + planned.id());
            moveTo(at.rollBack());
        } else if (polls == 0
                && isCareless
                && world.canBeSkipped(step)
                && random.nextBoolean()
                && guards.listUnacceptedLosses(step, position, notes).isEmpty()) {
            complete(at, "skipped " + planned.id());
        } else {
            settle(at, step, position, call(planned, step, position));
        }
    }

    private Outcome call(PlannedStep planned, Step step, Position position) {
        now = now.plus(BETWEEN_POLLS);
        StepContext context = new StepContext(
                StepDriver.RUN,
                planned.id(),
                position.direction(),
                world.cluster(),
                1,
                now,
                stepStarted,
                Optional.empty(),
                notes);
        JsonStepMemory known = new JsonStepMemory(memory);
        try {
            return guards.check(step, position, context).orElseGet(() -> world.advance(step, context, known));
        } catch (RuntimeException e) {
            return new Outcome.PollFailed(e.toString());
        } finally {
            memory = known.currentJson();
        }
    }

    private void settle(Active at, Step step, Position position, Outcome outcome) {
        String name = at.direction() + " " + world.plan().steps().get(at.step()).id();
        if (outcome instanceof Outcome.Done) {
            complete(at, name);
        } else if (++polls % POLLS_BEFORE_DECISION == 0) {
            history.add("stuck at " + name + ": " + outcome);
            decisions++;
            decide(at, step, position, outcome);
        } else if (polls % POLLS_BEFORE_DECISION == POLLS_BEFORE_REPAIR) {
            history.add("repair at " + name + ": " + outcome);
            world.repair(random);
        }
    }

    private void decide(Active at, Step step, Position position, Outcome outcome) {
        List<StepObjection> waivable = StepObjections.listIn(outcome).stream()
                .filter(objection -> !objection.isLoss())
                .toList();
        List<StepObjection> losses = guards.listUnacceptedLosses(step, position, notes);
        if (!waivable.isEmpty()) {
            waivable.forEach(this::overrule);
        } else if (at.direction() == Direction.FORWARD
                && RollbackPolicy.canRollBack(world.plan(), at)
                && random.nextBoolean()) {
            history.add("rollback");
            moveTo(at.rollBack());
        } else if (!losses.isEmpty()) {
            losses.forEach(this::overrule);
            losses.forEach(loss -> acceptedLosses.add(loss.name()));
        } else {
            complete(at, "overridden");
        }
    }

    private void overrule(StepObjection objection) {
        history.add("overruled " + objection);
        Waiver.save(notes, new Waiver(objection, "model", "operator", now));
    }

    private void complete(Active at, String event) {
        history.add(event);
        moveTo(at.stepCompleted(world.plan().steps().size()));
    }

    private void moveTo(RunState next) {
        state = next;
        memory = Optional.empty();
        polls = 0;
        stepStarted = now;
    }

    @Override
    public String toString() {
        return String.join("\n", history.subList(Math.max(0, history.size() - 120), history.size()));
    }
}
