package io.convoy.simulation.run;

import io.convoy.program.decide.ClusterProgress;
import io.convoy.program.decide.Hold;
import io.convoy.program.decide.HoldScope;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Situation;
import io.convoy.program.decide.WaveStanding;
import io.convoy.program.model.Member;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The mutable state of a simulated program. {@link #situationAt} returns a live view, which must be used before the
 * next change.
 */
final class Stage {

    private final ClusterProgress[] standings;
    private final List<ClusterProgress> view;
    private final Map<String, WaveStanding> waves;
    private final List<Hold> holds;
    private boolean changed = true;
    private boolean failed;
    private final List<Member> ended = new ArrayList<>();

    Stage(Situation begin) {
        standings = begin.standings().toArray(ClusterProgress[]::new);
        view = Collections.unmodifiableList(Arrays.asList(standings));
        waves = new HashMap<>(begin.waves());
        holds = new ArrayList<>(begin.holds());
    }

    Situation at(Instant now) {
        return new Situation(view, waves, holds, now);
    }

    ClusterProgress of(Member member) {
        return standings[member.place()];
    }

    void put(Member member, ClusterProgress standing) {
        standings[member.place()] = standing;
        changed = true;
        failed |= standing.needsAttention() || standing.phase() == Phase.ROLLED_BACK;
        if (standing.phase() == Phase.SUCCEEDED || standing.phase() == Phase.ROLLED_BACK) {
            ended.add(member);
        }
    }

    /** Marks a cluster as migrating. This does not count as a change, because it cannot release another cluster. */
    void start(Member member, Instant now) {
        standings[member.place()] = ClusterProgress.of(Phase.MOVING, now);
    }

    /**
     * Marks a cluster as past its point of no return. This does not count as a change, because it cannot release
     * another cluster.
     */
    void passReturn(Member member) {
        ClusterProgress standing = of(member);
        standings[member.place()] =
                new ClusterProgress(Phase.MOVING, standing.since(), true, standing.needsAttention(), Optional.empty());
    }

    /** Returns the clusters whose runs have ended since the last call. */
    List<Member> takeEnded() {
        if (ended.isEmpty()) {
            return List.of();
        }
        List<Member> taken = List.copyOf(ended);
        ended.clear();
        return taken;
    }

    void put(String wave, WaveStanding standing) {
        waves.put(wave, standing);
        changed = true;
    }

    void add(Hold hold) {
        remove(hold.scope());
        holds.add(hold);
    }

    void remove(HoldScope scope) {
        holds.removeIf(hold -> hold.scope().equals(scope));
        changed = true;
    }

    List<Hold> holds() {
        return holds;
    }

    /** Forces admission to be evaluated again. */
    void touch() {
        changed = true;
    }

    /** Returns whether anything has changed since the last call. */
    boolean takeChanged() {
        boolean was = changed;
        changed = false;
        return was;
    }

    boolean isChanged() {
        return changed;
    }

    /** Returns whether a run has failed or was rolled back since the last call. */
    boolean takeFailed() {
        boolean was = failed;
        failed = false;
        return was;
    }
}
