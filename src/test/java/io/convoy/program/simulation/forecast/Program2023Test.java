package io.convoy.program.simulation.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Refusal;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.simulation.run.Program2023;
import io.convoy.program.simulation.run.RandomnessModel;
import io.convoy.program.simulation.run.Scenario;
import io.convoy.program.simulation.run.SimulationResult;
import io.convoy.program.simulation.run.Simulator;
import io.convoy.reporting.chart.SimulationChart;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class Program2023Test {

    private static final Instant NINE_MONTHS_LATER = Instant.parse("2023-12-01T00:00:00Z");

    @Test
    void movesTheWholeFleetWithinNineMonths() {
        DetailedSimulation expected =
                DetailedSimulation.of(Program2023.scenario(Program2023.program(), RandomnessModel.DETERMINISTIC), 1);

        assertThat(expected.unfinishedReasons()).isEmpty();
        assertThat(expected.result().roster().size()).isEqualTo(212);
        assertThat(expected.result().lastEnd()).isBetween(Instant.parse("2023-07-15T00:00:00Z"), NINE_MONTHS_LATER);
        assertThat(FleetConcurrencyCounter.maxConcurrentClusters(
                        expected.result().roster(), expected.auditActions()))
                .isBetween(5, 10);
    }

    @Test
    void theCriticalChainLeadsFromTheStartToTheEnd() {
        DetailedSimulation expected =
                DetailedSimulation.of(Program2023.scenario(Program2023.program(), RandomnessModel.DETERMINISTIC), 1);
        List<ChainLink> chain = expected.criticalChain();

        assertThat(chain.get(0).start()).isBefore(Program2023.START_TIME.plusSeconds(86_400));
        assertThat(chain.get(chain.size() - 1).end())
                .isEqualTo(expected.result().lastEnd());
        for (int place = 1; place < chain.size(); place++) {
            assertThat(chain.get(place).start())
                    .isAfterOrEqualTo(chain.get(place - 1).end());
        }
        assertThat(SimulationChart.render(expected))
                .startsWith("<svg")
                .contains("checkout")
                .endsWith("</svg>\n");
    }

    @Test
    void theForecastIsTheSameForTheSameSeed() {
        Scenario scenario = Program2023.scenario(Program2023.program(), RandomnessModel.DEFAULT);

        MonteCarloForecast forecast = MonteCarloForecast.of(scenario, 10, 3, () -> {});

        assertThat(forecast).isEqualTo(MonteCarloForecast.of(scenario, 10, 3, () -> {}));
        assertThat(forecast.end().p50()).isBeforeOrEqualTo(forecast.end().p80());
        assertThat(forecast.end().p80()).isBeforeOrEqualTo(forecast.end().p90());
        assertThat(forecast.waves().keySet()).startsWith("pilots").hasSize(6);
    }

    @Test
    void whatIfChangesOneThing() {
        Program program = Program2023.program();

        assertThat(ProgramPatcher.applyChange(program, "limits.clusters=12")
                        .limits()
                        .clusters())
                .contains(12);
        assertThat(ProgramPatcher.applyChange(program, "freezes=[]").freezes()).isEmpty();
        assertThatThrownBy(() -> ProgramPatcher.applyChange(program, "waves.77.soak=P1D"))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("no '77'");
        assertThatThrownBy(() -> ProgramPatcher.applyChange(program, "limits.clusters=0"))
                .isInstanceOf(Refusal.class);
    }

    @Test
    void aProposalTakesEachClusterAndEnds() {
        Program proposed = ProgramProposer.propose(Program2023.fleet(DurationModel.DEFAULT));
        SimulationResult result = Simulator.simulate(Program2023.scenario(proposed, RandomnessModel.DETERMINISTIC), 1);

        assertThat(ProgramSerializer.parse(ProgramSerializer.toYaml(proposed))).isEqualTo(proposed);
        assertThat(result.roster().size()).isEqualTo(212);
        assertThat(result.unfinished()).isEmpty();
        assertThat(proposed.waves().get(0).clusters()).hasSize(4);
        assertThat(sharedZooKeepersInSeveralWaves(result.roster())).isEmpty();
    }

    @Test
    void aProposalForAnExistingProgramKeepsItsRulesAndRespectsItsDependencies() {
        Program base = Program2023.program();

        Program proposed = ProgramProposer.propose(
                Program2023.fleet(base.durationModelOrDefault()), List.of(), base, ProposalOptions.DEFAULT);

        SimulationResult result = Simulator.simulate(Program2023.scenario(proposed, RandomnessModel.DETERMINISTIC), 1);
        assertThat(proposed.withWaves(base.waves())).isEqualTo(base);
        assertThat(result.roster().size()).isEqualTo(212);
        assertThat(result.describeUnfinished()).isEmpty();
    }

    private static List<String> sharedZooKeepersInSeveralWaves(ProgramRoster roster) {
        return roster.members().stream()
                .collect(java.util.stream.Collectors.groupingBy(
                        member -> member.subject()
                                .traits()
                                .valuesIn(io.convoy.program.rules.selection.Dimension.ZOOKEEPER)
                                .toString(),
                        java.util.stream.Collectors.mapping(
                                member -> member.wave().name(), java.util.stream.Collectors.toSet())))
                .entrySet()
                .stream()
                .filter(entry ->
                        !entry.getKey().equals("[]") && entry.getValue().size() > 1)
                .map(java.util.Map.Entry::getKey)
                .toList();
    }
}
