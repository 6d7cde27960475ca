package io.convoy.program.rules.model;

import io.convoy.program.rules.estimate.EstimatedStep;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.rules.windows.AgreedCutover;
import io.convoy.program.rules.windows.OpenTimes;
import java.util.List;
import java.util.Optional;

/**
 * One cluster with its fixed position in the program, which is the schedule of the fleet's migration.
 *
 * @param subject the cluster's name, size and other properties used for scheduling
 * @param place the zero-based index among all scheduled clusters; lower indexes are considered for starting first
 * @param placeInWave the zero-based index within its wave
 * @param afterGroups the groups of clusters that it waits for, as indexes in {@code ProgramRoster.prerequisiteGroups()}
 * @param shares how much of each concurrency limit it uses while migrating
 * @param open the times at which all work is allowed
 * @param agreed the times of its agreed cutover, if it has one
 */
public record ProgramMember(
        SchedulingSubject subject,
        Wave wave,
        int place,
        int placeInWave,
        List<Integer> afterGroups,
        List<LimitShare> shares,
        OpenTimes open,
        Optional<AgreedCutover.Times> agreed) {

    public ProgramMember {
        afterGroups = List.copyOf(afterGroups);
        shares = List.copyOf(shares);
    }

    /**
     * Returns whether this is one of the wave's first clusters, which must migrate before the rest of the wave may
     * start.
     */
    public boolean isPilot() {
        return placeInWave < wave.pilotCount();
    }

    /** Adjusts the cluster's steps to the program's pace and to the throttles of its windows. */
    public List<EstimatedStep> applyPace(List<EstimatedStep> steps, DurationModel pace) {
        boolean usesCopyWindows = steps.stream().anyMatch(EstimatedStep::isCopyStep);
        return subject.estimate()
                .applyPace(steps, pace, openFor(usesCopyWindows).averageThrottle()::applyTo);
    }

    public OpenTimes openFor(boolean isCopyStep) {
        return isCopyStep ? open.forCopies() : open;
    }

    public io.convoy.common.base.ClusterName cluster() {
        return subject.name();
    }

    /**
     * The amount that a migrating cluster uses of one concurrency limit.
     *
     * @param slot the limit's index in {@code ProgramRoster.slots()}
     */
    public record LimitShare(int slot, long amount) {}

    @Override
    public String toString() {
        return cluster().value();
    }
}
