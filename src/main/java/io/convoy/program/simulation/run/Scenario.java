package io.convoy.program.simulation.run;

import io.convoy.program.rules.admission.ClusterProgress;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.admission.Phase;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.admission.WaveControlState;
import io.convoy.program.rules.admission.WaveState;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.ProgramMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The input of a simulation: the migration program with its clusters, their initial state, the operators' interventions
 * and the randomness model.
 *
 * @param schedules the steps of each cluster, indexed like {@code roster.members()}, including the step that a
 *     migrating cluster has reached
 * @param initialSituation the state of the clusters and waves at the start
 */
public record Scenario(
        ProgramRoster roster,
        List<StepSchedule> schedules,
        ProgramSituation initialSituation,
        List<Intervention> interventions,
        RandomnessModel randomness) {

    public Scenario {
        schedules = List.copyOf(schedules);
        interventions = List.copyOf(interventions);
        if (schedules.size() != roster.size()
                || initialSituation.clusterProgress().size() != roster.size()) {
            throw new IllegalArgumentException("Each cluster needs exactly one schedule and one progress entry");
        }
    }

    /** Creates a scenario in which nothing has started yet, every plan is approved and every wave is started. */
    public static Scenario fromStart(ProgramRoster roster, Instant start, RandomnessModel randomness) {
        return new Scenario(roster, defaultSchedules(roster), initialSituation(roster, start), List.of(), randomness);
    }

    /**
     * Creates a scenario for a fleet migration that is in progress. It assumes that operators approve all plans, start
     * and resume all waves that are not aborted, and lift within a day any pause (hold) that has no end time.
     *
     * @param schedules the steps of each cluster, indexed like {@code roster.members()}, including the step that a
     *     migrating cluster has reached
     */
    public static Scenario fromSituation(
            ProgramRoster roster,
            ProgramSituation situation,
            List<StepSchedule> schedules,
            RandomnessModel randomness) {
        List<ClusterProgress> progressList = situation.clusterProgress().stream()
                .map(progress ->
                        progress.phase() == Phase.NOT_STARTED ? ClusterProgress.notStarted(Optional.empty()) : progress)
                .toList();
        List<Hold> holds = situation.holds().stream()
                .map(hold -> hold.until().isPresent() ? hold : withOneDayExpiry(hold, situation.now()))
                .toList();
        Map<String, WaveControlState> waves = new HashMap<>();
        roster.program()
                .waves()
                .forEach(wave -> waves.put(wave.name(), asStarted(situation.waveStatusOf(wave.name()))));
        return new Scenario(
                roster,
                schedules,
                new ProgramSituation(progressList, waves, holds, situation.now()),
                List.of(),
                randomness);
    }

    private static Hold withOneDayExpiry(Hold hold, Instant now) {
        return new Hold(
                hold.scope(), hold.reason(), Optional.of(now.plus(Duration.ofDays(1))), hold.setBy(), hold.setAt());
    }

    private static WaveControlState asStarted(WaveControlState wave) {
        return wave.state() == WaveState.ABORTED
                ? wave
                : new WaveControlState(WaveState.STARTED, wave.acknowledgedFailures());
    }

    public static List<StepSchedule> defaultSchedules(ProgramRoster roster) {
        return roster.members().stream()
                .map(member -> StepSchedule.withoutPlan(member.subject()))
                .toList();
    }

    /**
     * Returns a scenario with the same clusters and progress but different waves, limits and other scheduling rules. A
     * cluster that was in no wave before is assumed to have an approved plan. A changed {@code pace.answers} replaces the
     * observed answers, so that its effect can be tried.
     *
     * @param newRoster the clusters under the new rules, which must be built from the same inventory
     */
    public Scenario withRoster(ProgramRoster newRoster) {
        List<StepSchedule> newSchedules = new ArrayList<>();
        List<ClusterProgress> progressList = new ArrayList<>();
        for (ProgramMember member : newRoster.members()) {
            Optional<ProgramMember> previous = roster.findMember(member.cluster());
            progressList.add(previous.map(initialSituation::progressOf).orElseGet(() -> readyToStart(member)));
            newSchedules.add(previous.map(known -> schedules.get(known.place()))
                    .orElseGet(() -> StepSchedule.withoutPlan(member.subject())));
        }
        Map<String, WaveControlState> waves = allWavesStarted(newRoster.program());
        initialSituation.waves().forEach(waves::replace);
        ProgramSituation situation =
                new ProgramSituation(progressList, waves, initialSituation.holds(), initialSituation.now());
        boolean triesAnswerTime = !newRoster
                .program()
                .durationModelOrDefault()
                .answers()
                .equals(roster.program().durationModelOrDefault().answers());
        return new Scenario(
                newRoster,
                newSchedules,
                situation,
                interventions,
                triesAnswerTime
                        ? randomness.withCalibration(randomness.calibration().withoutAnswers())
                        : randomness);
    }

    /**
     * Returns a copy in which no step fails and every step takes its expected time, adjusted by this scenario's
     * duration calibration.
     */
    public Scenario withoutRandomness() {
        return withRandomness(RandomnessModel.DETERMINISTIC.withCalibration(randomness.calibration()));
    }

    public Scenario withRandomness(RandomnessModel replacement) {
        return new Scenario(roster, schedules, initialSituation, interventions, replacement);
    }

    private static ProgramSituation initialSituation(ProgramRoster roster, Instant start) {
        return new ProgramSituation(
                roster.members().stream().map(Scenario::readyToStart).toList(),
                allWavesStarted(roster.program()),
                List.of(),
                start);
    }

    private static ClusterProgress readyToStart(ProgramMember member) {
        return ClusterProgress.notStarted(Optional.empty());
    }

    private static Map<String, WaveControlState> allWavesStarted(Program program) {
        return program.waves().stream()
                .collect(Collectors.toMap(wave -> wave.name(), wave -> WaveControlState.STARTED));
    }
}
