package io.convoy.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.cli.commands.CliRunner.CommandOutput;
import io.convoy.common.base.ClusterName;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.program.scheduling.PretendFleet;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ReviewCommandsTest {

    private final PretendFleet fleet;
    private final PlanService plans;
    private List<ClusterName> pilots = List.of();
    private List<ClusterName> others = List.of();

    @TempDir
    Path directory;

    ReviewCommandsTest(PretendFleet fleet, PlanService plans) {
        this.fleet = fleet;
        this.plans = plans;
    }

    @BeforeEach
    void importTwoWaves() {
        pilots = fleet.importClusters(2, Duration.ofSeconds(100));
        others = fleet.importClusters(1, Duration.ofSeconds(100));
        ProgramCalls.putProgram(
                        "waves: [{name: pilots, clusters: " + pilots + "}, {name: others, clusters: " + others + "}]")
                .then()
                .statusCode(200);
    }

    @AfterEach
    void removeProgram() {
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void planningManyClustersPrintsASummary() {
        fleet.createPlan(pilots.get(0));
        fleet.importClusters(19, Duration.ofSeconds(100));

        CommandOutput output = CliRunner.run(
                "plan", "--missing", "-l", "region=" + fleet.region(), "--directory", directory.toString());

        assertThat(output.out())
                .startsWith("Planned 21 of 21 clusters: 0 blocked, 0 with warnings")
                .hasLineCount(2);
        assertThat(output.err()).startsWith("Rehearsal.").hasLineCount(1);
    }

    @Test
    void aWaveIsPreviewedAndThenApprovedByThePreviewedDigests() throws IOException {
        pilots.forEach(fleet::createPlan);
        fleet.createPlan(others.get(0));
        assertThat(run("approve", "-l", "wave=pilots", "--dry-run")).contains("Would approve 2 of 2 plans");
        Path preview = Files.writeString(
                directory.resolve("preview.json"), run("approve", "-l", "wave=pilots", "--dry-run", "-o", "json"));
        assertThat(plans.findActiveApprovals()).doesNotContainKey(pilots.get(0));

        fleet.revisePlan(pilots.get(1), Duration.ofSeconds(200));
        CommandOutput output = CliRunner.run("approve", "--from", preview.toString());

        assertThat(output.exitCode()).isEqualTo(1);
        assertThat(output.out()).contains("Approved: " + pilots.get(0) + " revision 1", "Approved 1 of 2 plans");
        assertThat(output.err()).contains(pilots.get(1) + ": Its latest plan has another digest");
        assertThat(run("approve", "-l", "wave=pilots")).contains("Approved 1 of 2 plans; 1 approved before");
        assertThat(plans.listApprovals(pilots.get(0))).hasSize(1);
        assertThat(plans.findActiveApprovals()).doesNotContainKey(others.get(0));
        assertThat(CliRunner.run(
                                "approve",
                                "--from",
                                Files.writeString(preview, "{").toString())
                        .err())
                .contains("is not a preview");
    }

    @Test
    void aGroupIsComparedAssignedAndApproved() {
        fleet.createPlan(pilots.get(0));
        fleet.revisePlan(pilots.get(1), Duration.ofDays(100));
        String group = run("get", "groups", "--wave", "pilots", "-o", "name").strip();

        assertThat(CliRunner.run(
                                "diff",
                                "group",
                                group,
                                "--wave",
                                "pilots",
                                "--reference",
                                pilots.get(0).value())
                        .out())
                .contains("Destroys", pilots.get(1) + "*", "× the median duration");
        assertThat(run("approve", "--group", group, "-l", "wave=pilots", "--dry-run"))
                .contains("Outlier, included: " + pilots.get(1));
        run("approval", "assign", pilots.get(1).value(), "--to", "ann");
        assertThat(run("get", "reviews", "--wave", "pilots", "--reviewer", "ann", "-o", "name"))
                .isEqualToIgnoringNewLines(pilots.get(1).value());
        assertThat(run("approve", "--group", group, "-l", "wave=pilots,others"))
                .contains("Approved 2 of 2 plans", "Outlier, included: " + pilots.get(1));
    }

    @Test
    void aReviewerEndsBothObjectionsToAStart() {
        ClusterName cluster = pilots.get(0);
        fleet.approvePlan(fleet.createPlan(cluster));
        fleet.revisePlan(cluster, Duration.ofSeconds(200));
        String comment = run("comment", "add", cluster.value(), "Wrong target", "-o", "name")
                .strip();

        assertThat(CliRunner.run("diff", "plan", cluster.value()).out())
                .contains("expected to take 40 s instead of 20 s");
        assertThat(run("comment", "list", cluster.value())).contains("open", "Wrong target");
        assertThat(run("approval", "keep", cluster.value())).contains("revision 1; revision 2 is declined");
        assertThat(plans.findStartObjections()).containsKey(cluster);
        run("comment", "resolve", cluster.value(), comment);
        assertThat(plans.findStartObjections()).doesNotContainKey(cluster);
    }

    private static String run(String... arguments) {
        CommandOutput output = CliRunner.run(arguments);
        assertThat(output.exitCode()).as(output.err()).isZero();
        return output.out();
    }
}
