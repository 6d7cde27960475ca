package io.convoy.program.scheduling.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.windows.AgreedCutover;
import io.convoy.program.simulation.forecast.MonteCarloForecast;
import io.convoy.program.simulation.forecast.ProgramPatcher;
import io.convoy.program.simulation.run.Program2023;
import io.convoy.program.simulation.run.RandomnessModel;
import io.convoy.program.simulation.run.Scenario;
import io.convoy.program.simulation.run.SimulationResult;
import io.convoy.program.simulation.run.Simulator;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WaveCommitmentTest {

    private static final String WAVES = "waves: [{name: one, clusters: [a]}, {name: two, clusters: [b, c]}]\n";

    @Test
    void committedDatesStayWhenEarlierWorkIsDroppedAndGoWhenWithdrawn() {
        Program original = ProgramSerializer.parse(WAVES);
        Program committed = commitSecondWave(original);

        assertThat(scheduleOf(committed.withWaves(committed.waves().subList(1, 2)))
                        .findWave("two"))
                .isEqualTo(scheduleOf(original).findWave("two"));
        assertThat(commitSecondWave(committed)).isEqualTo(committed);
        assertThat(WaveCommitment.of(scheduleOf(committed), "two").removeFrom(committed))
                .isEqualTo(original);
    }

    @Test
    void committingAgainReplacesMissedDatesButNoneThatWasAgreedSeparately() {
        Program committed =
                commitSecondWave(ProgramSerializer.parse(WAVES + "cutovers: [{cluster: c, date: 2027-01-04}]"));
        Program delayed = ProgramPatcher.applyChange(committed, "waves.1.notBefore=2027-02-01T00:00:00Z");

        Program again = commitSecondWave(delayed);

        assertThat(scheduleOf(delayed).listMissedCutovers()).hasSize(2);
        assertThat(scheduleOf(again).listMissedCutovers())
                .extracting(dates -> dates.cluster().value())
                .containsExactly("c");
        assertThat(WaveCommitment.of(scheduleOf(again), "two").removeFrom(again).cutovers())
                .extracting(AgreedCutover::date)
                .containsExactly("2027-01-04");
    }

    @Test
    void aWaveThatCannotEndGetsNoDates() {
        assertThatThrownBy(() -> commitSecondWave(
                        ProgramSerializer.parse(WAVES + "windows: [{name: w, from: '01:00', to: '01:30'}]")))
                .hasMessageContaining("b cannot end");
    }

    @Test
    void committingTheSampleFleetMovesNoDateAndNoClusterEverStartsEarlier() {
        Program program = Program2023.program();
        ProgramSchedule before =
                ProgramScheduleTest.scheduleOf(Program2023.scenario(program, RandomnessModel.DEFAULT), List.of());
        for (ProgramSchedule.WaveDates wave : before.waves()) {
            program = WaveCommitment.of(before, wave.name()).applyTo(program);
        }
        Scenario committed = Program2023.scenario(program, RandomnessModel.DEFAULT);

        assertThat(ProgramScheduleTest.scheduleOf(committed, List.of()).clusters().stream()
                        .map(ClusterDates::cutover))
                .isEqualTo(before.clusters().stream().map(ClusterDates::cutover).toList());
        for (long seed = 1; seed <= 5; seed++) {
            SimulationResult result = Simulator.simulate(committed, seed);
            assertThat(committed.roster().members())
                    .allSatisfy(member -> assertThat(result.startOf(member).orElse(Instant.MAX))
                            .isAfterOrEqualTo(before.clusters()
                                    .get(member.place())
                                    .start()
                                    .orElseThrow()
                                    .truncatedTo(ChronoUnit.MINUTES)));
        }
    }

    @Test
    @Tag("slow")
    void p80DatesAreMetAlthoughWaitingClustersDelayEachOther() {
        Function<Program, Scenario> toScenario = program -> Program2023.scenario(program, RandomnessModel.DEFAULT);
        Scenario scenario = toScenario.apply(Program2023.program());
        WaveCommitment wave = WaveCommitment.of(ProgramScheduleTest.scheduleOf(scenario, List.of()), "streams-large");

        Scenario p80 = toScenario.apply(wave.applyP80To(scenario, toScenario.andThen(Scenario::roster)));

        assertThat(listLateAtP80(toScenario.apply(wave.applyTo(Program2023.program()))))
                .isNotEmpty();
        assertThat(listLateAtP80(p80)).isEmpty();
        assertThat(ProgramScheduleTest.scheduleOf(p80, List.of()).listMissedCutovers())
                .isEmpty();
    }

    private static List<ClusterName> listLateAtP80(Scenario scenario) {
        Map<ClusterName, Instant> dayEnds = scenario.roster().program().cutovers().stream()
                .collect(Collectors.toMap(
                        AgreedCutover::cluster,
                        cutover -> cutover.resolve(Duration.ZERO).cutover().to()));
        return MonteCarloForecast.forecastCutovers(scenario, dayEnds.keySet(), 100).entrySet().stream()
                .filter(times -> times.getValue().p80().isAfter(dayEnds.get(times.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Program commitSecondWave(Program program) {
        return WaveCommitment.of(scheduleOf(program), "two").applyTo(program);
    }

    private static ProgramSchedule scheduleOf(Program program) {
        return ProgramScheduleTest.scheduleOf(
                ProgramScheduleTest.scenarioOf(ProgramSerializer.toYaml(program)), List.of());
    }
}
