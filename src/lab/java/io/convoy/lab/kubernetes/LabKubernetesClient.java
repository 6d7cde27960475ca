package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes an API server's objects as JSON trees, through fabric8's client. {@link LabResourceKind} builds the paths. Every
 * failure is a {@link KubernetesClientException}.
 */
public final class LabKubernetesClient {

    private static final int CONNECTION_TIMEOUT_MILLIS = 5_000;
    private static final int REQUEST_TIMEOUT_MILLIS = 180_000;
    private static final Pattern OBJECT_PATH =
            Pattern.compile("(?:api|apis/(?<group>[^/]+))/(?<version>[^/]+)(?:/namespaces/(?<namespace>[^/]+))?"
                    + "/(?<plural>[^/]+)/(?<name>[^/]+)(?:/(?<subresource>[^/]+))?");

    private final URI server;
    private final Path certificate;
    private final KubernetesClient client;
    private final Map<LabResourceKind, SharedIndexInformer<GenericKubernetesResource>> informers =
            new ConcurrentHashMap<>();

    LabKubernetesClient(URI server, Path certificate, String token) {
        this.server = server;
        this.certificate = certificate;
        // Start from an empty configuration, so that the client ignores the user's own kubeconfig and proxy settings.
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl(server.toString())
                .withCaCertFile(certificate.toString())
                .withOauthToken(token)
                .withConnectionTimeout(CONNECTION_TIMEOUT_MILLIS)
                .withRequestTimeout(REQUEST_TIMEOUT_MILLIS)
                // Disable the client's retries, because the callers poll and so repeat failed requests themselves.
                .withRequestRetryBackoffLimit(0)
                // With HTTP/2 the server closes the connection of an unknown user before the response is read.
                .withHttp2Disable(true)
                .build();
        this.client = new KubernetesClientBuilder().withConfig(config).build();
    }

    /** Connects to the same server with another token. */
    public LabKubernetesClient withToken(String otherToken) {
        return new LabKubernetesClient(server, certificate, otherToken);
    }

    public Optional<ObjectNode> get(String path) {
        return Optional.ofNullable(client.raw("/" + path)).map(this::parse);
    }

    public List<ObjectNode> list(String path) {
        List<ObjectNode> items = new ArrayList<>();
        send("GET", path, null).path("items").forEach(item -> items.add((ObjectNode) item));
        return items;
    }

    /**
     * Returns all objects of a namespaced kind from a cache that a watch keeps up to date, so that polling costs the API
     * server nothing. The result may lag behind a write.
     */
    public List<KubernetesObject> listCached(LabResourceKind kind) {
        return informers.computeIfAbsent(kind, this::startInformer).getStore().list().stream()
                .map(object -> new KubernetesObject(
                        client.getKubernetesSerialization().convertValue(object, ObjectNode.class)))
                .sorted(Comparator.comparing(KubernetesObject::name))
                .toList();
    }

    private SharedIndexInformer<GenericKubernetesResource> startInformer(LabResourceKind kind) {
        SharedIndexInformer<GenericKubernetesResource> informer = client.genericKubernetesResources(
                        new ResourceDefinitionContext.Builder()
                                .withGroup(kind.apiGroup())
                                .withVersion(kind.version())
                                .withPlural(kind.plural())
                                .withNamespaced(true)
                                .build())
                .inAnyNamespace()
                .runnableInformer(0);
        // Once it has started, the informer must outlast an outage of the API server.
        return informer.exceptionHandler((hasStarted, failure) -> hasStarted).run();
    }

    void stopWatching() {
        informers.values().forEach(SharedIndexInformer::stop);
    }

    public ObjectNode create(String path, JsonNode object) {
        return send("POST", path, object.toString());
    }

    /** Creates the object, and leaves an existing one unchanged. */
    public void createIfAbsent(String path, JsonNode object) {
        ignoreStatus(HttpURLConnection.HTTP_CONFLICT, () -> create(path, object));
    }

    /** Applies a JSON merge patch to an object or its {@code status} subresource. A null value deletes a field. */
    public ObjectNode mergePatch(String path, JsonNode patch) {
        return patch(path, PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    /** Replaces an object or its {@code …/status}, provided that the resource version still matches. */
    public ObjectNode replace(String path, JsonNode object) {
        return send("PUT", path, object.toString());
    }

    /** Applies the object as {@code kubectl apply --server-side --force-conflicts} does. */
    public ObjectNode apply(String path, String fieldManager, JsonNode object) {
        PatchContext context = new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager(fieldManager)
                .withForce(true)
                .build();
        return patch(path, context, object);
    }

    /** Requests the object's deletion, which its finalizers may delay. Does nothing if the object is absent. */
    public void delete(String path) {
        // The body is an empty string: fabric8 would send a request with a null body as a GET, and with a non-empty
        // body the API server would ignore the delete options in the query string.
        ignoreStatus(HttpURLConnection.HTTP_NOT_FOUND, () -> send("DELETE", path, ""));
    }

    /** Removes a pod without a grace period, unless another pod of the same name has replaced it. */
    void removePod(KubernetesObject pod) {
        String options = "{\"gracePeriodSeconds\": 0, \"preconditions\": {\"uid\": \"" + pod.uid() + "\"}}";
        ignoreStatus(HttpURLConnection.HTTP_NOT_FOUND, () -> send("DELETE", LabResourceKind.POD.pathOf(pod), options));
    }

    boolean isReady() {
        try {
            return client.raw("/readyz") != null;
        } catch (KubernetesClientException e) {
            return false;
        }
    }

    private ObjectNode send(String method, String path, @Nullable String body) {
        return parse(client.raw("/" + path, method, body));
    }

    /**
     * Patches the object at this API path. fabric8's raw requests cannot set the content type that a patch needs, so
     * the path is split into group, version, namespace and name for its generic resource API.
     */
    private ObjectNode patch(String path, PatchContext context, JsonNode patch) {
        Matcher parts = OBJECT_PATH.matcher(path);
        if (!parts.matches()) {
            throw new IllegalArgumentException(path + " is not the path of an object");
        }
        ResourceDefinitionContext definition = new ResourceDefinitionContext.Builder()
                .withGroup(Objects.requireNonNullElse(parts.group("group"), ""))
                .withVersion(parts.group("version"))
                .withPlural(parts.group("plural"))
                .withNamespaced(parts.group("namespace") != null)
                .build();
        GenericKubernetesResource target = new GenericKubernetesResource();
        target.setMetadata(new ObjectMeta());
        target.getMetadata().setNamespace(parts.group("namespace"));
        target.getMetadata().setName(parts.group("name"));
        GenericKubernetesResource patched = client.genericKubernetesResources(definition)
                .resource(target)
                .subresource(parts.group("subresource"))
                .patch(context, patch.toString());
        return client.getKubernetesSerialization().convertValue(patched, ObjectNode.class);
    }

    private ObjectNode parse(String json) {
        return client.getKubernetesSerialization().unmarshal(json, ObjectNode.class);
    }

    private static void ignoreStatus(int status, Runnable request) {
        try {
            request.run();
        } catch (KubernetesClientException e) {
            if (e.getCode() != status) {
                throw e;
            }
        }
    }
}
