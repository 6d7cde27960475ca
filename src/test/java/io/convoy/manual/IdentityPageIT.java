package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.InstalledPrograms;
import io.convoy.Keycloak;
import io.convoy.LocalServers;
import io.convoy.cli.demo.DemoDirectory;
import io.convoy.cli.server.TestPostgres;
import io.convoy.common.base.UrlForm;
import io.convoy.reporting.export.MinioServer;
import io.convoy.web.console.Browser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/examples/identity/README.md} with Keycloak, MinIO, Chromium and two instances, and checks the
 * claims of {@code docs/operations/identity.md} on the way. Keycloak is addressed as {@code localhost} and Convoy as {@code 127.0.0.1}, which a browser treats
 * as two sites.
 */
@Tag("manual")
@Tag("release")
class IdentityPageIT {
    private static final String REALM = "convoy";
    private static final String PLAN_PAGE = "/ui/clusters/orders/plans/1";
    private static final String ME = "/api/v1/me";
    private static final ObjectMapper JSON = new ObjectMapper();

    @RegisterExtension
    final OperatorShell shell = new OperatorShell("identity");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String first = shell.localize("http://127.0.0.1:8080");
    private final String second = "http://127.0.0.1:" + LocalServers.findFreePort();
    private String issuer = "";
    private String administrator = "";
    private String patsToken = "";

    /** An HTTP header that identifies the caller. */
    private record Login(String header, String value) {
        static Login bearer(String token) {
            return new Login("Authorization", "Bearer " + token);
        }

        static Login session(String key) {
            return new Login("Cookie", "convoy-session=" + key);
        }
    }

    @Test
    void aProvisionedReviewerSignsInApprovesAndIsLockedOut(@TempDir Path directory) throws Exception {
        InstalledPrograms.require("curl", "jq", "openssl");
        String realm = shell.localize(Files.readString(Path.of("docs/examples/identity/keycloak-realm.json")));
        try (MinioServer minio = new MinioServer(directory);
                TestPostgres postgres = new TestPostgres(
                        new DemoDirectory(Path.of(System.getProperty("it.directory", "target"), "identity")));
                Keycloak keycloak = Keycloak.start(shell.root().resolve("keycloak"), realm);
                Browser browser = Browser.start()) {
            minio.createBucket("acme-audit");
            configureKeycloak(keycloak, realm);
            shell.replaceExampleValue("http://127.0.0.1:9000", minio.endpoint());
            exportVariables(postgres.environment());
            exportVariables(minio.clientEnvironment());
            exportVariables(Map.of(
                    "CONVOY_CONTEXTS", shell.root().resolve("contexts.json").toString()));
            shell.run(shell.localize("export PATH=/opt/convoy:$PATH"));
            Walkthrough page = shell.followPage("docs/examples/identity/README.md", "Steps");
            ConsoleUser user = new ConsoleUser(browser);

            String group = JSON.readTree(page.runThrough("curl --silent --fail --oauth2-bearer"))
                    .path("id")
                    .asText();
            administrator = shell.run("echo $ADMIN_TOKEN").strip();
            assertThat(new CommandLineSignIn(shell, user, browser).signIn(page, "pat"))
                    .contains("as pat/sso with the roles administrator");
            assertThat(page.runThrough("convoy approve", 1)).contains("You created this plan");
            checkFourEyesAcrossCredentials(user, browser);

            Login session = approveAsRita(user, browser);
            expireStoredLogin();
            verifyExport(page);
            assertThat(shell.run("convoy logout")).isEqualToIgnoringNewLines("Signed out of " + first + "/");
            assertThat(shell.run("convoy get clusters", 1)).contains("Authorization: Bearer");
            checkAccessTokens(keycloak);
            checkGroupChange(session, group);

            Login accessToken = Login.bearer(requestToken("scripts", "rita"));
            Login ownToken = Login.bearer(createToken(Login.bearer(administrator), "Rita", "viewer")
                    .path("token")
                    .asText());
            List<CompletableFuture<?>> streams = List.of(
                    openStream(first + "/ui/live", session),
                    openStream(first + "/api/v1/clusters/orders/status", accessToken));
            page.runToEnd();
            awaitClosed(streams);
            assertLockedOut(first, session, accessToken, ownToken);
            user.startSignIn(first + PLAN_PAGE);
            browser.awaitText("The user rita is deactivated");

            setActive("rita", true);
            assertLockedOut(first, session, accessToken, ownToken);
            user.startSignIn(first + PLAN_PAGE);
            browser.awaitText("approved by rita/sso");
            checkSignOut(keycloak, user, browser);
            checkOutageOnASecondInstance(keycloak, Login.session(user.readSessionKey()));
        }
    }

    /** Adds two clients with the password grant, of which only {@code scripts} gets tokens for Convoy's audience. */
    private void configureKeycloak(Keycloak keycloak, String realm) throws IOException {
        String url = keycloak.url().replace("127.0.0.1", "localhost");
        issuer = url + "/realms/" + REALM;
        shell.replaceExampleValue("http://localhost:8180", url);
        String client = """
                {"clientId": "%s", "publicClient": true, "directAccessGrantsEnabled": true,
                 "attributes": {"access.token.lifespan": "1800"}, "protocolMappers": %s}""";
        keycloak.administer(
                "POST",
                "/" + REALM + "/clients",
                client.formatted("scripts", JSON.readTree(realm).at("/clients/1/protocolMappers")));
        keycloak.administer("POST", "/" + REALM + "/clients", client.formatted("payroll", "[]"));
    }

    private void checkFourEyesAcrossCredentials(ConsoleUser user, Browser browser) throws Exception {
        user.openNewWindow();
        user.startSignIn(first + PLAN_PAGE);
        user.enterPassword("pat");
        browser.awaitText("You created this plan");

        Login pat = Login.bearer(requestToken("scripts", "pat"));
        JsonNode child = createToken(pat, "bob", "administrator");
        JsonNode grandchild = createToken(Login.bearer(child.path("token").asText()), "carl", "reviewer");
        String foreignId = createToken(Login.bearer(administrator), "dora", "reviewer")
                .path("id")
                .asText();
        JsonNode rotated = JSON.readTree(send("POST", first + "/api/v1/tokens/" + foreignId + "/rotate", pat, "{}")
                .body());
        JsonNode namesake = createToken(Login.bearer(administrator), "Pat", "reviewer");
        String plan = first + "/api/v1/clusters/orders/plans/1";
        String approval = "{\"digest\": " + JSON.readTree(get(plan, pat).body()).path("digest") + "}";
        for (JsonNode token : List.of(child, grandchild, rotated, namesake)) {
            HttpResponse<String> response = send(
                    "PUT", plan + "/approval", Login.bearer(token.path("token").asText()), approval);
            assertThat(response.body()).as(token.path("name").asText()).contains("You created this plan");
            assertThat(response.statusCode()).isEqualTo(403);
        }
        patsToken = grandchild.path("token").asText();
    }

    private void checkSignOut(Keycloak keycloak, ConsoleUser user, Browser browser) throws Exception {
        Login session = Login.session(user.readSessionKey());
        user.click("form[action=\"/ui/sign-out\"] button");
        browser.awaitText("Sign in with single sign-on");
        assertThat(get(first + PLAN_PAGE, session).statusCode()).isEqualTo(303);

        // Keycloak asks for the password again, because its session has ended too.
        user.startSignIn(first + PLAN_PAGE);
        user.enterPassword("rita");
        browser.awaitText("approved by rita/sso");
        Login renewed = Login.session(user.readSessionKey());
        assertThat(get(first + PLAN_PAGE, renewed).statusCode()).isEqualTo(200);
        String id = keycloak.administer("GET", "/" + REALM + "/users?username=rita", "")
                .at("/0/id")
                .asText();
        keycloak.administer("POST", "/" + REALM + "/users/" + id + "/logout", "");
        patiently().until(() -> get(first + PLAN_PAGE, renewed).statusCode() == 303);

        user.startSignIn(first + PLAN_PAGE);
        user.enterPassword("rita");
        browser.awaitText("approved by rita/sso");
        assertThat(browser.errors()).noneMatch(error -> error.contains("Content Security Policy"));
    }

    /** Forces the next command to use its refresh token. */
    private void expireStoredLogin() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(shell.root().resolve("logins"), "*.json")) {
            Path file = files.iterator().next();
            ObjectNode login = (ObjectNode) JSON.readTree(file.toFile());
            Files.writeString(
                    file,
                    login.put("expiresAt", 0).put("accessToken", "expired").toString());
        }
    }

    private Login approveAsRita(ConsoleUser user, Browser browser) throws IOException {
        user.openNewWindow();
        user.visit(first + PLAN_PAGE);
        browser.awaitText("Sign in with single sign-on");
        browser.saveScreenshot(Path.of("target/manual/sign-in.png"));
        user.startSignIn(first + PLAN_PAGE);
        user.enterPassword("rita");
        user.click("#act-approve button");
        browser.awaitText("approved by rita/sso");
        user.followLinkFrom(issuer + "/.well-known/openid-configuration", first + PLAN_PAGE);
        browser.awaitText("approved by rita/sso");
        return Login.session(user.readSessionKey());
    }

    private void verifyExport(Walkthrough page) throws Exception {
        Instant approved = Clock.systemUTC().instant();
        patiently().until(() -> {
            JsonNode time = JSON.readTree(get(first + "/api/v1/exports", Login.bearer(administrator))
                            .body())
                    .at("/items/0/caughtUpAt");
            return time.isTextual() && Instant.parse(time.asText()).isAfter(approved);
        });
        assertThat(page.runThrough("zcat")).contains("rita/sso");
    }

    private void checkAccessTokens(Keycloak keycloak) throws Exception {
        Login rita = Login.bearer(requestToken("scripts", "rita"));
        assertThat(JSON.readTree(get(first + ME, rita).body()).path("roles")).hasToString("[\"reviewer@tenant:acme\"]");
        assertThat(get(first + "/scim/v2/Users", rita).statusCode()).isEqualTo(403);
        assertThat(get(first + "/scim/v2/Users", Login.session("none")).statusCode())
                .isEqualTo(401);
        assertThat(get(
                                first + "/api/v1/clusters",
                                Login.bearer(shell.run("echo $SCIM_TOKEN").strip()))
                        .statusCode())
                .isEqualTo(403);
        assertRefused(requestToken("payroll", "rita"), "does not have the audience convoy");
        // Keycloak signs with the same key under its other host name, and states another issuer.
        assertRefused(
                keycloak.requestAccessToken(REALM, createPasswordGrant("scripts", "rita")),
                "was not issued by " + issuer);
    }

    private void checkGroupChange(Login session, String group) throws Exception {
        String members = "[{\"value\": \"" + shell.run("echo $RITA").strip() + "\"}]";
        CompletableFuture<?> stream = openStream(first + "/ui/live", session);
        patch("/Groups/" + group, "{\"op\": \"remove\", \"path\": \"members\", \"value\": " + members + "}");
        assertThat(get(first + PLAN_PAGE, session).statusCode()).isEqualTo(303);
        awaitClosed(List.of(stream));
        patch("/Groups/" + group, "{\"op\": \"add\", \"path\": \"members\", \"value\": " + members + "}");
        assertThat(get(first + PLAN_PAGE, session).statusCode()).isEqualTo(200);

        // Once the directory has Pat and his group, it overrules the claim in his token.
        Login pat = Login.bearer(requestToken("scripts", "pat"));
        provision("/Users", "{\"schemas\": [\"urn:ietf:params:scim:schemas:core:2.0:User\"], \"userName\": \"PAT\"}");
        assertThat(get(first + ME, pat).statusCode()).isEqualTo(200);
        provision(
                "/Groups",
                "{\"schemas\": [\"urn:ietf:params:scim:schemas:core:2.0:Group\"], \"displayName\": \"migration-team\"}");
        assertThat(get(first + ME, pat).statusCode()).isEqualTo(403);
    }

    private void checkOutageOnASecondInstance(Keycloak keycloak, Login session) throws Exception {
        Login accessToken = Login.bearer(requestToken("scripts", "rita"));
        Login ownToken = Login.bearer(createToken(Login.bearer(administrator), "rita", "viewer")
                .path("token")
                .asText());
        keycloak.stop();
        shell.run("""
                mv "$TEST_PIDS/convoy" "$TEST_PIDS/first"
                echo "rita:$ADMIN_TOKEN-rita viewer" >> tokens
                CONVOY_HOME=second CONVOY_AUDIT_DIRECTORY=.convoy CONVOY_PORT=%d convoy up > second.log 2>&1 &
                curl --silent --fail --retry 240 --retry-delay 1 --retry-all-errors %s/q/health/ready""".formatted(URI.create(second).getPort(), second));
        for (String server : List.of(first, second)) {
            assertThat(get(server + PLAN_PAGE, session).statusCode()).isEqualTo(200);
            assertThat(get(server + ME, accessToken).body()).contains("rita/sso");
            assertThat(get(server + ME, ownToken).statusCode()).isEqualTo(200);
            patiently().untilAsserted(() -> assertThat(
                            get(server + "/sign-in", session).body())
                    .contains("Single sign-on is unavailable", "cannot be reached", "Your token"));
        }

        Login fileToken = Login.bearer(administrator + "-rita");
        String status = second + "/api/v1/clusters/orders/status";
        List<CompletableFuture<?>> streams = List.of(
                openStream(second + "/ui/live", session),
                openStream(status, accessToken),
                openStream(status, ownToken),
                openStream(status, fileToken));
        setActive("rita", false);
        awaitClosed(streams);
        assertLockedOut(second, session, accessToken, ownToken, fileToken);

        assertThat(get(second + ME, Login.bearer(patsToken)).statusCode()).isEqualTo(200);
        setActive("pat", false);
        assertThat(get(second + ME, Login.bearer(patsToken)).statusCode())
                .as("a token that Pat created")
                .isEqualTo(401);
        assertThat(shell.run("cat convoy.log second.log")).doesNotContain("ERROR", "trial-secret", "eyJ");
    }

    private void assertLockedOut(String server, Login session, Login... tokens) throws Exception {
        assertThat(get(server + PLAN_PAGE, session)
                        .headers()
                        .firstValue("Location")
                        .orElse(""))
                .contains("/sign-in");
        for (Login token : tokens) {
            assertThat(get(server + ME, token).statusCode()).isEqualTo(401);
        }
    }

    private void assertRefused(String token, String reason) throws Exception {
        HttpResponse<String> response = get(first + ME, Login.bearer(token));
        assertThat(response.body()).contains(reason);
        assertThat(response.statusCode()).isEqualTo(401);
    }

    /** Opens an event stream, and returns a future that completes when the server closes it. */
    private CompletableFuture<?> openStream(String url, Login login) {
        CompletableFuture<Integer> status = new CompletableFuture<>();
        CompletableFuture<?> end = http.sendAsync(
                HttpRequest.newBuilder(URI.create(url))
                        .header(login.header(), login.value())
                        .header("Accept", "text/event-stream")
                        .build(),
                response -> {
                    status.complete(response.statusCode());
                    return HttpResponse.BodySubscribers.discarding();
                });
        assertThat(status).succeedsWithin(Duration.ofMinutes(2)).isEqualTo(200);
        assertThat(end).isNotDone();
        return end;
    }

    private static void awaitClosed(List<CompletableFuture<?>> streams) {
        long start = System.nanoTime();
        patiently().until(() -> streams.stream().allMatch(CompletableFuture::isDone));
        System.out.printf(
                "%d streams were closed after %d ms%n", streams.size(), (System.nanoTime() - start) / 1_000_000);
    }

    private static Map<String, String> createPasswordGrant(String client, String user) {
        return Map.of("grant_type", "password", "client_id", client, "username", user, "password", user + "-secret");
    }

    private String requestToken(String client, String user) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(issuer + "/protocol/openid-connect/token"))
                .header("Content-Type", UrlForm.MEDIA_TYPE)
                .POST(HttpRequest.BodyPublishers.ofString(UrlForm.encode(createPasswordGrant(client, user))))
                .build();
        return readSuccess(http.send(request, HttpResponse.BodyHandlers.ofString()))
                .path("access_token")
                .asText();
    }

    private JsonNode createToken(Login creator, String name, String role) throws Exception {
        return readSuccess(send(
                "POST",
                first + "/api/v1/tokens",
                creator,
                JSON.writeValueAsString(Map.of("name", name, "roles", List.of(role)))));
    }

    private void provision(String path, String resource) throws Exception {
        readSuccess(send("POST", first + "/scim/v2" + path, Login.bearer(administrator), resource));
    }

    private void setActive(String user, boolean isActive) throws Exception {
        String id = readSuccess(get(
                        first + "/scim/v2/Users?filter=userName%20eq%20%22" + user + "%22",
                        Login.bearer(administrator)))
                .at("/Resources/0/id")
                .asText();
        patch("/Users/" + id, "{\"op\": \"replace\", \"path\": \"active\", \"value\": " + isActive + "}");
    }

    private void patch(String path, String operation) throws Exception {
        readSuccess(send(
                "PATCH",
                first + "/scim/v2" + path,
                Login.bearer(administrator),
                "{\"schemas\": [\"urn:ietf:params:scim:api:messages:2.0:PatchOp\"], \"Operations\": [" + operation
                        + "]}"));
    }

    private static JsonNode readSuccess(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode())
                .as("%s: %s", response.uri(), response.body())
                .isBetween(200, 299);
        return JSON.readTree(response.body());
    }

    private HttpResponse<String> get(String url, Login login) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(url))
                        .header(login.header(), login.value())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> send(String method, String url, Login login, String json) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .header(login.header(), login.value())
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private void exportVariables(Map<String, String> variables) {
        variables.forEach((name, value) -> shell.run("export " + name + "='" + value + "'"));
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(2)).pollDelay(Duration.ZERO);
    }
}
