package io.convoy.ui;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.awaitility.Awaitility.await;

import io.convoy.ProgramCalls;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates twenty pretend clusters, some of them migrating, so that the console's pages have content for screenshots.
 */
final class ScreenshotFleet {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final List<String> NAMES = List.of(
            "orders",
            "payments",
            "clicks",
            "sessions",
            "search",
            "ledger",
            "catalog",
            "reviews",
            "shipping",
            "invoices",
            "metrics",
            "profiles",
            "carts",
            "stock",
            "alerts",
            "journal",
            "media",
            "quotes",
            "returns",
            "trips");
    private static final List<String> REGIONS = List.of("us-east-1", "eu-west-1", "ap-south-1");
    private static final List<String> TEAMS = List.of("shop", "billing", "platform", "data");

    private static final String PROGRAM = """
            limits: {clusters: 4}
            waves:
              - {name: pilot, clusters: [orders, payments, clicks, sessions]}
              - {name: shops, clusters: [search, ledger, catalog, reviews, shipping, invoices, metrics], after: [pilot]}
              - {name: rest, clusters: [profiles, carts, stock, alerts, journal, media, quotes, returns, trips], after: [shops]}
            """;

    private ScreenshotFleet() {}

    /**
     * Creates the fleet. Afterwards one cluster has migrated, one is paused, two are migrating, and some plans await
     * approval.
     */
    static ScreenshotFleet startMigrating() {
        given().body(inventory())
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(200);
        NAMES.subList(0, 9).forEach(ScreenshotFleet::planAndApprove);
        given().post("/api/v1/clusters/invoices/plans").then().statusCode(201);
        ProgramCalls.putProgram(PROGRAM).then().statusCode(200);
        given().post("/api/v1/waves/pilot/start").then().statusCode(200);
        await().atMost(TIMEOUT).until(() -> findLatestRunId("sessions") != null);
        sendRunCommand("clicks", "pause", "its disks fill up, look first")
                .then()
                .statusCode(200);
        awaitRunState("clicks", "PAUSED");
        awaitRunState("orders", "SUCCEEDED");
        return new ScreenshotFleet();
    }

    /** Returns the path of each page, keyed by the name of its screenshot. */
    Map<String, String> pages() {
        Map<String, String> pages = new LinkedHashMap<>();
        pages.put("now", "/ui");
        pages.put("fleet", "/ui/clusters?group=region");
        pages.put("cluster", "/ui/clusters/payments");
        pages.put("runs", "/ui/runs");
        pages.put("run", "/ui/runs/" + findLatestRunId("payments"));
        pages.put("paused", "/ui/runs/" + findLatestRunId("clicks"));
        pages.put("program", "/ui/program");
        pages.put("wave", "/ui/waves/shops");
        pages.put("costs", "/ui/program/change/costs");
        pages.put("replay", "/ui/runs/" + findLatestRunId("orders") + "/replay?event=5");
        pages.put("clients", "/ui/clusters/payments/clients");
        pages.put("find", "/ui/find?q=pay");
        pages.put("change", "/ui/program/change");
        pages.put("calendar", "/ui/calendar");
        pages.put("plans", "/ui/plans");
        pages.put("plan", "/ui/clusters/invoices/plans/1");
        pages.put("evidence", "/ui/clusters/orders/evidence");
        pages.put("audit", "/ui/audit");
        pages.put("settings", "/ui/settings");
        return pages;
    }

    private static String inventory() {
        StringBuilder text = new StringBuilder("apiVersion: convoy/v1\nkind: Inventory\nfleet: acme\nclusters:\n");
        for (int i = 0; i < NAMES.size(); i++) {
            boolean isKafka = i % 3 == 2;
            text.append("""
                      - name: %s
                        kind: %s
                        version: %s
                        environment: production
                        tier: %s
                        dataSize: %dGiB
                        owner: {team: %s}
                        labels: {pretend: %s}
                        datacenters: [{name: old, provider: aws, region: %s, racks: [{name: a, nodes: 3}, {name: b, nodes: 3}]}]
                        target:
                          strategy: pretend
                          datacenters: [{name: new, replaces: old, provider: gcp, region: us-east4, racks: [{name: a, nodes: 6}]}]
                    """.formatted(
                            NAMES.get(i),
                            isKafka ? "kafka" : "cassandra",
                            isKafka ? "3.9.2" : "4.1.10",
                            i % 4 == 0 ? "gold" : "standard",
                            120 + 731 * i % 4000,
                            TEAMS.get(i % TEAMS.size()),
                            i == 0 ? "PT2S" : "PT" + (3 + i % 5) + "H",
                            REGIONS.get(i % REGIONS.size())));
        }
        return text.toString();
    }

    private static void planAndApprove(String cluster) {
        String plansPath = "/api/v1/clusters/" + cluster + "/plans";
        String digest = given().post(plansPath).then().statusCode(201).extract().path("digest");
        given().contentType(ContentType.JSON)
                .body(Map.of("digest", digest, "comment", "read"))
                .put(plansPath + "/latest/approval")
                .then()
                .statusCode(200);
    }

    /** Returns the id of the cluster's latest run, or null if there is none yet. */
    private static @Nullable String findLatestRunId(String cluster) {
        return get("/api/v1/runs?cluster=" + cluster).path("items[0].id");
    }

    private static Response sendRunCommand(String cluster, String command, String reason) {
        return given().contentType(ContentType.JSON)
                .body(Map.of("reason", reason))
                .post("/api/v1/runs/" + findLatestRunId(cluster) + "/" + command);
    }

    private static void awaitRunState(String cluster, String... states) {
        await().atMost(TIMEOUT).until(() -> List.of(states)
                .contains(get("/api/v1/runs/" + findLatestRunId(cluster)).<String>path("state")));
    }
}
