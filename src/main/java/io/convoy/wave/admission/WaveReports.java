package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.Admission;
import io.convoy.program.decide.Decision;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.decide.WaveState;
import io.convoy.program.decide.WithholdReason;
import io.convoy.program.model.Member;
import io.convoy.program.model.Wave;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the clusters of each wave together with admission's decision about them. */
@ApplicationScoped
public class WaveReports {

    private final Rosters rosters;
    private final Situations situations;

    WaveReports(Rosters rosters, Situations situations) {
        this.rosters = rosters;
        this.situations = situations;
    }

    /** A wave with its clusters, including why each waiting cluster has not started. */
    public record WaveReport(String name, WaveState state, List<ClusterReport> clusters) {}

    /**
     * One cluster of a wave.
     *
     * @param waitsFor why the cluster has not started; empty if it has
     */
    public record ClusterReport(ClusterName cluster, Phase progress, Optional<Waits> waitsFor) {}

    /**
     * The reason why a cluster is withheld.
     *
     * @param kind for example {@code AT_LIMIT}
     * @param expectedRelease when the reason ends without an operator's action, if that is known
     */
    public record Waits(String kind, String reason, Optional<Instant> expectedRelease) {
        public static Waits of(WithholdReason keeper) {
            return new Waits(keeper.kind(), keeper.words(), keeper.release());
        }
    }

    @Transactional
    public List<WaveReport> all() {
        Roster roster = roster();
        Situation situation = situation(roster);
        Map<ClusterName, WithholdReason> keepers = keepers(Admission.decide(roster, situation));
        return roster.program().waves().stream()
                .map(wave -> report(wave, roster, situation, keepers))
                .toList();
    }

    public Roster roster() {
        return rosters.present();
    }

    public Situation situation(Roster roster) {
        return situations.of(roster);
    }

    public static Map<ClusterName, WithholdReason> keepers(List<Decision> decisions) {
        Map<ClusterName, WithholdReason> keepers = new HashMap<>();
        for (Decision decision : decisions) {
            if (decision instanceof Decision.Withheld withheld) {
                keepers.put(withheld.cluster(), withheld.keeper());
            }
        }
        return keepers;
    }

    private static WaveReport report(
            Wave wave, Roster roster, Situation situation, Map<ClusterName, WithholdReason> keepers) {
        List<ClusterReport> clusters = roster.members().stream()
                .filter(member -> member.wave().name().equals(wave.name()))
                .map(member -> report(member, situation, Optional.ofNullable(keepers.get(member.cluster()))))
                .toList();
        return new WaveReport(wave.name(), situation.wave(wave.name()).state(), clusters);
    }

    private static ClusterReport report(Member member, Situation situation, Optional<WithholdReason> keeper) {
        return new ClusterReport(member.cluster(), situation.of(member).phase(), keeper.map(Waits::of));
    }
}
