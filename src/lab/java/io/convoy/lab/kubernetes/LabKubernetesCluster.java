package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One Kubernetes cluster of the lab: an API server and, once started, its controller manager. */
public final class LabKubernetesCluster {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(6);

    private final Endpoint endpoint;
    private final Path directory;
    private final List<String> command;
    private final Path controllerManager;
    private final ServiceAccountKey key;
    private final LabTokens tokens;
    private @Nullable OwnedProcess process;
    private @Nullable OwnedProcess controllers;
    private @Nullable LabKubernetesClient api;

    LabKubernetesCluster(
            Endpoint endpoint,
            Path directory,
            List<String> command,
            Path controllerManager,
            ServiceAccountKey key,
            LabTokens tokens) {
        this.endpoint = endpoint;
        this.directory = directory;
        this.command = List.copyOf(command);
        this.controllerManager = controllerManager;
        this.key = key;
        this.tokens = tokens;
    }

    /** Returns the name of this cluster's context in the lab's kubeconfig. */
    public String context() {
        return directory.getFileName().toString();
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** Returns the directory of this cluster's logs and certificates. */
    public Path directory() {
        return directory;
    }

    URI url() {
        return URI.create("https://" + endpoint);
    }

    /** Returns the path of the server's certificate, which the server generates at its first start. */
    Path certificate() {
        return certificateDirectory(directory).resolve("apiserver.crt");
    }

    String encodeCertificate() {
        return Base64.getEncoder()
                .encodeToString(LabFiles.read(certificate()).orElseThrow().getBytes(StandardCharsets.UTF_8));
    }

    /** Copies the API server's certificate and key to {@code tls.crt} and {@code tls.key}, for a webhook server. */
    public void copyCertificateTo(Path target) {
        LabFiles.writeAtomically(
                target.resolve("tls.crt"), LabFiles.read(certificate()).orElseThrow());
        LabFiles.writeAtomically(
                target.resolve("tls.key"),
                LabFiles.read(certificate().resolveSibling("apiserver.key")).orElseThrow());
    }

    /** Returns the text of a kubeconfig with administrator rights, in which this cluster has the given context name. */
    public String formatAdministratorKubeconfig(String contextName) {
        return Kubeconfigs.format(contextName, Map.of(contextName, this), tokens.administrator());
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
        OwnedProcess newProcess = launch();
        newProcess.awaitReady("The API server " + context(), START_TIMEOUT, () -> Files.exists(certificate()));
        if (api == null) {
            awaitCompleteCertificate();
            api = new LabKubernetesClient(url(), certificate(), tokens.administrator());
        }
        newProcess.awaitReady("The API server " + context(), START_TIMEOUT, api::isReady);
    }

    synchronized OwnedProcess launch() {
        if (process == null) {
            process = OwnedProcess.start(directory.resolve("server.log"), command);
        }
        return process;
    }

    /** Starts kube-controller-manager, which creates the pods of StatefulSets and Deployments and collects garbage. */
    public synchronized void startControllers() {
        Path kubeconfig = directory.resolve("controllers.kubeconfig");
        LabFiles.writeAtomically(kubeconfig, formatAdministratorKubeconfig(context()));
        controllers = OwnedProcess.start(
                directory.resolve("controllers.log"),
                List.of(
                        controllerManager.toString(),
                        "--kubeconfig=" + kubeconfig,
                        "--secure-port=0",
                        "--leader-elect=false",
                        "--controllers=statefulset,deployment,replicaset,garbagecollector"));
    }

    public synchronized void stopControllers() {
        if (controllers != null) {
            controllers.close();
            controllers = null;
        }
    }

    synchronized void close() {
        stopControllers();
        if (api != null) {
            api.stopWatching();
        }
        stop();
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
    public AdmissionWebhookServer openWebhook(
            String name, LabResourceKind kind, Function<JsonNode, Optional<String>> validator) {
        return openWebhook(AdmissionWebhook.validating(name, kind), AdmissionWebhookServer.validateWith(validator));
    }

    /** Starts and registers a webhook server, whose handler turns an admission request into the response. */
    public AdmissionWebhookServer openWebhook(AdmissionWebhook webhook, Function<JsonNode, ObjectNode> handler) {
        AdmissionWebhookServer server = AdmissionWebhookServer.open(
                endpoint.host(), new ApiServerCertificate(certificate()).serverContext(), handler);
        try {
            registerWebhook(webhook, server.port(), "/");
            return server;
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    /** Registers a webhook that is served on the API server's own address, with the API server's certificate. */
    public void registerWebhook(AdmissionWebhook webhook, int port, String path) {
        api().apply(
                        webhook.configurationPath(),
                        "lab",
                        webhook.buildConfiguration(
                                "https://" + endpoint.host() + ":" + port + path, encodeCertificate()));
    }
}
