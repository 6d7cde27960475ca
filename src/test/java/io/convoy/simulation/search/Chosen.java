package io.convoy.simulation.search;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import io.convoy.common.base.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values of some {@link Choice}s, written as {@code nodes=6 window=nights}. An omitted choice has its simplest value. */
public record Chosen(Map<String, String> values) {

    public Chosen {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    static Chosen draw(List<Choice> choices, Function<String, Random> randomByName) {
        Map<String, String> values = new TreeMap<>();
        for (Choice choice : choices) {
            values.put(
                    choice.name(),
                    choice.values()
                            .get(randomByName
                                    .apply(choice.name())
                                    .nextInt(choice.values().size())));
            values.remove(choice.name(), choice.values().get(0));
        }
        return new Chosen(values);
    }

    public static Chosen parse(String text) {
        return new Chosen(
                Splitter.on(' ').omitEmptyStrings().withKeyValueSeparator('=').split(text));
    }

    /** Fails if a value belongs to none of the choices, as after a typing error in a scenario. */
    void requireAmong(List<Choice> choices) {
        List<String> names = choices.stream().map(Choice::name).toList();
        if (!names.containsAll(values.keySet())) {
            throw new IllegalArgumentException("Only " + names + " can be chosen, but found" + this);
        }
    }

    /** Lists the variants in which one choice has its simplest value. */
    Stream<Chosen> listSimpler() {
        return values.keySet().stream().map(name -> new Chosen(Maps.filterKeys(values, other -> !other.equals(name))));
    }

    public String text(Choice choice) {
        return values.getOrDefault(choice.name(), choice.values().get(0));
    }

    public boolean is(Choice choice, String value) {
        return text(choice).equals(value);
    }

    public int number(Choice choice) {
        return Integer.parseInt(text(choice));
    }

    public Duration duration(Choice choice) {
        return DurationText.parse(text(choice));
    }

    @Override
    public String toString() {
        return values.entrySet().stream().map(value -> " " + value).collect(Collectors.joining());
    }
}
