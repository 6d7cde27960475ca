package io.convoy.program.assessment;

import io.convoy.common.base.Plurals;

/**
 * What the latest assessment says of the scheduled clusters that have not started.
 *
 * @param approved how many of them have an approved plan that can run
 */
public record Readiness(int clusters, int ready, int blocked, int notAssessed, int approved) {
    public String describe() {
        return clusters == 0
                ? "No cluster waits for its start."
                : ready + " of " + Plurals.format(clusters, "cluster") + " ready to start, by the last assessment: "
                        + describeRest() + ".";
    }

    public String describeRest() {
        return blocked + " blocked, " + notAssessed + " not assessed, " + approved + " approved";
    }
}
