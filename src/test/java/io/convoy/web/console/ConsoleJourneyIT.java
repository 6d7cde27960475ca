package io.convoy.web.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.ProgramCalls;
import io.convoy.cli.demo.DemoDirectory;
import io.convoy.cli.demo.TestInstance;
import io.restassured.RestAssured;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests user journeys through the console by keyboard, in a real browser and with the packaged server. */
@Timeout(900)
class ConsoleJourneyIT {

    private static final Path PLACE = Path.of("target", "journey").toAbsolutePath();
    private static final String INVENTORY = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: %1$s
            clusters:
              - name: %1$s
                kind: kafka
                version: 3.9.2
                labels: {pretend: PT2S, pretend-gate: Has the owner agreed, note: "<script>alert(1)</script>"}
                datacenters: [{name: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]
                target: {strategy: pretend}
            """;

    private static TestInstance convoy;

    private Browser browser;
    private Keyboard keys;

    @BeforeAll
    static void startConvoy() {
        new DemoDirectory(PLACE).deleteServerData();
        convoy = new TestInstance(PLACE, Map.of());
    }

    @BeforeEach
    void startBrowser() throws IOException {
        browser = Browser.start();
        browser.emulateDisplay(1280, 860, Browser.ColourScheme.LIGHT);
        keys = new Keyboard(browser);
    }

    @AfterEach
    void closeBrowser() {
        browser.close();
    }

    @AfterAll
    static void stopConvoy() {
        convoy.close();
    }

    private void open(String path) {
        browser.openPage(convoy.client().resolveUrl(path).toString());
    }

    /** Any other Chromium would take this name for the loopback address. */
    @Test
    void theBrowserResolvesNoOtherHostName() {
        String url =
                "http://convoy.localhost:" + convoy.client().resolveUrl("/").getPort();

        assertThat(browser.sendCommand("Page.navigate", Map.of("url", url)).toString())
                .contains("ERR_NAME_NOT_RESOLVED");
    }

    @Test
    void aRunIsPausedAnsweredProvenAndReplayed() {
        startRun("orders");
        open("/ui/clusters");
        keys.activateAndAwait("Now", "Has the owner agreed");

        keys.pressControl('k').type("pause orders").pressEnter();
        browser.awaitText("The run stops at its next safe point; nothing is undone");
        keys.tabTo("Why").type("the owner is away").activateAndAwait("Pause orders", "Resume orders");
        keys.expandSection("Resume orders")
                .tabTo("Why")
                .type("the owner is back")
                .activateAndAwait("Resume orders", "What makes you sure");
        keys.tabTo("What makes you sure")
                .type("she has written")
                .activateAndAwait("Yes, continue with orders", "Moved");

        keys.activateAndAwait("Replay", "After event 1 of")
                .tabTo("Move through")
                .key("End", 35, "", 0);
        browser.awaitText("she has written");
        keys.activateAndAwait("Evidence", "orders").activateAndAwait("orders", "Evidence of orders");
        keys.activateAndAwait("Audit", "the owner is away");
        assertThat(browser.errors()).isEmpty();
    }

    @Test
    void withoutJavaScriptAClusterIsImportedReviewedStartedAndRolledBack() throws IOException {
        browser.sendCommand("Emulation.setScriptExecutionDisabled", Map.of("value", true));
        fromFileToStartedWave("clicks");
        awaitState("clicks", "WAITING");

        keys.activateAndAwait("clicks", "<script>alert(1)</script>")
                .activateAndAwait("Follow its run", "Run of clicks");
        keys.expandSection("Roll back clicks")
                .tabTo("Why")
                .type("not tonight")
                .activateAndAwait("Roll back clicks", "undoes its steps");

        awaitState("clicks", "ROLLED_BACK");
        keys.activateAndAwait("What is proven", "Evidence of clicks");
    }

    private static void startRun(String cluster) {
        imported(cluster);
        String plans = "/clusters/" + cluster + "/plans";
        String digest = convoy.client().post(plans, Map.of()).path("digest").asText();
        convoy.client().put(plans + "/latest/approval", Map.of("digest", digest));
        RestAssured.port = convoy.client().resolveUrl("/").getPort();
        try {
            ProgramCalls.putProgram("waves: [{name: pilot, clusters: [" + cluster + "]}]")
                    .then()
                    .statusCode(200);
        } finally {
            RestAssured.reset();
        }
        convoy.client().post("/waves/pilot/start", Map.of());
    }

    private void fromFileToStartedWave(String cluster) throws IOException {
        open("/ui/import");
        keys.tabTo("File")
                .chooseFile(Files.writeString(PLACE.resolve(cluster + ".yaml"), INVENTORY.formatted(cluster)));
        keys.activateAndAwait("Show what it would change", "Nothing was stored yet")
                .activateAndAwait("Import it", "Imported");
        keys.activateAndAwait("Edit the program", "Add a wave").activateAndAwait("Add a wave", "New wave");
        keys.tabTo("Name").type("first").tabTo("Clusters by name").type(cluster);
        keys.activateAndAwait("Show what it would do", "What it would do")
                .activateAndAwait("Save the program", "The program was changed");
        keys.activateAndAwait("first", "Waits for").activateAndAwait("Review its plans", "Make the missing plans");
        keys.activateAndAwait("Make 1 missing", "Made 1 plan").activateAndAwait(cluster, "Discussion");
        keys.expandSection("Comment")
                .tabTo("Your comment")
                .type("Who is on call?")
                .activateAndAwait("Add the comment", "Who is on call?");
        keys.tabTo("Answer").type("Ann").activateAndAwait("Resolve", "Resolved by");
        keys.expandSection("Approve").activateAndAwait("Approve the plan of " + cluster, "is approved");
        keys.activateAndAwait("Program", "Schedule").activateAndAwait("first", "Waits for");
        keys.expandSection("Start wave").activateAndAwait("Start wave", "is started");
    }

    private static void awaitState(String cluster, String state) {
        await().atMost(Duration.ofMinutes(2))
                .until(
                        () -> convoy.client()
                                .get("/runs?cluster=" + cluster)
                                .at("/items/0/state")
                                .asText(),
                        state::equals);
    }

    @Test
    void aPageIsStaleWhileConvoyIsDownThenCatchesUpAndKeepsFormInput() {
        imported("ledger");
        open("/ui/clusters");
        browser.awaitText("Live");
        browser.evaluate("document.querySelector('main [name=q]').focus()");
        keys.type("half a wo").tabTo("Choose ledger").key(" ", 32, " ", 0);

        convoy.kill();
        try {
            browser.awaitText("Stale since");
        } finally {
            convoy.restart();
        }
        imported("journal");

        browser.awaitText("journal");
        browser.awaitText("Live");
        assertThat(browser.evaluate(
                                "[document.querySelector('main [name=q]').value, document.activeElement.value, document.activeElement.checked].join()")
                        .asText())
                .isEqualTo("half a wo,ledger,true");
    }

    @Test
    void aPageWhoseFirstConnectionFailsTriesAgain() {
        browser.blockUrls("*/ui/live*");
        open("/ui/clusters");
        browser.awaitText("Stale since");
        imported("ratings");

        browser.blockUrls();

        browser.awaitText("ratings");
        browser.awaitText("Live");
    }

    @Test
    void aPageThatCouldNotFetchItsUpdatesFetchesThemLater() {
        open("/ui/clusters");
        browser.awaitText("Live");
        browser.blockUrls("*/ui/clusters*");
        imported("reviews");
        browser.awaitText("Stale since");

        browser.blockUrls();

        browser.awaitText("reviews");
        browser.awaitText("Live");
    }

    @Test
    void aSilentlyDroppedConnectionIsReplaced() {
        String firstIsDeaf = """
                const Real = EventSource;
                EventSource = function () { EventSource = Real; return {addEventListener() {}, close() {}}; };
                """;
        browser.sendCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", firstIsDeaf));
        open("/ui/clusters");

        imported("returns");

        browser.awaitText("returns");
        browser.awaitText("Live");
    }

    @Test
    void anErrorStaysInItsFormWhileAHoldBannerComesAndGoes() {
        imported("invoices");
        open("/ui/clusters/invoices");
        browser.awaitText("Live");

        convoy.client().put("/holds/cluster:invoices", Map.of("reason", "an outage"));
        browser.awaitText("Cluster invoices is on hold");
        open("/ui/clusters");
        browser.awaitText("Live");

        browser.evaluate("document.querySelector('main [name=q]').focus()");
        keys.type("half a wo").tabTo("Show what will happen").pressEnter();
        browser.awaitText("Choose at least one cluster");
        imported("payments");
        browser.awaitText("payments");
        assertThat(browser.evaluate(
                                "[location.pathname, document.querySelector('main [name=q]').value, document.querySelector('#bulk [role=alert]').innerText].join()")
                        .asText())
                .isEqualTo("/ui/clusters,half a wo,Choose at least one cluster");

        browser.evaluate("document.querySelector('.skip').focus()");
        keys.expandSection("Release").activateAndAwait("Release the hold", "is released");
        assertThat(browser.evaluate("location.pathname + ' ' + document.querySelectorAll('#hold-banner').length")
                        .asText())
                .isEqualTo("/ui/clusters 0");
    }

    @Test
    void aLongNameDoesNotEnlargeTheHeaderOnAPhone() {
        browser.emulateDisplay(375, 740, Browser.ColourScheme.LIGHT);
        open("/ui/settings");
        browser.evaluate(
                "document.querySelector('.who > span').textContent = 'a.very.long.name@platform.example.com/0123456789abcdef'");

        assertThat(browser.evaluate("document.querySelector('.bar').offsetHeight")
                        .asInt())
                .isBetween(40, 110);
        assertThat(browser.evaluate("document.querySelector('.who').getBoundingClientRect().right")
                        .asInt())
                .isBetween(300, 375);
    }

    private static void imported(String cluster) {
        convoy.client()
                .postBytes("/inventory/imports", INVENTORY.formatted(cluster).getBytes(StandardCharsets.UTF_8));
    }
}
