package io.convoy.web.api;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.PostgresForTests;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.MultipartForm;
import io.convoy.inventory.model.UndiscoveredFact;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Files of other tools over HTTP. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ImportSourcesApiTest {

    private static final String IMPORTS = "/api/v1/inventory/imports?fleet=sources";
    private static final File SAMPLES = new File("inventory/samples");

    @Test
    void severalFilesAndAMappingAreOneImport() {
        given().multiPart("file", new File(SAMPLES, "capacity.json"))
                .multiPart("file", new File(SAMPLES, "kafka-topics.txt"))
                .multiPart("mapping", new File(SAMPLES, "kafka-mapping.yaml"))
                .post(IMPORTS)
                .then()
                .statusCode(200)
                .body("added", equalTo(List.of("clicks")))
                .body("facts.clicks", containsString("3 nodes"))
                .body("recognisedAs", hasItem("capacity.json: capacities for Cruise Control"))
                .body("left", hasItem(containsString("capacity of brokers that are not named")));
        get("/api/v1/clusters/clicks").then().statusCode(200).body("cluster.version", equalTo("3.6.2"));
    }

    @Test
    void theCommandLineSendsAMultipartForm() throws IOException {
        ConvoyClient client = new ConvoyClient(URI.create("http://127.0.0.1:" + RestAssured.port), Optional.empty());
        Path samples = SAMPLES.toPath();
        MultipartForm files = MultipartForm.of(
                List.of(samples.resolve("workbook.xlsx"), samples.resolve("ec2.json")),
                Optional.of(samples.resolve("cmdb-mapping.yaml")));

        JsonNode answer = client.postForm("/inventory/imports?fleet=sources&dryRun=true", files);

        assertThat(answer.path("recognisedAs"))
                .extracting(JsonNode::asText)
                .containsExactly("workbook.xlsx: a workbook", "ec2.json: instances of Amazon EC2");
    }

    @Test
    void theParsedSourcesAreReturnedAsAnInventoryFile() {
        given().accept("application/yaml")
                .body(new File(SAMPLES, "nodetool.txt"))
                .post(IMPORTS + "&dryRun=true")
                .then()
                .statusCode(200)
                .contentType("application/yaml")
                .body(containsString("name: orders"), containsString("us-east-1"));
        given().accept("application/yaml")
                .body(new File(SAMPLES, "nodetool.txt"))
                .post(IMPORTS)
                .then()
                .statusCode(422);
    }

    @Test
    void aToolsFileLeavesOwnersAndTargetsAlone() throws IOException {
        String mine = """
                {apiVersion: convoy/v1, kind: Inventory, fleet: sources, clusters: [{name: keepers, kind: cassandra, version: 4.1.3,
                  tier: gold, owner: {team: shop}, datacenters: [{name: us-east-1, provider: aws, region: us-east-1,
                  racks: [{name: a, nodes: 3}]}]}]}
                """;
        given().body(mine).post(IMPORTS).then().statusCode(200);

        String printed = Files.readString(SAMPLES.toPath().resolve("nodetool.txt"));
        given().body(printed.replace("Name: Orders", "Name: Keepers"))
                .post(IMPORTS)
                .then()
                .statusCode(200)
                .body("changed.size()", equalTo(1));
        get("/api/v1/clusters/keepers")
                .then()
                .body("cluster.tier", equalTo("gold"))
                .body("cluster.owner.team", equalTo("shop"));
    }

    @Test
    void aFormWithoutAFileIsRefused() {
        given().multiPart("mapping", new File(SAMPLES, "kafka-mapping.yaml"))
                .post(IMPORTS)
                .then()
                .statusCode(422)
                .body("detail", containsString("no part 'file'"));
    }

    @Test
    void openCellsAreNotPlannedWithAndNeitherReplaceNorPruneWhatIsStored() {
        String imports = "/api/v1/inventory/imports?fleet=tracker";
        String header = "cluster,kind,version,provider,region,nodes,contact points\n";
        String open = header + "tracked,kafka,TBD,aws,us-east-1,TBD,127.66.0.1:1\n";
        given().body(open).post(imports).then().statusCode(200);
        given().post("/api/v1/clusters/tracked/plans").then().statusCode(409).body("detail", containsString("--adopt"));

        given().body(header + "tracked,kafka,3.9.1,aws,us-east-1,3,127.66.0.1:1\n")
                .post(imports)
                .then()
                .statusCode(200);

        assertThat(get("/api/v1/clusters/tracked").asString()).doesNotContain(UndiscoveredFact.LABEL);
        given().body(open).post(imports).then().body("unchanged", equalTo(1));
        given().body(open + "untracked,kafka,TBD,aws,us-east-1,3,\n")
                .post(imports + "&prune=true")
                .then()
                .statusCode(422);
    }
}
