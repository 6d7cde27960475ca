package io.convoy.program.model;

import io.convoy.base.ByteSize;
import io.convoy.program.selection.Dimension;
import java.util.Optional;

/**
 * One numeric bound of a limit, such as at most three clusters per region.
 *
 * @param onlyValue the single value of the dimension that is bounded, or empty to bound each value separately
 */
public record LimitBound(Dimension dimension, Optional<String> onlyValue, LimitMeasure measure, long max) {

    /** Returns whether clusters with the given value of the dimension count towards this bound. */
    public boolean appliesTo(String value) {
        return onlyValue.isEmpty() || onlyValue.get().equals(value);
    }

    /** Describes the bound for one value, for example {@code limit of 3 clusters at once in region aws/us-east-1}. */
    public String describe(String value) {
        String amount = measure == LimitMeasure.BYTES_PER_SECOND ? new ByteSize(max) + "/s" : measure.formatAmount(max);
        return dimension.equals(Dimension.FLEET)
                ? "limit of " + amount + " at once"
                : "limit of " + amount + " at once in " + dimension + " " + value;
    }
}
