package io.convoy.simulation.search;

import java.util.List;
import java.util.stream.Stream;

/** Something that the seed chooses. The first value is the simplest, and a repeated value is more likely. */
public record Choice(String name, List<String> values) {

    public static Choice of(String name, Object... values) {
        return new Choice(name, Stream.of(values).map(String::valueOf).toList());
    }
}
