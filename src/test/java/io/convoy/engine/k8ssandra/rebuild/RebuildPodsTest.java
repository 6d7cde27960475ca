package io.convoy.engine.k8ssandra.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.convoy.Prerequisites;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.tls.TestStores;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KubernetesStep.RebuildPods;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With a Management API that wants a client certificate, and whose jobs the test ends. */
class RebuildPodsTest {

    private static final String POD = "127.83.9.1";

    private static TestStores stores;

    private final InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
    private final StepContext context = InMemoryKubernetesClients.stepContext();
    private final StepMemory<RebuildPodsHandler.PodJobs> memory = new StepMemory<>(Optional.empty());
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile String job = "{\"status\": \"WAITING\"}";
    private HttpsServer server;

    @BeforeAll
    static void makeKeys(@TempDir Path folder) {
        Prerequisites.requireLoopbackRange();
        stores = new TestStores(folder)
                .createSelfSigned("pods", List.of("127.0.0.9"))
                .createSelfSigned("operator", List.of("127.0.0.9"));
    }

    @BeforeEach
    void serve() throws IOException {
        sides.addTargetCluster(
                Map.of("managementApiAuth", Map.of("manual", Map.of("clientSecretName", "client"))), POD);
        server = HttpsServer.create(new InetSocketAddress(POD, 8080), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(stores.sslContext("pods", "operator")) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters mutual = getSSLContext().getDefaultSSLParameters();
                mutual.setNeedClientAuth(true);
                parameters.setSSLParameters(mutual);
            }
        });
        server.createContext("/api/v1/ops/node/rebuild", call -> {
            requests.add(call.getRequestMethod() + " " + call.getRequestURI().getQuery());
            answer(call, 202, "job-" + requests.size());
        });
        server.createContext("/api/v0/ops/executor/job", call -> answer(call, job.equals("{}") ? 404 : 200, job));
        server.start();
    }

    private static void answer(HttpExchange call, int status, String text) throws IOException {
        try (call) {
            call.sendResponseHeaders(status, text.length());
            call.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aPodGetsANewRequestOnlyWhenItsJobIsLostOrFailed() throws GeneralSecurityException {
        sides.putInTarget(
                ResourceKind.SECRET, "client", Map.of("data", stores.kubernetesSecretData("operator", "pods")));
        pollOnce();
        pollOnce();
        assertThat(requests).containsExactly("POST src_dc=dc+old");

        job = "{}";
        pollOnce();
        job = "{\"status\": \"ERROR\", \"error\": \"Stream failed\"}";
        assertThat(pollOnce()).isEqualTo(Outcome.retry("The rebuild failed on pod-0\nStream failed"));
        pollOnce();
        job = "{\"status\": \"COMPLETED\"}";
        pollOnce();

        assertThat(pollOnce()).isInstanceOf(Outcome.Done.class);
        assertThat(requests).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"operator,operator", "pods,pods"})
    void noRequestIsSentWithoutMutualTlsTrust(String presented, String trusted) throws GeneralSecurityException {
        sides.putInTarget(
                ResourceKind.SECRET, "client", Map.of("data", stores.kubernetesSecretData(presented, trusted)));

        assertThat(pollOnce().toString()).contains(POD + ":8080 does not answer");
        assertThat(requests).isEmpty();
    }

    @Test
    void anErrorBodyIsNotMistakenForAJobId() throws GeneralSecurityException {
        sides.putInTarget(
                ResourceKind.SECRET, "client", Map.of("data", stores.kubernetesSecretData("operator", "pods")));
        server.removeContext("/api/v1/ops/node/rebuild");
        server.createContext("/api/v1/ops/node/rebuild", call -> answer(call, 500, "Error"));

        assertThat(pollOnce().toString()).contains("answered 500 and named no job");
        assertThat(memory.get()).contains(new RebuildPodsHandler.PodJobs(Map.of()));
    }

    @Test
    void aSecretWithoutKeysIsNamed() {
        sides.putInTarget(ResourceKind.SECRET, "client", Map.of());

        assertThat(pollOnce().toString()).startsWith("Blocked").contains("The secret client needs ca.crt");
    }

    private Outcome pollOnce() {
        return new RebuildPodsHandler(sides).advance(new RebuildPods("dc_new", "dc old"), context, memory);
    }
}
