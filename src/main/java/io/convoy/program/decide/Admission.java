package io.convoy.program.decide;

import io.convoy.program.model.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which clusters start now and why the others are withheld. It performs no I/O, so both the scheduler and the
 * simulator use it.
 *
 * <p>Members are considered in roster order. Clusters that are migrating or soaking, and those admitted earlier in the
 * same call, count towards the limits. The guarantees are:
 *
 * <ul>
 * <li>No limit is exceeded in any dimension.
 * <li>No cluster starts under a hold, outside its window, without an approved plan, in a wave that is not started,
 * before its dependencies, or after too many failures.
 * <li>Every admissible cluster starts, so a cluster that a limit withholds does not block those behind it.
 * <li>Every member that has not started gets exactly one decision.
 * </ul>
 */
public final class Admission {

    private final Roster roster;
    private final Situation situation;
    private final Usage usage;
    private final WaveProgress waves;
    private final Map<String, Optional<WithholdReason>> ofWaves = new HashMap<>();

    private Admission(Roster roster, Situation situation) {
        this.roster = roster;
        this.situation = situation;
        usage = Usage.of(roster, situation);
        waves = WaveProgress.of(roster, situation);
    }

    public static List<Decision> decide(Roster roster, Situation situation) {
        return new Admission(roster, situation).decide();
    }

    /** Returns the first active hold that covers the member, as a withhold reason. */
    static Optional<WithholdReason> held(Member member, List<Hold> holds, Instant now) {
        for (Hold hold : holds) {
            if (hold.standsAt(now) && hold.scope().covers(member)) {
                return Optional.of(new WithholdReason.Held(hold));
            }
        }
        return Optional.empty();
    }

    private List<Decision> decide() {
        List<Decision> decisions = new ArrayList<>();
        for (Member member : roster.members()) {
            if (situation.of(member).phase() == Phase.NOT_STARTED) {
                decisions.add(decide(member));
            }
        }
        return decisions;
    }

    private Decision decide(Member member) {
        Optional<WithholdReason> keeper = keeper(member);
        if (keeper.isPresent()) {
            return new Decision.Withheld(member, keeper.get());
        }
        usage.add(member);
        return new Decision.Start(member);
    }

    private Optional<WithholdReason> keeper(Member member) {
        return held(member, situation.holds(), situation.now())
                .or(() -> ofWaves.computeIfAbsent(member.wave().name(), name -> waves.keeps(member.wave())))
                .or(() -> joinedLater(member))
                .or(() -> situation.of(member).obstacle().map(WithholdReason.Unready::new))
                .or(() -> waves.pilots(member))
                .or(() -> after(member))
                .or(() -> usage.keeps(member))
                .or(() -> closed(member));
    }

    private Optional<WithholdReason> joinedLater(Member member) {
        return situation.wave(member.wave().name()).isFor(member.cluster())
                ? Optional.empty()
                : Optional.of(new WithholdReason.JoinedLater(member.wave()));
    }

    private Optional<WithholdReason> after(Member member) {
        for (int place : member.after()) {
            Member first = roster.members().get(place);
            ClusterProgress standing = situation.of(first);
            if (standing.phase() != Phase.SUCCEEDED) {
                return Optional.of(new WithholdReason.After(first.subject(), standing.phase()));
            }
            Optional<Instant> soaks = standing.soaksUntil(first.wave().clusterSoaking(), situation.now());
            if (soaks.isPresent()) {
                return Optional.of(new WithholdReason.Soaking(first.cluster().value(), soaks.get()));
            }
        }
        return Optional.empty();
    }

    private Optional<WithholdReason> closed(Member member) {
        return member.open().isOpenFor(Duration.ZERO, situation.now())
                ? Optional.empty()
                : Optional.of(new WithholdReason.Closed(
                        Duration.ZERO, member.open().opensFor(Duration.ZERO, situation.now())));
    }
}
