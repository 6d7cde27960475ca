package io.convoy.program.targeting;

import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.cli.commands.CliRunner;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.store.InventoryEditor;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.inventory.store.WriteRequest;
import io.convoy.program.scheduling.PretendFleet;
import io.convoy.web.api.TokensForTests;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.hamcrest.Matchers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rules, single targets and the download through the API and the command line. The rules select only this test's cluster. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class RulesApiTest {

    private static final String RULES = "/api/v1/inventory/rules";

    @Inject
    InventoryStore inventory;

    @Inject
    MigratedClusterStore migratedClusters;

    @Inject
    PretendFleet runs;

    @Inject
    InventoryEditor editor;

    @TempDir
    Path directory;

    private final String name = "ruled-" + UUID.randomUUID().toString().substring(0, 8);
    private final ClusterName cluster = new ClusterName(name);

    @AfterEach
    void removeRules() {
        runs.endActiveRuns();
        given().body("rules: []").put(RULES).then().statusCode(200);
    }

    private String rules(String region, String more) {
        return "# Zürich\nrules: [{name: all, select: name=%s, regions: {us-east-1: {provider: gcp, region: %s, zones: [b, c, d]}}, %s}]\n"
                .formatted(name, region, more);
    }

    private ValidatableResponse putRules(String region, String more) {
        return given().body(rules(region, more).getBytes(UTF_8))
                .put(RULES)
                .then()
                .statusCode(200);
    }

    private ValidatableResponse importTable(String columns, String cells) {
        return importTable(given(), columns, cells);
    }

    private ValidatableResponse importTable(RequestSpecification request, String columns, String cells) {
        return request.body("cluster,kind,version,provider,region,nodes" + columns + "\n" + name
                        + ",kafka,3.9.2,aws,us-east-1,3" + cells)
                .post("/api/v1/inventory/imports?fleet=" + name)
                .then();
    }

    private Cluster stored() {
        return inventory.get(cluster).cluster();
    }

    private Datacenter successor() {
        return stored().newDatacenters().get(0);
    }

    private static String run(String... arguments) {
        CliRunner.CommandOutput output = CliRunner.run(arguments);
        assertThat(output.exitCode()).as(output.err()).isZero();
        return output.out();
    }

    @Test
    void rulesArePreviewedAppliedAndWithdrawnAndSurviveTheDownload() throws IOException {
        importTable("", "").statusCode(200);
        String file = Files.writeString(directory.resolve("rules.yaml"), rules("us-east1", ""))
                .toString();

        assertThat(run("rules", file, "--dry-run")).contains("~ " + name, "1 cluster would change");
        assertThat(stored().target()).isEmpty();
        run("rules", file);
        assertThat(run("rules")).isEqualTo(rules("us-east1", ""));
        assertThat(run("inventory", "--fleet", name, "--resolved")).contains("us-east1");
        importTable("", "").body("unchanged", Matchers.is(1));
        given().body(run("inventory", "--fleet", name))
                .post("/api/v1/inventory/imports")
                .then()
                .body("unchanged", Matchers.is(1));
        given().header("If-None-Match", "*").body("rules: []").put(RULES).then().statusCode(412);
        given().body(given().get(RULES).asString().replace("us-east1", "us-east4"))
                .put(RULES)
                .then()
                .statusCode(200);
        assertThat(successor().region()).isEqualTo("us-east4");
        removeRules();
        assertThat(stored().target()).isEmpty();
    }

    @Test
    void ownValuesOutlastRulesAndTablesUntilTheyAreReset() {
        putRules("us-east1", "target: {throttle: 1MiB}");
        importTable(",node size,data size", ",m5.xlarge,1TiB").statusCode(200);
        run("size", name, "--apply");
        run("target", name, "--set", "nodes=9");
        putRules("us-east4", "target: {throttle: 2MiB}");

        assertThat(run("target", name)).contains("us-east1  (cluster)", "9  (cluster)", "2MiB  (rule all)");
        importTable(",Target Region", ",us-west1").statusCode(200);
        assertThat(successor().region()).isEqualTo("us-west1");
        assertThat(successor().nodeSizes()).hasSize(9);
        assertThat(CliRunner.run("target", name, "--set", "region/nowhere=x").err())
                .contains("region/us-east-1");
        assertThat(run("target", name, "--reset")).contains("us-east4  (rule all)", "3  (default)");
    }

    @Test
    void thePreviewShowsTheDecidingValuesAndAsksAboutUnreadableOnes() throws IOException {
        putRules("us-east1", "");
        String table =
                "cluster,kind,version,provider,region,nodes,Wave,Target Region,Customer\n%1$s,kafka,3.9.2,aws,us-east-1,3,Out of scope,TBC,Contoso Ltd\n%1$s-b,kafka,3.9.2,aws,us-east-1,3,,,contoso ltd"
                        .formatted(name);
        String page = given().header("Sec-Fetch-Site", "same-origin")
                .multiPart("file", "fleet.csv", table.getBytes(UTF_8))
                .post("/ui/import")
                .asString()
                .replace("&#39;", "'");

        assertThat(List.of(
                        page,
                        run(
                                "import",
                                Files.writeString(directory.resolve("fleet.csv"), table)
                                        .toString(),
                                "--dry-run")))
                .allSatisfy(preview -> assertThat(preview)
                        .contains(
                                "wave: empty (1), 'Out of scope' (1)",
                                name + ": The label wave is 'Out of scope'",
                                name + ": Target region: 'TBC'",
                                "'Contoso Ltd', 'contoso ltd'"));
    }

    @Test
    void anImportSaysWhenALabelChangesATargetOrAnEditIsUndone() {
        putRules("us-east1", "");
        String file =
                "{apiVersion: convoy/v1, kind: Inventory, fleet: %1$s, clusters: [{name: %1$s, kind: kafka, version: 3.9.2, labels: {target-version: 4.0.0}, target: {strategy: kafka-drain-out}, datacenters: [{name: d, provider: aws, region: us-east-1, racks: [{name: r, nodes: 3}]}]}]}"
                        .formatted(name);
        Supplier<String> importFile = () -> given().body(file)
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(200)
                .extract()
                .path("questions")
                .toString();

        assertThat(importFile.get()).contains("target-version", "'4.0.0'");
        assertThat(importFile.get()).doesNotContain("target-version");
        run("target", name, "--set", "region=us-west1");
        importTable(",Target Region", ",\n" + name + "-b,kafka,3.9.2,aws,us-east-1,3,stay")
                .body("questions", Matchers.hasItem(Matchers.stringContainsInOrder(name, "Conflict", "'us-west1'")));
    }

    @Test
    void anotherWriteMayOvertakeAResolutionWhichIsThenRepeated() {
        importTable(",team", ",first").statusCode(200);
        List<String> teams = new ArrayList<>();

        editor.resolveThenLock(WriteRequest.unchecked(Actor.CONVOY, false), () -> {
            teams.add(stored().owner().team().orElseThrow());
            if (teams.size() == 1) {
                importTable(",team", ",second").statusCode(200);
            }
            return teams;
        });

        assertThat(teams).containsExactly("first", "second");
    }

    @Test
    void aMovingClusterKeepsItsValuesAndIsNamed() {
        String strategy = "target: {strategy: pretend}";
        putRules("us-east1", strategy);
        importTable(",label:pretend", ",PT1H").statusCode(200);
        runs.adopt(cluster);
        runs.approvePlan(runs.createPlan(cluster));
        PretendFleet.inTransaction(() -> runs.startRun(cluster, "ruled"));
        Cluster before = stored();

        putRules("us-east4", strategy + ", access: {contactPoints: ['127.66.0.1:1']}")
                .body("notes", Matchers.hasItem(Matchers.startsWith(name + ": A run")));
        assertThat(stored()).isEqualTo(before);
        importTable(",team", ",shop").statusCode(200);
        importTable(",Target Region", ",us-west1").statusCode(409);
        assertThat(stored().target()).isEqualTo(before.target());
        assertThat(stored().owner().team()).contains("shop");

        runs.endActiveRuns();
        putRules("us-east4", "");
        assertThat(successor().region()).isEqualTo("us-east4");
    }

    @Test
    void aMovedClusterGetsNeitherANewTargetNorItsOldNodesFromTheTable() {
        String sameRegion = "rules: [{name: all, select: name=" + name + ", regions: {'*': {}}, nodes: 5}]";
        given().body(sameRegion).put(RULES).then().statusCode(200);
        importTable(",datacenter", ",dc1").statusCode(200);
        importTable("", "").body("unchanged", Matchers.is(1));
        QuarkusTransaction.requiringNew()
                .run(() -> migratedClusters.recordMigration(cluster, "kafka-shared-cluster", List.of()));

        importTable("", "").statusCode(200);
        given().body(sameRegion).put(RULES).then().statusCode(200);

        assertThat(stored().target()).isEmpty();
        assertThat(stored().nodeCount()).isEqualTo(5);
    }

    @Test
    void aPlannerCannotSendTheRulesCredentialsToANewHost() {
        String planner = TokensForTests.createToken("pat", "planner");
        importTable(",contact points", ",127.66.9.1:1").statusCode(200);
        String access = "access: {credentials: 'env:${cluster.NAME}_KAFKA'}";

        TokensForTests.withToken(planner)
                .body(rules("us-east1", access).getBytes(UTF_8))
                .put(RULES)
                .then()
                .statusCode(422)
                .body("detail", Matchers.containsString("not sent"));
        putRules("us-east1", access);
        importTable(TokensForTests.withToken(planner), ",contact points", ",127.66.9.2:1")
                .statusCode(422)
                .body("detail", Matchers.containsString("not sent"));
        importTable(",contact points", ",127.66.9.2:1").statusCode(200);

        assertThat(stored().access().orElseThrow().contactPoints()).containsExactly(Endpoint.parse("127.66.9.2:1"));
    }

    @Test
    void aTokenForATenantWithoutClustersGetsAWarningUntilATableNamesThatCustomer() {
        String[] create = {"token", "create", "tenant", "--role", "viewer@tenant:" + name};
        assertThat(CliRunner.run(create).err()).contains("No cluster is in tenant:" + name);

        importTable(",Customer", "," + name).statusCode(200);

        CliRunner.CommandOutput created = CliRunner.run(create);
        assertThat(created.err()).doesNotContain("No cluster");
        TokensForTests.withToken(created.out().strip())
                .get("/api/v1/clusters/" + name)
                .then()
                .statusCode(200);
    }

    @Test
    void clustersOnOneEnsembleNameEachOtherAndTheirDownloadCanBeImported() {
        importTable(",zookeeper,chroot", ",127.66.9.3:1,/a").statusCode(200);
        given().body("cluster,kind,version,provider,region,nodes,zookeeper,chroot\n" + name
                        + "-later,kafka,3.9.2,aws,r,3,127.66.9.3:1,/b")
                .post("/api/v1/inventory/imports?fleet=" + name)
                .then()
                .statusCode(200);

        given().body(run("inventory", "--fleet", name))
                .post("/api/v1/inventory/imports")
                .then()
                .statusCode(200);

        assertThat(stored().findMetadata().orElseThrow().sharedWith())
                .containsExactly(new ClusterName(name + "-later"));
    }
}
