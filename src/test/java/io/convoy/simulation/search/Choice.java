package io.convoy.simulation.search;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Something that the seed chooses. The first value is the simplest, and a repeated value is more likely. */
public record Choice(String name, List<String> values) {

    public static Choice of(String name, Object... values) {
        return new Choice(name, Stream.of(values).map(String::valueOf).toList());
    }

    /** Returns a choice that has the rare value for one in so many seeds. */
    public static Choice ofRare(String name, String usual, String rare, int oneIn) {
        return new Choice(
                name,
                Stream.concat(Collections.nCopies(oneIn - 1, usual).stream(), Stream.of(rare))
                        .toList());
    }
}
