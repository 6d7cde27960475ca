package io.convoy.cli.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.planning.InventedRingPlanner;
import io.convoy.engine.kafka.planning.InventedBrokersPlanner;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.migration.plan.document.PlanMarkdown;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.review.SandboxPlans;
import io.convoy.program.cost.TestPrices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class SandboxPlansTest {

    private final SandboxPlans plans =
            new SandboxPlans(List.of(new InventedRingPlanner(), new InventedBrokersPlanner()));

    @Test
    void everySampleClusterGetsARealPlanWithoutAStepThatReachesACluster() throws IOException {
        for (Cluster cluster : readSample()) {
            ChangePlan plan = plan(cluster);

            assertThat(plan.findings())
                    .as("%s", cluster.name())
                    .noneMatch(finding -> finding.message().contains("would block"))
                    .noneMatch(finding -> finding.severity() == Finding.Severity.WARNING
                            && finding.remedy().startsWith("Nothing to do"));
            assertThat(plan.steps())
                    .extracting(step -> step.apply().shownTag())
                    .containsAnyOf("decommission-node", "move-partitions")
                    .doesNotContain("placeholder");
            assertThat(plan.steps().stream()
                            .flatMap(step -> Stream.concat(Stream.of(step.apply()), step.undo().step().stream()))
                            .map(Step::tag))
                    .isSubsetOf("pretend", "gate", "point-of-no-return", "freeze-schema", "release-schema");
        }
    }

    @ParameterizedTest
    @EnumSource(ClusterKind.class)
    void anInjectedFaultBlocksOnlyTheNextPlan(ClusterKind kind) throws IOException {
        Cluster cluster = readSample().stream()
                .filter(candidate -> candidate.kind() == kind)
                .skip(2)
                .findFirst()
                .orElseThrow();
        ChangePlan healthy = plan(cluster);

        plans.injectFault(cluster.name());

        assertThat(plan(cluster).isBlocked()).isTrue();
        assertThat(plan(cluster)).isEqualTo(healthy);
        assertThat(PlanMarkdown.render(healthy)).contains("client reports", "By hand", "with all data on the disks");
    }

    private ChangePlan plan(Cluster cluster) {
        return plans.createPlan("fleet", SimulatedClusters.simulate(cluster), step -> Duration.ZERO)
                .orElseThrow();
    }

    private static List<Cluster> readSample() throws IOException {
        return TestPrices.read(Files.readAllBytes(Path.of("inventory/fleet-2023.yaml")));
    }
}
