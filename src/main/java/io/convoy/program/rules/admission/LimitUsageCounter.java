package io.convoy.program.rules.admission;

import io.convoy.program.rules.model.LimitMeasure;
import io.convoy.program.rules.model.ProgramMember;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Counts how much of each concurrency limit ({@link LimitSlot}) is in use. A cluster counts while it migrates and
 * during the observation period afterwards (its soak).
 *
 * <p>A slot is one limit for one group of clusters, such as one region. A cluster's shares are the amounts that it uses
 * of each slot. {@code PAST_RETURN} limits count only the clusters that have passed their point of no return.
 */
final class LimitUsageCounter {

    private final ProgramRoster roster;
    private final ProgramSituation situation;
    /**
     * How much of each concurrency limit is in use, indexed like {@code roster.slots()}. A slot is one limit applied to
     * one group of clusters.
     */
    private final long[] used;
    /**
     * For each slot (one limit for one group of clusters), the earliest time at which a migrated cluster's observation
     * period ends and frees capacity. It is null if none of the slot's clusters is under observation.
     */
    private final @Nullable Instant[] earliestSoakEnd;

    private LimitUsageCounter(ProgramRoster roster, ProgramSituation situation) {
        this.roster = roster;
        this.situation = situation;
        this.used = new long[roster.slots().size()];
        this.earliestSoakEnd = new @Nullable Instant[used.length];
    }

    static LimitUsageCounter of(ProgramRoster roster, ProgramSituation situation) {
        LimitUsageCounter usage = new LimitUsageCounter(roster, situation);
        ProlongedSoaks prolonged = new ProlongedSoaks(roster, situation);
        for (ProgramMember member : roster.members()) {
            if (prolonged.includes(member)) {
                usage.addShares(member, false);
            } else {
                usage.countIfActive(member);
            }
        }
        return usage;
    }

    private void countIfActive(ProgramMember member) {
        Optional<Instant> soakEnd = findSoakEnd(member);
        if (soakEnd.isPresent() || situation.progressOf(member).phase() == Phase.MOVING) {
            addShares(member, situation.progressOf(member).pastPointOfNoReturn());
        }
        soakEnd.ifPresent(end -> member.shares().forEach(share -> recordSoakEnd(share.slot(), end)));
    }

    private void recordSoakEnd(int slot, Instant soakEnd) {
        Instant earliest = earliestSoakEnd[slot];
        earliestSoakEnd[slot] = earliest == null || soakEnd.isBefore(earliest) ? soakEnd : earliest;
    }

    /** Returns the limit that the cluster would exceed by starting now, or empty if it fits. */
    Optional<WithholdReason> checkStartLimits(ProgramMember member) {
        return findExcessShare(member)
                .map(share -> toWithholdReason(share, roster.slots().get(share.slot())));
    }

    /** Returns the first of the cluster's demands on a limit that exceeds the limit's free capacity, if any. */
    Optional<ProgramMember.LimitShare> findExcessShare(ProgramMember member) {
        for (ProgramMember.LimitShare share : member.shares()) {
            if (share.amount() > 0 && share.amount() > freeCapacity(share.slot())) {
                return Optional.of(share);
            }
        }
        return Optional.empty();
    }

    /** Returns how much of a limit is unused. This is negative if the limit was lowered below its usage. */
    long freeCapacity(int slot) {
        return roster.slots().get(slot).bound().max() - used[slot];
    }

    /** Returns the limit that prevents a migrating cluster from passing its point of no return, if any. */
    Optional<WithholdReason> checkPointOfNoReturnLimits(ProgramMember member) {
        for (ProgramMember.LimitShare share : member.shares()) {
            LimitSlot slot = roster.slots().get(share.slot());
            if (slot.bound().measure() == LimitMeasure.PAST_RETURN
                    && used[share.slot()] >= slot.bound().max()) {
                return Optional.of(toWithholdReason(new ProgramMember.LimitShare(share.slot(), 1), slot));
            }
        }
        return Optional.empty();
    }

    List<LimitUse> listLimitUses() {
        return IntStream.range(0, used.length)
                .mapToObj(index -> {
                    LimitSlot slot = roster.slots().get(index);
                    return new LimitUse(
                            slot.description(),
                            used[index],
                            slot.bound().max(),
                            slot.bound().id(),
                            slot.value());
                })
                .toList();
    }

    void addShares(ProgramMember member, boolean pastPointOfNoReturn) {
        countShares(member, pastPointOfNoReturn, 1);
    }

    void removeShares(ProgramMember member, boolean pastPointOfNoReturn) {
        countShares(member, pastPointOfNoReturn, -1);
    }

    private void countShares(ProgramMember member, boolean pastPointOfNoReturn, int sign) {
        for (ProgramMember.LimitShare share : member.shares()) {
            boolean countsPointOfNoReturn =
                    roster.slots().get(share.slot()).bound().measure() == LimitMeasure.PAST_RETURN;
            used[share.slot()] += sign * (countsPointOfNoReturn ? (pastPointOfNoReturn ? 1 : 0) : share.amount());
        }
    }

    private Optional<Instant> findSoakEnd(ProgramMember member) {
        ClusterProgress progress = situation.progressOf(member);
        if (progress.phase() != Phase.SUCCEEDED) {
            return Optional.empty();
        }
        return progress.findSoakEnd(member.wave().clusterSoakDuration(), situation.now());
    }

    private WithholdReason toWithholdReason(ProgramMember.LimitShare share, LimitSlot slot) {
        if (share.amount() > slot.bound().max()) {
            return new WithholdReason.OverLimit(slot.description(), share.amount());
        }
        return new WithholdReason.AtLimit(
                slot, used[share.slot()], share.amount(), Optional.ofNullable(earliestSoakEnd[share.slot()]));
    }
}
