package io.convoy.kubernetes.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.keys.TestStores;
import io.convoy.kubernetes.client.InMemoryKubernetesClients;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.RebuildPods;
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
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private volatile String job = "{\"status\": \"WAITING\"}";
    private HttpsServer server;

    @BeforeAll
    static void makeKeys(@TempDir Path folder) {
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
            asked.add(call.getRequestMethod() + " " + call.getRequestURI().getQuery());
            answer(call, 202, "job-" + asked.size());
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
    void aPodIsAskedAgainOnlyWhenItHasForgottenItsJobOrFailed() throws GeneralSecurityException {
        sides.putInTarget(
                ResourceKind.SECRET, "client", Map.of("data", stores.kubernetesSecretData("operator", "pods")));
        look();
        look();
        assertThat(asked).containsExactly("POST src_dc=dc+old");

        job = "{}";
        look();
        job = "{\"status\": \"ERROR\", \"error\": \"Stream failed\"}";
        assertThat(look()).isEqualTo(Outcome.retry("The rebuild failed on pod-0\nStream failed"));
        look();
        job = "{\"status\": \"COMPLETED\"}";
        look();

        assertThat(look()).isInstanceOf(Outcome.Done.class);
        assertThat(asked).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"operator,operator", "pods,pods"})
    void nothingIsAskedUnlessBothBelieveEachOther(String shown, String believed) throws GeneralSecurityException {
        sides.putInTarget(ResourceKind.SECRET, "client", Map.of("data", stores.kubernetesSecretData(shown, believed)));

        assertThat(look().toString()).contains(POD + ":8080 does not answer");
        assertThat(asked).isEmpty();
    }

    @Test
    void theBodyOfAnErrorIsNotTakenForAJob() throws GeneralSecurityException {
        sides.putInTarget(
                ResourceKind.SECRET, "client", Map.of("data", stores.kubernetesSecretData("operator", "pods")));
        server.removeContext("/api/v1/ops/node/rebuild");
        server.createContext("/api/v1/ops/node/rebuild", call -> answer(call, 500, "Error"));

        assertThat(look().toString()).contains("answered 500 and named no job");
        assertThat(memory.get()).contains(new RebuildPodsHandler.PodJobs(Map.of()));
    }

    @Test
    void aSecretWithoutKeysIsNamed() {
        sides.putInTarget(ResourceKind.SECRET, "client", Map.of());

        assertThat(look().toString()).startsWith("Blocked").contains("The secret client needs ca.crt");
    }

    private Outcome look() {
        return new RebuildPodsHandler(sides).advance(new RebuildPods("dc_new", "dc old"), context, memory);
    }
}
