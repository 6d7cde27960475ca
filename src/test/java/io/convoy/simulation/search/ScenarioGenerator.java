package io.convoy.simulation.search;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.PlannedStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Turns a seed into a scenario. Each uses only a few kinds of fault, often of one family, so that one kind can recur and others do not hide
 * its effect. Faults favour the boundaries of steps, the time just after another fault, and the steps that one has added.
 */
final class ScenarioGenerator {

    private static final int MAX_EVENTS = 7;
    private static final int MAX_KINDS = 5;

    private final Random random;
    private final World world;
    private final Duration answerDelay;
    private final List<Position> weightedSteps;
    private final List<String> laterSteps = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    private ScenarioGenerator(Random random, World world, Duration answerDelay) {
        this.random = random;
        this.world = world;
        this.answerDelay = answerDelay;
        this.weightedSteps = StepNames.listPositions(world.plan(), Direction.FORWARD)
                .flatMap(position ->
                        Collections.nCopies(
                                world.weigh(position.findCurrentStep().orElseThrow()), position)
                                .stream())
                .toList();
    }

    static Scenario generate(Strategy strategy, long seed) {
        // The first numbers of a Random are alike for consecutive seeds.
        Random random = new Random(new SplittableRandom(seed).split().nextLong());
        Chosen options = Chosen.draw(Scenario.listOptions(strategy), random);
        ScenarioGenerator generator = new ScenarioGenerator(
                random, strategy.createWorld(seed, options), options.duration(Scenario.ANSWER_DELAY));
        return new Scenario(strategy, seed, options, generator.drawEvents());
    }

    private List<Event> drawEvents() {
        List<List<Fault>> families = new Simulation(world, new Chosen(Map.of()), new Coverage()).listFaults();
        List<Fault> pool = random.nextBoolean()
                ? pick(families)
                : families.stream().flatMap(List::stream).toList();
        List<Fault> kinds = Stream.generate(() -> pick(pool))
                .limit(random.nextInt(2, MAX_KINDS + 1))
                .toList();
        for (int left = random.nextInt(MAX_EVENTS + 1); left > 0; left--) {
            Fault fault = pick(kinds);
            events.add(place(fault.name(), Chosen.draw(fault.parameters(), random)));
            laterSteps.addAll(fault.laterSteps());
        }
        List<String> order =
                weightedSteps.stream().distinct().map(StepNames::nameOf).toList();
        events.sort(Comparator.comparing(
                        (Event event) -> order.contains(event.step()) ? order.indexOf(event.step()) : order.size())
                .thenComparing(Event::delay));
        return events;
    }

    private Event place(String fault, Chosen arguments) {
        if (!laterSteps.isEmpty() && random.nextBoolean()) {
            return new Event(pick(laterSteps), drawDelay(Duration.ofMinutes(5)), fault, arguments);
        }
        if (!events.isEmpty() && random.nextInt(3) == 0) {
            Event other = pick(events);
            return new Event(
                    other.step(),
                    other.delay().plus(drawDelay(other.arguments().duration(Fault.DURATION))),
                    fault,
                    arguments);
        }
        Position position = pick(weightedSteps);
        PlannedStep step = position.plan().steps().get(position.step());
        return new Event(
                StepNames.nameOf(position),
                drawDelay(step.apply().waitsForOperator() ? answerDelay : step.expected()),
                fault,
                arguments);
    }

    private Duration drawDelay(Duration span) {
        return Duration.ofSeconds(
                switch (random.nextInt(4)) {
                    case 0 -> 0;
                    case 1 -> 1 + random.nextInt(15);
                    default -> random.nextLong(1 + span.toSeconds());
                });
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
