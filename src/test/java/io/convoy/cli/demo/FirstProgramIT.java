package io.convoy.cli.demo;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.commands.CliRunner;
import io.convoy.cli.output.RunView;
import io.convoy.common.base.ClusterName;
import io.convoy.lab.nodes.TestLab;
import io.convoy.web.api.runs.RunDetail;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes the manual's first program from a spreadsheet of six real clusters to its end, while their clients work. */
@Tag("nightly")
@SuppressWarnings("SystemOut")
class FirstProgramIT {

    private static final String FILES = "docs/examples/first-program/";
    private static final String ROLLED_BACK = "carts";
    private static final DemoDirectory DIRECTORY = new DemoDirectory(TestLab.DIRECTORY);

    private final Map<String, DemoWorkload> workloads = new TreeMap<>();
    private final Map<String, DemoRunDriver> operators = new TreeMap<>();
    private final Map<String, RunDetail> runs = new TreeMap<>();
    private final Map<String, String> loggedPositions = new TreeMap<>();
    private final Set<String> seeded = new HashSet<>();
    private TestConvoy convoy;
    private long mostActiveRuns;

    @BeforeEach
    void startServers() {
        TestLab.stopSource();
        SixClusters.start(TestLab.lab());
        DIRECTORY.deleteServerData();
        convoy = new TestConvoy(DIRECTORY, new ClusterName(ROLLED_BACK), SixClusters.listSecrets());
    }

    @AfterEach
    void stopServers() {
        workloads.values().forEach(DemoWorkload::close);
        convoy.close();
        SixClusters.delete(TestLab.lab());
    }

    @Test
    void sixClustersMoveInTwoWavesThroughARollbackAndACrash() {
        run("import", FILES + "clusters.csv");
        run("rules", FILES + "rules.yaml");
        workloads.putAll(SixClusters.startClients(convoy.client()));
        // A busy machine can make a read time out, and the manual says to repeat the assessment.
        await().atMost(Duration.ofMinutes(10)).pollInSameThread().untilAsserted(() -> run("assess"));
        assertThat(convoy.client().get("/assessments/latest").path("ready").asInt())
                .isEqualTo(6);
        run("program", FILES + "program.yaml");
        approvePlansByGroup();
        workloads.keySet().forEach(cluster -> assignOperator(cluster, cluster.equals(ROLLED_BACK)));
        run("wave", "start", "first");

        operateUntil(ROLLED_BACK, run -> run.steps().stream()
                .anyMatch(step ->
                        step.kind().startsWith("rebuild") && !step.status().equals("PENDING")));
        convoy.kill();
        convoy.restart();

        operateUntil(ROLLED_BACK, run -> run.summary().state().equals("ROLLED_BACK"));
        assignOperator(ROLLED_BACK, false);
        run("retry", ROLLED_BACK);
        run("wave", "start", "second");
        workloads
                .keySet()
                .forEach(cluster ->
                        operateUntil(cluster, run -> run.summary().state().equals("SUCCEEDED")));

        assertThat(mostActiveRuns).isEqualTo(3);
        assertThat(convoy.client().get("/runs").path("items")).hasSize(7);
        assertThat(workloads).allSatisfy(FirstProgramIT::assertClientsUnharmed);
        assertThat(SixClusters.KAFKA.values()).allSatisfy(brokers -> assertThat(brokers.verifyIndependently(false))
                .isEmpty());
        assertThat(convoy.isAuditIntact()).isTrue();
    }

    private void approvePlansByGroup() {
        run(
                "plan",
                "-l",
                "kind=*",
                "--directory",
                TestLab.DIRECTORY.resolve("first-program").toString());
        JsonNode groups = convoy.client().get("/reviews/groups").path("items");
        assertThat(groups).hasSizeLessThan(workloads.size());
        groups.forEach(group -> run("approve", "--group", group.path("id").asText()));
    }

    private void assignOperator(String cluster, boolean rollsBack) {
        operators.put(
                cluster,
                new DemoRunDriver(convoy.client(), cluster, requireNonNull(workloads.get(cluster)), rollsBack));
    }

    /** Answers the gates of all runs until the cluster's latest run meets the condition. */
    private void operateUntil(String cluster, Predicate<RunDetail> condition) {
        await().atMost(Duration.ofMinutes(30))
                .pollInterval(Duration.ofSeconds(1))
                .pollInSameThread()
                .until(() -> {
                    long activeRuns = convoy.client()
                            .get("/runs")
                            .path("items")
                            .valueStream()
                            .filter(run -> !List.of("SUCCEEDED", "ROLLED_BACK")
                                    .contains(run.path("state").asText()))
                            .count();
                    mostActiveRuns = Math.max(mostActiveRuns, activeRuns);
                    operators.forEach(
                            (name, operator) -> operator.poll(activeRuns > 0).ifPresent(run -> observe(name, run)));
                    return runs.containsKey(cluster) && condition.test(runs.get(cluster));
                });
    }

    private void observe(String cluster, RunDetail run) {
        runs.put(cluster, run);
        String position = cluster + " " + run.summary().state() + " "
                + RunView.findCurrentStep(run).map(step -> step.id()).orElse("");
        if (!position.equals(loggedPositions.put(cluster, position))) {
            System.out.println(LocalTime.now(ZoneOffset.UTC) + " " + position + " "
                    + run.summary().reason());
        }
        assertThat(run.summary().state())
                .as("%s: %s", position, run.summary().reason())
                .isNotEqualTo("NEEDS_ATTENTION");
        // Convoy cannot see that a single node has become its own seed, so the operator confirms it.
        if (RunView.findCurrentStep(run)
                        .filter(step -> step.kind().equals("decommission-node") && RunView.awaitsConfirmation(step))
                        .isPresent()
                && seeded.add(cluster)) {
            SeedEditor.addNewSeedsIfAsked(DIRECTORY, run);
            run("answer", cluster);
        }
    }

    private static void assertClientsUnharmed(String cluster, DemoWorkload workload) {
        DemoWorkload.WorkloadResult result = workload.verifyAndReport(false);
        assertThat(result.fault()).as(result.details()).isEmpty();
        if (workload instanceof CassandraDemoWorkload cassandra) {
            assertThat(cassandra.dropReport().done()).isPositive();
        }
        System.out.println(cluster + ": " + result.evidence());
    }

    private void run(String... command) {
        CliRunner.CommandOutput output =
                CliRunner.runWithoutServer(Stream.concat(Stream.of(command), Stream.of("--url=" + convoy.url()))
                        .toArray(String[]::new));
        System.out.print(output.out());
        assertThat(output.exitCode()).as("%s: %s", List.of(command), output).isZero();
    }
}
