package io.convoy.engine.k8ssandra.client;

import com.fasterxml.jackson.core.type.TypeReference;
import io.convoy.common.base.Failures;
import io.convoy.common.base.Json;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.k8ssandra.model.FieldManagers;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Implements {@link KubernetesApi} with the fabric8 client. */
final class Fabric8KubernetesApi implements KubernetesApi, AutoCloseable {

    private static final TypeReference<Map<String, Object>> TREE_TYPE = new TypeReference<>() {};

    /** The name under which the API server tracks the fields that Convoy owns. */
    private static final String FIELD_MANAGER = FieldManagers.CONVOY;

    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    /** The maximum number of resources per page of a list request, so that each page arrives within the timeout. */
    private static final long PAGE_SIZE = 100;

    private final String displayName;
    private final KubernetesClient client;

    /**
     * Wraps a client.
     *
     * @param displayName the cluster's name in error messages
     */
    Fabric8KubernetesApi(String displayName, KubernetesClient client) {
        this.displayName = displayName;
        this.client = client;
    }

    @Override
    public String version() {
        return execute("its version", () -> client.getKubernetesVersion().getGitVersion());
    }

    @Override
    public Optional<Resource> find(ResourceKind kind, String namespace, String name) {
        return execute(kind.kindName() + " " + namespace + "/" + name, () -> Optional.ofNullable(
                        resourcesIn(kind, namespace).withName(name).get())
                .map(Fabric8KubernetesApi::toResource));
    }

    @Override
    public boolean supportsKind(ResourceKind kind) {
        return execute("its API", () -> client.supports(kind.apiVersion(), kind.kindName()));
    }

    @Override
    public List<Resource> list(ResourceKind kind, String namespace, Map<String, String> labels) {
        return execute(kind.plural() + " of " + (namespace.isEmpty() ? "all namespaces" : namespace), () -> {
            List<GenericKubernetesResource> items = new ArrayList<>();
            ListOptions options = new ListOptionsBuilder().withLimit(PAGE_SIZE).build();
            do {
                GenericKubernetesResourceList page = namespace.isEmpty() && kind.isNamespaced()
                        ? resourcesOf(kind).inAnyNamespace().withLabels(labels).list(options)
                        : resourcesIn(kind, namespace).withLabels(labels).list(options);
                items.addAll(page.getItems());
                options.setContinue(page.getMetadata().getContinue());
            } while (options.getContinue() != null && !options.getContinue().isEmpty());
            return items.stream()
                    .map(Fabric8KubernetesApi::toResource)
                    .sorted(Comparator.comparing(Resource::namespace).thenComparing(Resource::name))
                    .toList();
        });
    }

    @Override
    public void apply(ResourceKind kind, Resource manifest) {
        GenericKubernetesResource item = Json.MAPPER.convertValue(manifest.tree(), GenericKubernetesResource.class);
        execute(kind.kindName() + " " + manifest.namespace() + "/" + manifest.name(), () -> resourcesIn(
                        kind, manifest.namespace())
                .resource(item)
                .fieldManager(FIELD_MANAGER)
                .forceConflicts()
                .serverSideApply());
    }

    @Override
    @NeedsNoProof("A dry run stores nothing.")
    public void dryRunApply(ResourceKind kind, Resource manifest) {
        execute(kind.kindName() + " " + manifest.namespace() + "/" + manifest.name(), () -> resourcesIn(
                        kind, manifest.namespace())
                .resource(Json.MAPPER.convertValue(manifest.tree(), GenericKubernetesResource.class))
                .patch(new PatchContext.Builder()
                        .withPatchType(PatchType.SERVER_SIDE_APPLY)
                        .withFieldManager(FIELD_MANAGER)
                        .withForce(true)
                        .withDryRun(List.of("All"))
                        .build()));
    }

    @Override
    public void deleteIfUnchanged(ResourceKind kind, Resource resource) {
        execute(kind.kindName() + " " + resource.namespace() + "/" + resource.name(), () -> resourcesIn(
                        kind, resource.namespace())
                .withName(resource.name())
                .lockResourceVersion(
                        resource.textAt("metadata", "resourceVersion").orElseThrow())
                .delete());
    }

    @Override
    public void patch(ResourceKind kind, String namespace, String name, Map<String, ?> patch) {
        execute(kind.kindName() + " " + namespace + "/" + name, () -> resourcesIn(kind, namespace)
                .withName(name)
                .patch(
                        new PatchContext.Builder()
                                .withPatchType(PatchType.JSON_MERGE)
                                .withFieldManager(FIELD_MANAGER)
                                .build(),
                        Json.write(patch)));
    }

    @Override
    public void delete(ResourceKind kind, String namespace, String name) {
        execute(kind.kindName() + " " + namespace + "/" + name, () -> resourcesIn(kind, namespace)
                .withName(name)
                .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                .delete());
    }

    @Override
    public Socket openPortForward(String namespace, String pod, int port) {
        // Check the permission first, because a forbidden port forward just closes without an error.
        RbacPermission requiredPermission = new RbacPermission("get", ResourceKind.PORT_FORWARD, namespace);
        if (!isAllowed(requiredPermission)) {
            throw new KubernetesException(
                    "Kubernetes (" + displayName + ") does not allow Convoy to " + requiredPermission
                            + ": see k8s/rbac",
                    true);
        }
        return execute(
                "pod " + pod,
                () -> ForwardedSocket.open(peer ->
                        client.pods().inNamespace(namespace).withName(pod).portForward(port, peer, peer)));
    }

    @Override
    public boolean isAllowed(RbacPermission permission) {
        String[] resource = permission.kind().plural().split("/", 2);
        SelfSubjectAccessReview review = new SelfSubjectAccessReviewBuilder()
                .withNewSpec()
                .withNewResourceAttributes()
                .withGroup(permission.kind().group())
                .withResource(resource[0])
                .withSubresource(resource.length > 1 ? resource[1] : "")
                .withVerb(permission.verb())
                .withNamespace(permission.namespace())
                .withName(permission.name())
                .endResourceAttributes()
                .endSpec()
                .build();
        return execute(
                "permissions",
                () -> Boolean.TRUE.equals(client.authorization()
                        .v1()
                        .selfSubjectAccessReview()
                        .create(review)
                        .getStatus()
                        .getAllowed()));
    }

    private MixedOperation<
                    GenericKubernetesResource,
                    GenericKubernetesResourceList,
                    io.fabric8.kubernetes.client.dsl.Resource<GenericKubernetesResource>>
            resourcesOf(ResourceKind kind) {
        return client.genericKubernetesResources(new ResourceDefinitionContext.Builder()
                .withGroup(kind.group())
                .withVersion(kind.version())
                .withKind(kind.kindName())
                .withPlural(kind.plural())
                .withNamespaced(kind.isNamespaced())
                .build());
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource,
                    GenericKubernetesResourceList,
                    io.fabric8.kubernetes.client.dsl.Resource<GenericKubernetesResource>>
            resourcesIn(ResourceKind kind, String namespace) {
        return kind.isNamespaced() ? resourcesOf(kind).inNamespace(namespace) : resourcesOf(kind);
    }

    /**
     * Runs a request and converts its failure into a {@code KubernetesException}, whose boolean argument says whether
     * the failure is permanent.
     *
     * @param subject what the request is about, for the error message
     */
    private <T> T execute(String subject, Supplier<T> request) {
        try {
            return sendWithValidToken(request);
        } catch (KubernetesClientException e) {
            KubernetesException failedLogin = ExceptionUtils.throwableOfType(e, KubernetesException.class);
            throw failedLogin == null ? translateException(subject, e) : failedLogin;
        }
    }

    private <T> T sendWithValidToken(Supplier<T> request) {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED
                    && client.getConfiguration().getOauthTokenProvider() instanceof RenewedToken token) {
                token.renew();
                return request.get();
            }
            throw e;
        }
    }

    private KubernetesException translateException(String subject, KubernetesClientException e) {
        String serverMessage = e.getStatus() != null && e.getStatus().getMessage() != null
                ? e.getStatus().getMessage()
                : Failures.describeRootCause(e);
        return switch (e.getCode()) {
            case -1, 0 ->
                new KubernetesException("Kubernetes (" + displayName + ") does not answer: " + serverMessage, false);
            case 401 ->
                new KubernetesException(
                        "Kubernetes (" + displayName
                                + ") does not accept Convoy's login: renew the token of its kubeconfig",
                        false);
            case 403 ->
                new KubernetesException(
                        "Kubernetes (" + displayName + ") does not allow Convoy to use " + subject + ": "
                                + serverMessage,
                        true);
            case NOT_FOUND ->
                new KubernetesException(
                        "Kubernetes (" + displayName + ") does not know " + subject
                                + (serverMessage.startsWith("namespaces ")
                                        ? ": create its namespace"
                                        : ": install the operators of K8ssandra there, or correct the name"),
                        true);
            default ->
                new KubernetesException(
                        "Kubernetes (" + displayName + ") answered " + e.getCode() + " about " + subject + ": "
                                + serverMessage,
                        isPermanentError(e.getCode(), serverMessage));
        };
    }

    /**
     * Returns whether a retry would fail again. Client errors are permanent, except 429 (too many requests) and 409
     * (conflict), after which the caller reads the resource again. Server errors are temporary, except the 500 that the
     * API server returns for a manifest that violates its schema.
     */
    private static boolean isPermanentError(int code, String serverMessage) {
        return (code < 500 && code != 429 && code != CONFLICT)
                || serverMessage.startsWith("failed to create typed patch object");
    }

    private static Resource toResource(GenericKubernetesResource item) {
        return new Resource(Json.MAPPER.convertValue(item, TREE_TYPE));
    }

    @Override
    public void close() {
        client.close();
    }
}
