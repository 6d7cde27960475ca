package io.convoy.simulation.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A kind of fault, or of action by people, that a scenario can contain.
 *
 * @param action does nothing if the fault is impossible at that moment
 * @param laterSteps the steps that a run reaches only after this fault, so that further faults can be aimed at them
 */
public record Fault(String name, List<Choice> parameters, Consumer<Chosen> action, List<String> laterSteps) {

    /** How long a fault lasts. The run need not make progress meanwhile. */
    public static final Choice DURATION = Choice.of("for", "1m", "20s", "5m", "40m", "4h");

    public static Fault of(String name, Consumer<Chosen> action, Choice... parameters) {
        return new Fault(name, List.of(parameters), action, List.of());
    }

    /** Returns this fault with one of its parameters fixed. */
    public Fault with(Choice parameter, String value) {
        return new Fault(
                name,
                parameters.stream()
                        .filter(other -> !other.name().equals(parameter.name()))
                        .toList(),
                chosen -> {
                    Map<String, String> values = new HashMap<>(chosen.values());
                    values.put(parameter.name(), value);
                    action.accept(new Chosen(values));
                },
                laterSteps);
    }

    public Fault leadingTo(List<String> steps) {
        return new Fault(name, parameters, action, steps);
    }
}
