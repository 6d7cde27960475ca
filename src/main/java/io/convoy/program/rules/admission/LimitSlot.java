package io.convoy.program.rules.admission;

import io.convoy.program.rules.model.LimitBound;

/**
 * One concurrency limit applied to one group of clusters that are counted together. For example, "3 clusters per
 * region" has one slot for each region.
 *
 * @param value the value that the group's clusters share, such as the region's name
 * @param description a human-readable description of the limit
 */
public record LimitSlot(LimitBound bound, String value, String description) {

    public static LimitSlot of(LimitBound bound, String value) {
        return new LimitSlot(bound, value, bound.describe(value));
    }
}
