package io.convoy.program.model;

import io.convoy.program.selection.SchedulingSubject;
import io.convoy.program.times.OpenTimes;
import java.util.List;

/**
 * A cluster's position in the program, which does not change as the program runs.
 *
 * @param place the zero-based index in the roster; lower indexes are considered first
 * @param placeInWave the zero-based index within its wave
 * @param after the roster indexes of the clusters that it waits for
 * @param shares the amounts of the roster's limit slots that it uses while migrating
 * @param open the times at which it may be worked on
 */
public record ProgramMember(
        SchedulingSubject subject,
        Wave wave,
        int place,
        int placeInWave,
        List<Integer> after,
        List<LimitShare> shares,
        OpenTimes open) {

    public ProgramMember {
        after = List.copyOf(after);
        shares = List.copyOf(shares);
    }

    public boolean isPilot() {
        return placeInWave < wave.pilotCount();
    }

    public io.convoy.base.ClusterName cluster() {
        return subject.name();
    }

    /** The amount that a cluster uses of one limit slot, which is given by its index in the roster. */
    public record LimitShare(int slot, long amount) {}

    @Override
    public String toString() {
        return cluster().value();
    }
}
