package io.convoy.simulation.search;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Simplifies a scenario for as long as it still fails. */
record Shrinker(Predicate<Scenario> fails) {

    static Shrinker keeping(String symptom) {
        return new Shrinker(scenario -> Simulation.run(scenario).hasSymptom(symptom));
    }

    /** Returns a scenario from which no event, option, argument or delay can be left out. */
    Scenario shrink(Scenario failing) {
        Scenario current = failing;
        // The search continues where it has last succeeded, because the earlier variants will probably pass again.
        List<Scenario> variants = listSimpler(current);
        for (int index = 0, passed = 0; passed < variants.size(); ) {
            Scenario variant = variants.get(index % variants.size());
            if (fails.test(variant)) {
                current = variant;
                variants = listSimpler(current);
                passed = 0;
            } else {
                index++;
                passed++;
            }
        }
        return current;
    }

    private static List<Scenario> listSimpler(Scenario scenario) {
        List<Scenario> variants = new ArrayList<>();
        List<Event> events = scenario.events();
        IntStream.range(0, events.size()).forEach(index -> variants.add(replace(scenario, index, List.of())));
        scenario.options()
                .listSimpler()
                .forEach(options -> variants.add(new Scenario(scenario.strategy(), scenario.seed(), options, events)));
        IntStream.range(0, events.size()).forEach(index -> events.get(index)
                .listSimpler()
                .forEach(simpler -> variants.add(replace(scenario, index, List.of(simpler)))));
        return variants;
    }

    private static Scenario replace(Scenario scenario, int index, List<Event> replacement) {
        List<Event> events = new ArrayList<>(scenario.events());
        events.remove(index);
        events.addAll(index, replacement);
        return scenario.withEvents(events);
    }
}
