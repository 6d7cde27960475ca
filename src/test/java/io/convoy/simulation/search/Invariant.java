package io.convoy.simulation.search;

import java.util.Locale;

/** What must hold in every move, whatever its strategy. */
public enum Invariant {
    /** An acknowledged write is readable where its clients are, unless the faults alone have destroyed it. */
    DURABILITY,
    /** Nothing is skipped or reordered, and deleted data stays deleted unless the plan names that risk. */
    INTEGRITY,
    /** No new replica is worse than its source, no permit overlaps a stream, and every lease is restored. */
    PROTECTION,
    /** A hold or a closed window stops the run. A copy window lets copies proceed, and nothing that moves clients or leaders or deletes the old side. */
    WINDOWS,
    /** When the faults end, the run ends, or names a remedy that works. */
    LIVENESS,
    /** After only ordinary events, a move needs no retry, waiver or override. */
    AUTONOMY,
    /** A node that is named as down was down, and harm that is stated as a fact has happened. */
    TRUTH,
    /** A run that has stood still for an hour is in {@code today}, with the node and a remedy. */
    SILENCE,
    /** Triage never denies harm that the servers have shown for two minutes. */
    TRIAGE,
    /** A move without faults records no incident, and shows only its gates in {@code today}. */
    QUIET;

    /** Describes a breach. The symptom is a stable name, by which the shrinker recognises the same failure. */
    public Violation violated(String symptom, String detail) {
        return new Violation(name().toLowerCase(Locale.ROOT) + "/" + symptom, detail);
    }
}
