package io.convoy.web.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.demo.DemoDirectory;
import io.convoy.cli.demo.TestInstance;
import io.convoy.inventory.document.ClusterTrees;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.program.cost.estimate.CostReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Gives a spreadsheet's 40 clusters targets, sizes and costs in a real browser, without YAML. Neither the table nor the rule
 * names a host, so Convoy has nothing to resolve or connect to.
 */
@Timeout(900)
@Tag("release")
class EstateIT {

    private static final Path DIRECTORY = Path.of("target", "estate").toAbsolutePath();
    private static final Path TABLE =
            Path.of("src/test/resources/io/convoy/program/targeting/estate.csv").toAbsolutePath();
    private static final String PREVIEW = "Show what it would change";
    private static final Map<String, String> REGIONS =
            Map.of("us-east-1", "us-east4", "eu-west-1", "europe-west3", "ap-southeast-2", "australia-southeast1");

    private final SoftAssertions softly = new SoftAssertions();

    @AfterEach
    void reportPageProblems() {
        softly.assertAll();
    }

    @Test
    void fortyClustersGetTargetsSizesAndCostsFromOneRule() throws IOException {
        new DemoDirectory(DIRECTORY).deleteServerData();
        try (TestInstance convoy = new TestInstance(DIRECTORY, Map.of());
                Browser browser = Browser.start()) {
            Consumer<String> open =
                    path -> browser.openPage(convoy.client().resolveUrl(path).toString());
            Pointer user = new Pointer(browser);
            browser.emulateDisplay(1280, 860, Browser.ColourScheme.LIGHT);
            open.accept("/ui/costs");
            user.click("Use example rates", "Costs");
            open.accept("/ui/import");
            importTable(user);
            addRule(user);
            user.click("billing-db", "rule google").fill("Nodes", "30").click("Save the target", "Now 30");
            softly.check(() -> PageCheck.checkOpenPage(browser, "target"));
            assertTargets(convoy.client());

            open.accept("/ui/costs");
            browser.awaitText("billing-db");
            assertThat(convoy.client().get("/costs", CostReport.class).clusters())
                    .hasSize(40)
                    .allSatisfy(cluster -> assertThat(List.of(
                                    cluster.costs().before(),
                                    cluster.costs().after(),
                                    cluster.costs().transfer()))
                            .allMatch(amount -> amount.unknown().isEmpty() && amount.knownUsd() > 0));

            open.accept("/ui/assessment");
            user.click("Assess the clusters", "40 clusters: The inventory does not say how to reach");
            softly.check(() -> PageCheck.checkOpenPage(browser, "assessment"));
            assertThat(browser.errors()).isEmpty();
        }
    }

    private static void importTable(Pointer user) {
        user.focus("File");
        new Keyboard(user.browser()).chooseFile(TABLE);
        user.click(PREVIEW, "Clusters without a target: 40");
        assertThat(user.browser().evaluate("document.body.innerText").asText())
                .containsOnlyOnce("read as TB")
                .doesNotContain("size '");
        user.click("Import it", "40 new clusters");
    }

    private void addRule(Pointer user) {
        user.click("Add a rule", "New rule").fill("Name", "google").fill("Machine type", "auto");
        REGIONS.forEach((source, target) -> user.fill("Target for aws/" + source, "gcp/" + target)
                .fill("Zones for aws/" + source, "%1$s-a, %1$s-b, %1$s-c".formatted(target)));
        user.click(PREVIEW, "Clusters that change: 40");
        softly.check(() -> PageCheck.checkOpenPage(user.browser(), "rule"));
        user.click("Save the rules", "40 clusters changed");
        softly.check(() -> PageCheck.checkOpenPage(user.browser(), "rules"));
    }

    private static void assertTargets(ConvoyClient client) {
        List<Cluster> clusters = client.get("/inventory?resolved=true")
                .path("clusters")
                .valueStream()
                .map(ClusterTrees::toCluster)
                .toList();
        assertThat(clusters)
                .hasSize(40)
                .allMatch(SimulatedClusters::isUnreachable)
                .allSatisfy(cluster -> {
                    assertThat(cluster.labels()).containsKeys("customer", "peak-cpu");
                    assertThat(cluster.newDatacenters())
                            .extracting(Datacenter::region)
                            .isEqualTo(cluster.datacenters().stream()
                                    .map(source -> REGIONS.get(source.region()))
                                    .toList());
                    assertThat(cluster.newDatacenters())
                            .allMatch(datacenter -> datacenter.racks().size() == 3
                                    && datacenter.nodeSizes().count() == datacenter.nodeCount());
                });
    }
}
