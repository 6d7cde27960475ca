package io.convoy.simulation.run;

import io.convoy.program.decide.ClusterProgress;
import io.convoy.program.decide.Hold;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.decide.WaveStanding;
import io.convoy.program.decide.WaveState;
import io.convoy.program.model.Member;
import io.convoy.program.model.Program;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The input of a simulation: a program, its initial state, the operators' interventions and the randomness model.
 *
 * @param schedules the steps of each cluster, in roster order
 * @param initialSituation the program's state at the start; a migrating cluster's position is in its schedule
 */
public record Scenario(
        Roster roster, List<StepSchedule> courses, Situation begin, List<Intervention> interventions, Odds odds) {

    public Scenario {
        courses = List.copyOf(courses);
        interventions = List.copyOf(interventions);
        if (courses.size() != roster.size() || begin.standings().size() != roster.size()) {
            throw new IllegalArgumentException("Each cluster needs exactly one schedule and one progress entry");
        }
    }

    /** Creates a scenario in which nothing has started yet, every plan is approved and every wave is started. */
    public static Scenario whole(Roster roster, Instant from, Odds odds) {
        return new Scenario(roster, usualCourses(roster), fresh(roster, from), List.of(), odds);
    }

    /**
     * Creates a scenario for a program in progress. It assumes that operators approve all plans, start and resume all
     * waves that are not aborted, and release open-ended holds within a day.
     *
     * @param schedules the steps of each cluster, in roster order, with the position of each migrating cluster
     */
    public static Scenario running(Roster roster, Situation now, List<StepSchedule> courses, Odds odds) {
        List<ClusterProgress> ready = now.standings().stream()
                .map(standing ->
                        standing.phase() == Phase.NOT_STARTED ? ClusterProgress.waiting(Optional.empty()) : standing)
                .toList();
        List<Hold> holds = now.holds().stream()
                .map(hold -> hold.until().isPresent() ? hold : ending(hold, now.now()))
                .toList();
        Map<String, WaveStanding> waves = new HashMap<>();
        roster.program().waves().forEach(wave -> waves.put(wave.name(), going(now.wave(wave.name()))));
        return new Scenario(roster, courses, new Situation(ready, waves, holds, now.now()), List.of(), odds);
    }

    private static Hold ending(Hold hold, Instant now) {
        return new Hold(
                hold.scope(), hold.reason(), Optional.of(now.plus(Duration.ofDays(1))), hold.setBy(), hold.setAt());
    }

    private static WaveStanding going(WaveStanding wave) {
        return wave.state() == WaveState.ABORTED ? wave : new WaveStanding(WaveState.STARTED, wave.failuresBorne());
    }

    public static List<StepSchedule> usualCourses(Roster roster) {
        return roster.members().stream()
                .map(member ->
                        StepSchedule.usual(member.subject(), roster.program().paceOrUsual()))
                .toList();
    }

    /**
     * Returns a scenario with the same clusters and progress under another program. A cluster that was in no wave is
     * assumed to be ready.
     *
     * @param newRoster must be built from the same inventory
     */
    public Scenario in(Roster other) {
        List<StepSchedule> otherCourses = new ArrayList<>();
        List<ClusterProgress> standings = new ArrayList<>();
        for (Member member : other.members()) {
            Optional<Member> before = roster.find(member.cluster());
            standings.add(before.map(begin::of).orElseGet(() -> waiting(member)));
            otherCourses.add(before.map(known -> courses.get(known.place()))
                    .orElseGet(() ->
                            StepSchedule.usual(member.subject(), other.program().paceOrUsual())));
        }
        Map<String, WaveStanding> waves = started(other.program());
        begin.waves().forEach(waves::replace);
        Situation situation = new Situation(standings, waves, begin.holds(), begin.now());
        return new Scenario(other, otherCourses, situation, interventions, odds);
    }

    public Scenario with(List<Intervention> others) {
        return new Scenario(roster, courses, begin, others, odds);
    }

    public Scenario with(Odds others) {
        return new Scenario(roster, courses, begin, interventions, others);
    }

    private static Situation fresh(Roster roster, Instant from) {
        return new Situation(
                roster.members().stream().map(Scenario::waiting).toList(), started(roster.program()), List.of(), from);
    }

    private static ClusterProgress waiting(Member member) {
        return ClusterProgress.waiting(Optional.empty());
    }

    private static Map<String, WaveStanding> started(Program program) {
        return program.waves().stream().collect(Collectors.toMap(wave -> wave.name(), wave -> WaveStanding.STARTED));
    }
}
