package io.convoy.kafka.model;

import java.util.List;
import java.util.stream.IntStream;

/** Splits large requests, so that each one is answered within its timeout. */
public final class Batches {

    private Batches() {}

    public static <T> List<List<T>> split(List<T> items, int size) {
        return IntStream.iterate(0, from -> from < items.size(), from -> from + size)
                .mapToObj(from -> items.subList(from, Math.min(items.size(), from + size)))
                .toList();
    }
}
