package io.convoy.plan.model;

import io.convoy.base.StepId;

/** The steps of a simulated migration that change the state of its nodes. A step's id names its activity. */
public enum PretendActivity {
    PROVISION("provision"),
    COPY("rebuild"),
    RETIREMENT("retirement");

    /** The fastest node copies this much faster than the slowest. */
    private static final double COPY_SPREAD = 0.4;

    private final String slug;

    PretendActivity(String slug) {
        this.slug = slug;
    }

    /** Returns the step's id without its number. */
    public String slug() {
        return slug;
    }

    public boolean matches(StepId step) {
        return step.value().endsWith("-" + slug);
    }

    /** Returns the share that one node has copied when the given share of the step's time has passed. */
    public static double copiedShare(String node, double stepFraction) {
        double lead = Math.floorMod(node.hashCode() * 37, 101) / 100.0;
        return Math.min(1, stepFraction * (1 + COPY_SPREAD * lead));
    }
}
