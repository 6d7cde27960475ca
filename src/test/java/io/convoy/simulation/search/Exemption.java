package io.convoy.simulation.search;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The cases in which an invariant is not enforced. The table in {@code docs/development/simulator.md} defines each. */
public enum Exemption {
    DESTROYED_BY_FAULT(Invariant.DURABILITY),
    HINTS_IN_FLIGHT(Invariant.DURABILITY),
    STALE_UNTIL_LAST_PASS(Invariant.DURABILITY),
    JOINT_LOSS_IN_LAST_PASS(Invariant.DURABILITY),
    ACCEPTED_LOSS(Invariant.DURABILITY),
    DESTROYED_DELETION(Invariant.INTEGRITY),
    MINORITY_DELETION(Invariant.INTEGRITY),
    PURGED_DELETION(Invariant.INTEGRITY),
    UNREPAIRED_BEFORE_MOVE(Invariant.INTEGRITY),
    OVERTAKEN_DELETION(Invariant.INTEGRITY),
    OVERTAKEN_BESIDE_STAYING(Invariant.INTEGRITY),
    TRUNCATED_IN_LATE_COPY(Invariant.INTEGRITY),
    FORGOTTEN_DOWNTIME(Invariant.INTEGRITY),
    ACCEPTED_ORDER(Invariant.INTEGRITY),
    RECREATED_TOPIC_ORDER(Invariant.INTEGRITY),
    ABORTED_COPY(Invariant.INTEGRITY),
    OFFSETS_EXPIRED_AFTER_RUN(Invariant.INTEGRITY),
    LOST_BEFORE_COPY(Invariant.PROTECTION),
    DISTURBED_FREEZE(Invariant.PROTECTION),
    LATE_GAP(Invariant.PROTECTION),
    FORGOTTEN_REAPER_CHANGE(Invariant.PROTECTION),
    RESUMED_OPERATOR(Invariant.PROTECTION),
    RESCUE_AFTER_FAULT(Invariant.PROTECTION),
    HIDDEN_PRODUCER(Invariant.PROTECTION),
    UNSEEN_CLIENT(Invariant.PROTECTION),
    UNBOUNDED_DOWNTIME(Invariant.LIVENESS),
    PLACEMENT_AFTER_FAULT(Invariant.LIVENESS),
    REAPPLIED_TOO_LATE(Invariant.LIVENESS),
    IDLE_PRODUCER_ID(Invariant.AUTONOMY),
    SLOW_READER(Invariant.QUIET);

    /** Like the virtual time, this belongs to the move that is running. */
    private static final Set<Exemption> APPLIED = EnumSet.noneOf(Exemption.class);

    final Invariant invariant;

    Exemption(Invariant invariant) {
        this.invariant = invariant;
    }

    /** Counts this exemption if the condition holds, and returns the condition. Call it only where there is something to excuse. */
    public boolean applyIf(boolean condition) {
        if (condition) {
            apply();
        }
        return condition;
    }

    public void apply() {
        APPLIED.add(this);
    }

    /** Returns those that have applied since the previous call. */
    static Set<Exemption> drainApplied() {
        Set<Exemption> applied = EnumSet.copyOf(APPLIED);
        APPLIED.clear();
        return applied;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
