package io.convoy.program.rules.admission;

import io.convoy.program.rules.model.ProgramMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which clusters start their migration now and why the rest must wait. It performs no I/O, so both the
 * scheduler and the simulator use it.
 *
 * <p>Clusters with an agreed cutover date are considered first, and then the others in their scheduled order, wave by
 * wave. A cluster counts towards the concurrency limits as soon as it is admitted, while it migrates, and during the
 * observation period afterwards (its soak). The guarantees are:
 *
 * <ul>
 * <li>No concurrency limit is exceeded.
 * <li>No cluster starts while it is put on hold, outside its maintenance window, without an approved plan, in a wave
 * that is not started, before the clusters that it depends on, or after too many failures.
 * <li>Every cluster that may start does start, so a cluster that does not fit a limit does not block those behind it.
 * <li>Every cluster that has not started gets exactly one decision.
 * </ul>
 *
 * <p>The {@code roster} lists the scheduled clusters (members) in order, and the {@code situation} is a snapshot of
 * their progress. A wave's pilots are the clusters that must migrate before the rest of that wave.
 */
public final class ClusterAdmission {

    private final ProgramRoster roster;
    private final ProgramSituation situation;
    private final LimitUsageCounter usage;
    private final WaveProgress waveProgress;
    private final ProlongedSoaks prolongedSoaks;
    private final Map<String, Optional<WithholdReason>> reasonsByWave = new HashMap<>();
    private final Map<Integer, Optional<WithholdReason>> reasonsByGroup = new HashMap<>();

    private ClusterAdmission(ProgramRoster roster, ProgramSituation situation) {
        this.roster = roster;
        this.situation = situation;
        usage = LimitUsageCounter.of(roster, situation);
        waveProgress = WaveProgress.of(roster, situation);
        prolongedSoaks = new ProlongedSoaks(roster, situation);
    }

    public static List<AdmissionDecision> decideAll(ProgramRoster roster, ProgramSituation situation) {
        return new ClusterAdmission(roster, situation).decideUnstarted();
    }

    /**
     * Returns the first active hold (a pause set by an operator or an outside system) that applies to the cluster,
     * wrapped as the reason why the cluster must wait.
     */
    static Optional<WithholdReason> findHold(ProgramMember member, List<Hold> holds, Instant now) {
        for (Hold hold : holds) {
            if (hold.isActiveAt(now) && hold.scope().covers(member)) {
                return Optional.of(new WithholdReason.Held(hold));
            }
        }
        return Optional.empty();
    }

    private List<AdmissionDecision> decideUnstarted() {
        List<AdmissionDecision> decisions = new ArrayList<>();
        for (ProgramMember member : roster.agreedMembers()) {
            if (situation.progressOf(member).phase() == Phase.NOT_STARTED) {
                decisions.add(decideMember(member));
            }
        }
        for (ProgramMember member : roster.members()) {
            if (situation.progressOf(member).phase() == Phase.NOT_STARTED
                    && member.agreed().isEmpty()) {
                decisions.add(decideMember(member));
            }
        }
        return decisions;
    }

    private AdmissionDecision decideMember(ProgramMember member) {
        Optional<WithholdReason> reason = findWithholdReason(member);
        if (reason.isPresent()) {
            return new AdmissionDecision.Withheld(member, reason.get());
        }
        usage.addShares(member, false);
        return new AdmissionDecision.Start(member);
    }

    private Optional<WithholdReason> findWithholdReason(ProgramMember member) {
        return findHold(member, situation.holds(), situation.now())
                .or(() -> reasonsByWave.computeIfAbsent(
                        member.wave().name(), name -> waveProgress.findWithholdReason(member.wave())))
                .or(() -> checkWaveMembership(member, situation))
                .or(() -> situation.progressOf(member).planProblem().map(WithholdReason.Unready::new))
                .or(() -> situation.progressOf(member).unmetControl().map(WithholdReason.Control::new))
                .or(() -> waveProgress.checkPilots(member))
                .or(() -> checkDependencies(member))
                .or(() -> prolongedSoaks.findWithholdReason(member))
                .or(() -> checkAgreedStart(member, situation.now()))
                .or(() -> usage.checkStartLimits(member))
                .or(() -> checkWindow(member, situation.now()));
    }

    static Optional<WithholdReason> checkWaveMembership(ProgramMember member, ProgramSituation situation) {
        return situation.waveStatusOf(member.wave().name()).includes(member.cluster())
                ? Optional.empty()
                : Optional.of(new WithholdReason.JoinedLater(member.wave()));
    }

    private Optional<WithholdReason> checkDependencies(ProgramMember member) {
        for (int group : member.afterGroups()) {
            Optional<WithholdReason> reason = reasonsByGroup.computeIfAbsent(group, this::checkPrerequisites);
            if (reason.isPresent()) {
                return reason;
            }
        }
        return Optional.empty();
    }

    private Optional<WithholdReason> checkPrerequisites(int group) {
        for (int index : roster.prerequisiteGroups().get(group)) {
            ProgramMember prerequisite = roster.members().get(index);
            ClusterProgress progress = situation.progressOf(prerequisite);
            if (progress.phase() != Phase.SUCCEEDED) {
                return Optional.of(new WithholdReason.After(prerequisite.subject(), progress.phase()));
            }
            Optional<Instant> soakEnd =
                    progress.findSoakEnd(prerequisite.wave().clusterSoakDuration(), situation.now());
            if (soakEnd.isPresent()) {
                return Optional.of(
                        new WithholdReason.Soaking(prerequisite.cluster().value(), soakEnd.get()));
            }
        }
        return Optional.empty();
    }

    static Optional<WithholdReason> checkAgreedStart(ProgramMember member, Instant now) {
        return member.agreed()
                .filter(times -> now.isBefore(times.earliestStart()))
                .map(WithholdReason.AgreedStart::new);
    }

    static Optional<WithholdReason> checkWindow(ProgramMember member, Instant now) {
        return WithholdReason.Closed.check(member.open(), Duration.ZERO, now);
    }
}
