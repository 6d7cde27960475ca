package io.convoy.program.decide;

import io.convoy.program.model.Bound;

/**
 * A limit's bound applied to one value of its dimension, such as one region. Clusters with that value are counted
 * together.
 *
 * @param description a human-readable description of the limit
 */
record Slot(Bound bound, String value, String words) {

    static Slot of(Bound bound, String value) {
        return new Slot(bound, value, bound.words(value));
    }
}
