package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.LabWaits;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One Kubernetes API server of the lab. It has no kubelets or controllers, so the caller must simulate running pods and
 * Deployment replicas.
 */
public final class LabKubernetesCluster {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final Endpoint endpoint;
    private final Path directory;
    private final List<String> command;
    private final ServiceAccountKey key;
    private final LabTokens tokens;
    private @Nullable OwnedProcess process;
    private @Nullable LabKubernetesClient api;

    LabKubernetesCluster(
            Endpoint endpoint, Path directory, List<String> command, ServiceAccountKey key, LabTokens tokens) {
        this.endpoint = endpoint;
        this.directory = directory;
        this.command = List.copyOf(command);
        this.key = key;
        this.tokens = tokens;
    }

    /** Returns the name of this cluster's context in the lab's kubeconfig. */
    public String context() {
        return directory.getFileName().toString();
    }

    URI url() {
        return URI.create("https://" + endpoint);
    }

    /** Returns the path of the server's certificate, which the server generates at its first start. */
    Path certificate() {
        return certificateDirectory(directory).resolve("apiserver.crt");
    }

    static Path certificateDirectory(Path directory) {
        return directory.resolve("certificates");
    }

    /** Returns a client with administrator rights. */
    public synchronized LabKubernetesClient api() {
        return Optional.ofNullable(api)
                .orElseThrow(() -> new LabException("The API server " + context() + " was never started"));
    }

    /** Starts the server with the objects that it stored earlier, and waits until it is ready. */
    public synchronized void start() {
        if (process != null) {
            return;
        }
        OwnedProcess newProcess = OwnedProcess.start(directory.resolve("server.log"), command);
        process = newProcess;
        newProcess.awaitReady("The API server " + context(), START_TIMEOUT, () -> Files.exists(certificate()));
        if (api == null) {
            awaitCompleteCertificate();
            api = new LabKubernetesClient(url(), certificate(), tokens.administrator());
        }
        newProcess.awaitReady("The API server " + context(), START_TIMEOUT, api::isReady);
    }

    /** Kills the Kubernetes API server, as a machine failure would. Its objects remain in etcd. */
    public synchronized void stop() {
        if (process != null) {
            process.close();
            process = null;
        }
    }

    /**
     * Issues a token with the given lifetime for an existing service account. The server accepts the token for one more
     * minute after it expires.
     */
    public String issueToken(String namespace, String serviceAccount, Duration lifetime) {
        Instant now = Clock.systemUTC().instant();
        return key.signToken(
                api().get(LabResourceKind.SERVICE_ACCOUNT.objectPath(namespace, serviceAccount))
                        .orElseThrow(() -> new LabException("There is no service account " + serviceAccount)),
                now,
                now.plus(lifetime));
    }

    private void awaitCompleteCertificate() {
        // The certificate file appears before it is completely written, so wait for its last line.
        if (!LabWaits.waitUntil(
                START_TIMEOUT, () -> LabFiles.read(certificate()).orElse("").endsWith("-----\n"))) {
            throw new LabException(certificate() + " is not a complete certificate");
        }
    }

    /**
     * Registers a webhook that validates every creation and update of a resource kind. After the webhook is closed, all
     * such requests are rejected.
     *
     * @param validator returns the reason for rejecting an admission request, or empty to allow it
     */
    public ValidatingWebhookServer openWebhook(
            String name, LabResourceKind kind, Function<JsonNode, Optional<String>> validator) {
        ValidatingWebhookServer webhook = ValidatingWebhookServer.open(
                endpoint.host(), new ApiServerCertificate(certificate()).serverContext(), validator);
        ObjectNode registration = JsonNodeFactory.instance.objectNode();
        registration
                .put("apiVersion", "admissionregistration.k8s.io/v1")
                .put("kind", "ValidatingWebhookConfiguration")
                .putObject("metadata")
                .put("name", name);
        ObjectNode hook = registration
                .putArray("webhooks")
                .addObject()
                .put("name", name + ".lab.local")
                .put("failurePolicy", "Fail")
                .put("sideEffects", "None");
        hook.putArray("admissionReviewVersions").add("v1");
        hook.putObject("clientConfig")
                .put("url", "https://" + endpoint.host() + ":" + webhook.port() + "/validate")
                .put("caBundle", LabFiles.read(certificate()).orElseThrow().getBytes(StandardCharsets.UTF_8));
        ObjectNode rule = hook.putArray("rules").addObject();
        rule.putArray("apiGroups").add(kind.group().split("/", -1)[1]);
        rule.putArray("apiVersions").add("*");
        rule.putArray("operations").add("CREATE").add("UPDATE");
        rule.putArray("resources").add(kind.plural());
        api().apply(LabResourceKind.WEBHOOK.clusterScopedPath(name), "lab", registration);
        return webhook;
    }
}
