package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.Pause;
import io.convoy.lab.files.StoredFile;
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
 * One API server with its own objects. It has no kubelets and no controllers: whoever wants pods to run, or deployments to count
 * replicas, plays them.
 */
public final class KubernetesCluster {

    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private final Endpoint endpoint;
    private final Path directory;
    private final List<String> command;
    private final ServiceAccountKey key;
    private final LabTokens tokens;
    private @Nullable OwnedProcess process;
    private @Nullable KubernetesApi api;

    KubernetesCluster(
            Endpoint endpoint, Path directory, List<String> command, ServiceAccountKey key, LabTokens tokens) {
        this.endpoint = endpoint;
        this.directory = directory;
        this.command = List.copyOf(command);
        this.key = key;
        this.tokens = tokens;
    }

    /** The name of its context in the lab's kubeconfig. */
    public String context() {
        return directory.getFileName().toString();
    }

    URI url() {
        return URI.create("https://" + endpoint);
    }

    /** With the certificate by which clients recognise the server; it makes that at its first start. */
    Path certificate() {
        return certificates(directory).resolve("apiserver.crt");
    }

    static Path certificates(Path directory) {
        return directory.resolve("certificates");
    }

    /** As somebody who may do everything. */
    public synchronized KubernetesApi api() {
        return Optional.ofNullable(api)
                .orElseThrow(() -> new LabException("The API server " + context() + " was never started"));
    }

    /** Starts the server, on the objects that it had, and waits until it answers. */
    public synchronized void start() {
        if (process != null) {
            return;
        }
        OwnedProcess started = OwnedProcess.start(directory.resolve("server.log"), command);
        process = started;
        started.await("The API server " + context(), START_LIMIT, () -> Files.exists(certificate()));
        if (api == null) {
            awaitCompleteCertificate();
            api = new KubernetesApi(url(), certificate(), tokens.administrator());
        }
        started.await("The API server " + context(), START_LIMIT, api::isReady);
    }

    /** Ends the server as a lost machine would; its objects stay. */
    public synchronized void stop() {
        if (process != null) {
            process.close();
            process = null;
        }
    }

    /** A token of a service account that is there already, good for this long from now on; the server allows a minute more. */
    public String tokenOf(String namespace, String serviceAccount, Duration life) {
        Instant now = Clock.systemUTC().instant();
        return key.token(
                api().get(ResourceKind.SERVICE_ACCOUNT.at(namespace, serviceAccount))
                        .orElseThrow(() -> new LabException("There is no service account " + serviceAccount)),
                now,
                now.plus(life));
    }

    private void awaitCompleteCertificate() {
        // The file is there a moment before all of it is.
        if (!Pause.until(
                START_LIMIT, () -> StoredFile.read(certificate()).orElse("").endsWith("-----\n"))) {
            throw new LabException(certificate() + " is no certificate");
        }
    }

    /**
     * Has a webhook judge every creation and change of this kind, until it is closed; from then on all are refused.
     *
     * @param objection to an admission request of Kubernetes; empty allows it
     */
    public Webhook openWebhook(String name, ResourceKind kind, Function<JsonNode, Optional<String>> objection) {
        Webhook webhook = Webhook.open(endpoint.host(), new ServerIdentity(certificate()).own(), objection);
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
                .put("caBundle", StoredFile.read(certificate()).orElseThrow().getBytes(StandardCharsets.UTF_8));
        ObjectNode rule = hook.putArray("rules").addObject();
        rule.putArray("apiGroups").add(kind.group().split("/", -1)[1]);
        rule.putArray("apiVersions").add("*");
        rule.putArray("operations").add("CREATE").add("UPDATE");
        rule.putArray("resources").add(kind.plural());
        api().apply(ResourceKind.WEBHOOK.named(name), "lab", registration);
        return webhook;
    }
}
