package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.lab.nodes.TestLab;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes the manual's first program from a spreadsheet of six real clusters to its end, while their clients work. */
@Tag("nightly")
class FirstProgramIT {

    private static final String ROLLED_BACK = "carts";

    private ProgramRig rig;
    private TestConvoy convoy;

    @BeforeEach
    void startServers() {
        rig = new ProgramRig(SixClusters.NAMES);
        convoy = rig.convoy();
    }

    @AfterEach
    void stopServers() {
        rig.close();
    }

    @Test
    void sixClustersMoveInTwoWavesThroughARollbackAndACrash() {

        // A busy machine can make a read time out, and the manual says to repeat the assessment.
        await().atMost(Duration.ofMinutes(10)).pollInSameThread().untilAsserted(() -> rig.run("assess"));
        assertThat(convoy.client().get("/assessments/latest").path("ready").asInt())
                .isEqualTo(6);
        rig.run("program", ProgramRig.FILES + "program.yaml");
        approvePlansByGroup();
        rig.assignOperator(ROLLED_BACK, true);
        rig.run("wave", "start", "first");

        rig.operateUntil(ROLLED_BACK, run -> run.steps().stream()
                .anyMatch(step ->
                        step.kind().startsWith("rebuild") && !step.status().equals("PENDING")));
        convoy.kill();
        convoy.restart();

        rig.operateUntil(ROLLED_BACK, run -> run.summary().state().equals("ROLLED_BACK"));
        rig.assignOperator(ROLLED_BACK, false);
        rig.run("retry", ROLLED_BACK);
        rig.run("wave", "start", "second");
        rig.operateUntilAllHaveMoved();

        assertThat(rig.mostActiveRuns()).isEqualTo(3);
        assertThat(convoy.client().get("/runs").path("items")).hasSize(7);
        assertThat(SixClusters.NAMES).allSatisfy(rig::assertMovedWithoutHarm);
        assertThat(convoy.isAuditIntact()).isTrue();
    }

    private void approvePlansByGroup() {
        rig.run(
                "plan",
                "-l",
                "kind=*",
                "--directory",
                TestLab.DIRECTORY.resolve("first-program").toString());
        JsonNode groups = convoy.client().get("/reviews/groups").path("items");
        assertThat(groups).hasSizeLessThan(SixClusters.NAMES.size());
        groups.forEach(group -> rig.run("approve", "--group", group.path("id").asText()));
    }
}
