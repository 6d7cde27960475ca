package io.convoy.web.console;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.awaitility.Awaitility.await;

import io.convoy.ProgramCalls;
import io.restassured.http.ContentType;
import java.time.Duration;
import java.util.Map;

/** Starts a one-minute migration of a pretend cluster, using only the API. */
final class PretendRun {

    private PretendRun() {}

    /** Imports, plans, approves and starts the cluster, and returns the id of its run. */
    static String startRun(String cluster) {
        given().body("""
                        apiVersion: convoy/v1
                        kind: Inventory
                        fleet: %1$s
                        clusters:
                          - name: %1$s
                            kind: kafka
                            version: 3.9.2
                            labels: {pretend: PT1M}
                            datacenters: [{name: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]
                            target: {strategy: pretend}
                        """.formatted(cluster))
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(200);
        String plansPath = "/api/v1/clusters/" + cluster + "/plans";
        String digest = given().post(plansPath).then().statusCode(201).extract().path("digest");
        given().contentType(ContentType.JSON)
                .body(Map.of("digest", digest, "comment", "read"))
                .put(plansPath + "/latest/approval")
                .then()
                .statusCode(200);
        ProgramCalls.putProgram("waves: [{name: pretended, clusters: [" + cluster + "]}]")
                .then()
                .statusCode(200);
        given().post("/api/v1/waves/pretended/start").then().statusCode(200);
        String runsPath = "/api/v1/runs?cluster=" + cluster;
        // A run is pending until its first poll, and its page offers no pause before that.
        await().atMost(Duration.ofMinutes(2))
                .until(() -> "WAITING".equals(get(runsPath).path("items[0].state")));
        return get(runsPath).path("items[0].id");
    }
}
