package io.convoy.simulation.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.run.Run;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.simulation.OnVirtualTime;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Moves a dozen small clusters of the sample, from every wave and tier. The nightly {@link WholeFleetIT} has the exact aims. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class SmallFleetTest {

    @Test
    @Tag("release")
    void aDozenClustersMoveAsForecast() throws IOException {
        FleetScenario scenario = select(
                "payments-logs",
                "ledger-audit",
                "orders-events",
                "media-audit",
                "inventory-logs",
                "orders-audit",
                "shipping-metrics",
                "profiles-audit",
                "messages-retries",
                "playlists",
                "messages",
                "checkout");

        FleetResult result = FleetCommand.move(scenario);

        assertThat(result.hasPassed()).as("%s%n%s", result.failures(), result).isTrue();
        assertThat(result.countFaults()).containsKeys("reboot", "replace-node", "rollback");
        assertThat(result.history().starts()).isEqualTo(13);
        assertThat(result.percentError(result.onFirstDay()))
                .as("one rollback is a fifth of this program")
                .isBetween(-35.0, 35.0);
        assertThat(result.percentWithinP90()).isGreaterThan(50);
        assertThat(result.answersPerCluster()).isLessThan(1.5);

        assertThat(result.aftercare().automatic).containsKeys("repair", "volumes");

        Run first = result.moves().get(0).convoy.run();
        assertThat(FleetCommand.replay(scenario, first.cluster() + ",1," + first.createdAt())
                        .moves()
                        .get(0)
                        .convoy
                        .run()
                        .changedAt())
                .as("the end of the same move alone")
                .isEqualTo(first.changedAt());
    }

    /** The first cluster's only window ends during its move. */
    @Test
    void aFailedClusterIsReportedAndThoseThatDependOnItStillMove() throws IOException {
        FleetScenario scenario =
                new FleetScenario(select("orders-events", "media-audit").clusters(), ProgramSerializer.parse("""
                windows: [{name: once, select: team=orders, spans: ['2023-03-01T00:00/2023-03-01T00:02']}]
                waves: [{name: all, select: ''}]
                dependencies: [{clusters: team=media, after: team=orders}]
                """), 1);

        FleetResult result = new FleetSimulation(scenario, FleetSimulation.START, failure -> {}).run(2);

        assertThat(result.hasPassed()).isFalse();
        assertThat(result.failures())
                .singleElement()
                .extracting(FleetFailure::replay)
                .isEqualTo("orders-events,2,2023-03-01T00:00:00Z");
        assertThat(result.listSucceeded()).map(run -> run.cluster().value()).containsExactly("media-audit");
    }

    private static FleetScenario select(String... names) throws IOException {
        return FleetScenario.readSample(1)
                .select(Stream.of(names).map(ClusterName::new).toList());
    }
}
