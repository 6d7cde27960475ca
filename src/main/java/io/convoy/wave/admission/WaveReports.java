package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.AdmissionDecision;
import io.convoy.program.decide.ClusterAdmission;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.decide.ProgramSituation;
import io.convoy.program.decide.WaveState;
import io.convoy.program.decide.WithholdReason;
import io.convoy.program.model.ProgramMember;
import io.convoy.program.model.Wave;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reports the clusters of each wave with their progress and, for those that have not started, the reason why they wait.
 */
@ApplicationScoped
public class WaveReports {

    private final RosterCache rosterCache;
    private final SituationReader situationReader;

    WaveReports(RosterCache rosterCache, SituationReader situationReader) {
        this.rosterCache = rosterCache;
        this.situationReader = situationReader;
    }

    /** A wave with its clusters, including why each waiting cluster has not started. */
    public record WaveReport(String name, WaveState state, List<ClusterReport> clusters) {}

    /**
     * One cluster of a wave.
     *
     * @param waitsFor why the cluster has not started; empty if it has
     * @param migrationState the state that users see, filled in by the REST layer; unlike {@code progress}, it
     *     distinguishes held, waiting and abandoned runs
     */
    public record ClusterReport(
            ClusterName cluster, Phase progress, Optional<Waits> waitsFor, Optional<String> migrationState) {

        public ClusterReport(ClusterName cluster, Phase progress, Optional<Waits> waitsFor) {
            this(cluster, progress, waitsFor, Optional.empty());
        }

        public ClusterReport withMigrationState(String state) {
            return new ClusterReport(cluster, progress, waitsFor, Optional.of(state));
        }
    }

    /**
     * The reason why a cluster may not start yet.
     *
     * @param kind the type of reason, for example {@code AT_LIMIT} for an exhausted concurrency limit
     * @param expectedRelease when the reason ends without an operator's action, if that is known
     */
    public record Waits(String kind, String reason, Optional<Instant> expectedRelease) {
        public static Waits of(WithholdReason withholdReason) {
            return new Waits(withholdReason.kind(), withholdReason.description(), withholdReason.releaseTime());
        }
    }

    @Transactional
    public List<WaveReport> listReports() {
        ProgramRoster roster = currentRoster();
        ProgramSituation situation = readSituation(roster);
        Map<ClusterName, WithholdReason> withholdReasons =
                withholdReasonsByCluster(ClusterAdmission.decideAll(roster, situation));
        return roster.program().waves().stream()
                .map(wave -> createWaveReport(wave, roster, situation, withholdReasons))
                .toList();
    }

    public ProgramRoster currentRoster() {
        return rosterCache.current();
    }

    public ProgramSituation readSituation(ProgramRoster roster) {
        return situationReader.readSituation(roster);
    }

    public static Map<ClusterName, WithholdReason> withholdReasonsByCluster(List<AdmissionDecision> decisions) {
        Map<ClusterName, WithholdReason> withholdReasons = new HashMap<>();
        for (AdmissionDecision decision : decisions) {
            if (decision instanceof AdmissionDecision.Withheld withheld) {
                withholdReasons.put(withheld.cluster(), withheld.reason());
            }
        }
        return withholdReasons;
    }

    private static WaveReport createWaveReport(
            Wave wave,
            ProgramRoster roster,
            ProgramSituation situation,
            Map<ClusterName, WithholdReason> withholdReasons) {
        List<ClusterReport> clusters = roster.members().stream()
                .filter(member -> member.wave().name().equals(wave.name()))
                .map(member -> createClusterReport(
                        member, situation, Optional.ofNullable(withholdReasons.get(member.cluster()))))
                .toList();
        return new WaveReport(wave.name(), situation.waveStatusOf(wave.name()).state(), clusters);
    }

    private static ClusterReport createClusterReport(
            ProgramMember member, ProgramSituation situation, Optional<WithholdReason> withholdReason) {
        return new ClusterReport(member.cluster(), situation.progressOf(member).phase(), withholdReason.map(Waits::of));
    }
}
