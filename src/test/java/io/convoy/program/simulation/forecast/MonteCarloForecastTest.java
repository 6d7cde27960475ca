package io.convoy.program.simulation.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.simulation.run.RandomnessModel;
import io.convoy.program.simulation.run.Scenario;
import io.convoy.program.simulation.run.TestSubjects;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MonteCarloForecastTest {

    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");

    @Test
    void aProgramNeverEndsIfOneOfItsClustersNeverStarts() {
        ProgramRoster roster =
                ProgramRoster.of(ProgramSerializer.parse("""
                        limits: {rules: [{by: fleet, nodes: 4}]}
                        waves: [{name: small, clusters: [blog]}, {name: large, clusters: [orders]}]
                        """), List.of(cluster("blog", 3), cluster("orders", 12)));
        Scenario scenario = Scenario.fromStart(roster, NOW, RandomnessModel.DETERMINISTIC);

        MonteCarloForecast forecast = MonteCarloForecast.of(scenario, 10, 1, () -> {});

        assertThat(forecast.end().p50()).isEqualTo(Instant.MAX);
        assertThat(half(forecast, "large")).isEqualTo(Instant.MAX);
        assertThat(half(forecast, "small")).isAfter(NOW).isBefore(NOW.plus(Duration.ofDays(2)));
        assertThat(Objects.requireNonNull(DetailedSimulation.of(scenario, 1)
                                .unfinishedReasons()
                                .get("orders"))
                        .remedy())
                .contains("raise the limit");
    }

    private static Instant half(MonteCarloForecast forecast, String wave) {
        return Objects.requireNonNull(forecast.waves().get(wave)).p50();
    }

    private static SchedulingSubject cluster(String name, int nodes) {
        ClusterTraits traits = new ClusterTraits(Map.of(Dimension.FLEET, Set.of("fleet")));
        return TestSubjects.of(new ClusterName(name), traits, nodes, 1L << 30);
    }
}
