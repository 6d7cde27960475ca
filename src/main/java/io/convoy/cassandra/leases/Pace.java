package io.convoy.cassandra.leases;

import io.convoy.cassandra.model.Allowance;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The rate at which old nodes may currently stream to new ones.
 *
 * @param plannedMebibytes the rate in MiB/s that the plan specifies, if any
 * @param share the fraction of the full rate that the clients currently tolerate
 */
record Pace(Optional<Long> wanted, double share) {

    private static final int ALL_LANES = 4;
    private static final int HALF_LANES = 2;

    /** Cassandra's default limit in MiB/s. It is the full rate for an unlimited node that must be slowed down. */
    private static final double USUAL = 24;

    static Pace of(Optional<Long> bytesPerSecond, Allowance allowance) {
        double share = allowance.lanes() >= ALL_LANES ? 1 : allowance.lanes() >= HALF_LANES ? 0.5 : 0.25;
        return new Pace(bytesPerSecond.map(bytes -> Math.max(1, bytes >> 20)), share);
    }

    boolean isUsual() {
        return wanted.isEmpty() && share == 1;
    }

    /** Returns the stream limits that a node should have, given its original limits. */
    Map<String, Double> limits(Map<String, Double> originals) {
        Map<String, Double> limits = new HashMap<>(originals);
        SendingLimits.ACROSS.forEach(name -> limits.computeIfPresent(name, (same, original) -> across(original)));
        wanted.ifPresent(full -> SendingLimits.GENERAL.forEach(name -> limits.computeIfPresent(
                name, (same, original) -> original == 0 ? 0 : Math.max(original, full.doubleValue()))));
        return limits;
    }

    private double across(double original) {
        if (isUsual()) {
            return original;
        }
        double full = wanted.map(Long::doubleValue).orElse(original == 0 ? USUAL : original);
        return share == 1 ? full : Math.max(1, Math.floor(full * share));
    }
}
