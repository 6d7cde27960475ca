package io.convoy.program.decide;

import io.convoy.program.model.LimitBound;

/**
 * A limit's bound applied to one value of its dimension, such as one region. Clusters with that value are counted
 * together.
 *
 * @param description a human-readable description of the limit
 */
record LimitSlot(LimitBound bound, String value, String description) {

    static LimitSlot of(LimitBound bound, String value) {
        return new LimitSlot(bound, value, bound.describe(value));
    }
}
