package io.convoy.kubernetes.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.Socket;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Implements {@link KubernetesApi} with the fabric8 client. */
final class LiveKubernetes implements KubernetesApi, AutoCloseable {

    private static final JsonMapper JSON = new JsonMapper();
    private static final TypeReference<Map<String, Object>> TREE = new TypeReference<>() {};

    /** The name under which the API server tracks the fields that Convoy owns. */
    private static final String FIELD_MANAGER = "convoy";

    private static final int NOT_FOUND = 404;

    private final String called;
    private final KubernetesClient client;

    /**
     * Wraps a client.
     *
     * @param displayName the cluster's name in error messages
     */
    LiveKubernetes(String called, KubernetesClient client) {
        this.called = called;
        this.client = client;
    }

    @Override
    public String version() {
        return asked("its version", () -> client.getKubernetesVersion().getGitVersion());
    }

    @Override
    public Optional<Resource> find(ResourceKind kind, String namespace, String name) {
        return asked(kind.word() + " " + namespace + "/" + name, () -> Optional.ofNullable(
                        in(kind, namespace).withName(name).get())
                .map(LiveKubernetes::resource));
    }

    @Override
    public boolean knows(ResourceKind kind) {
        return asked("its API", () -> client.supports(kind.apiVersion(), kind.word()));
    }

    @Override
    public List<Resource> list(ResourceKind kind, String namespace, Map<String, String> labels) {
        return asked(kind.plural() + " of " + (namespace.isEmpty() ? "all namespaces" : namespace), () -> {
            GenericKubernetesResourceList found = namespace.isEmpty() && kind.isNamespaced()
                    ? of(kind).inAnyNamespace().withLabels(labels).list()
                    : in(kind, namespace).withLabels(labels).list();
            return found.getItems().stream()
                    .map(LiveKubernetes::resource)
                    .sorted(Comparator.comparing(Resource::namespace).thenComparing(Resource::name))
                    .toList();
        });
    }

    @Override
    public void apply(ResourceKind kind, Resource manifest) {
        GenericKubernetesResource item = JSON.convertValue(manifest.tree(), GenericKubernetesResource.class);
        asked(kind.word() + " " + manifest.namespace() + "/" + manifest.name(), () -> in(kind, manifest.namespace())
                .resource(item)
                .fieldManager(FIELD_MANAGER)
                .forceConflicts()
                .serverSideApply());
    }

    @Override
    public void patch(ResourceKind kind, String namespace, String name, Map<String, ?> patch) {
        asked(kind.word() + " " + namespace + "/" + name, () -> in(kind, namespace)
                .withName(name)
                .patch(
                        new PatchContext.Builder()
                                .withPatchType(PatchType.JSON_MERGE)
                                .withFieldManager(FIELD_MANAGER)
                                .build(),
                        written(patch)));
    }

    @Override
    public void delete(ResourceKind kind, String namespace, String name) {
        asked(kind.word() + " " + namespace + "/" + name, () -> in(kind, namespace)
                .withName(name)
                .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                .delete());
    }

    @Override
    public Socket forward(String namespace, String pod, int port) {
        // Check the permission first, because a forbidden port forward just closes without an error.
        Permission needed = new Permission("get", ResourceKind.PORT_FORWARD, namespace);
        if (!may(needed)) {
            throw new KubernetesTrouble(
                    "Kubernetes (" + called + ") does not allow Convoy to " + needed + ": see k8s/rbac", true);
        }
        return asked(
                "pod " + pod,
                () -> ForwardedSocket.open(end ->
                        client.pods().inNamespace(namespace).withName(pod).portForward(port, end, end)));
    }

    @Override
    public boolean may(Permission permission) {
        String[] resource = permission.kind().plural().split("/", 2);
        SelfSubjectAccessReview question = new SelfSubjectAccessReviewBuilder()
                .withNewSpec()
                .withNewResourceAttributes()
                .withGroup(permission.kind().group())
                .withResource(resource[0])
                .withSubresource(resource.length > 1 ? resource[1] : "")
                .withVerb(permission.verb())
                .withNamespace(permission.namespace())
                .endResourceAttributes()
                .endSpec()
                .build();
        return asked(
                "permissions",
                () -> Boolean.TRUE.equals(client.authorization()
                        .v1()
                        .selfSubjectAccessReview()
                        .create(question)
                        .getStatus()
                        .getAllowed()));
    }

    private MixedOperation<
                    GenericKubernetesResource,
                    GenericKubernetesResourceList,
                    io.fabric8.kubernetes.client.dsl.Resource<GenericKubernetesResource>>
            of(ResourceKind kind) {
        return client.genericKubernetesResources(new ResourceDefinitionContext.Builder()
                .withGroup(kind.group())
                .withVersion(kind.version())
                .withKind(kind.word())
                .withPlural(kind.plural())
                .withNamespaced(kind.isNamespaced())
                .build());
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource,
                    GenericKubernetesResourceList,
                    io.fabric8.kubernetes.client.dsl.Resource<GenericKubernetesResource>>
            in(ResourceKind kind, String namespace) {
        return kind.isNamespaced() ? of(kind).inNamespace(namespace) : of(kind);
    }

    private <T> T asked(String what, Supplier<T> question) {
        try {
            return question.get();
        } catch (KubernetesClientException e) {
            throw trouble(what, e);
        }
    }

    private KubernetesTrouble trouble(String what, KubernetesClientException e) {
        String said = e.getStatus() != null && e.getStatus().getMessage() != null
                ? e.getStatus().getMessage()
                : rootCause(e);
        return switch (e.getCode()) {
            case -1, 0 -> new KubernetesTrouble("Kubernetes (" + called + ") does not answer: " + said, false);
            case 401 ->
                new KubernetesTrouble(
                        "Kubernetes (" + called + ") does not accept Convoy's login: renew the token of its kubeconfig",
                        false);
            case 403 ->
                new KubernetesTrouble(
                        "Kubernetes (" + called + ") does not allow Convoy to use " + what + ": " + said, true);
            case NOT_FOUND ->
                new KubernetesTrouble(
                        "Kubernetes (" + called + ") does not know " + what
                                + ": install the operators of K8ssandra there, or correct the name",
                        true);
            default ->
                new KubernetesTrouble(
                        "Kubernetes (" + called + ") answered " + e.getCode() + " about " + what + ": " + said,
                        isFinal(e.getCode(), said));
        };
    }

    /**
     * Returns whether a retry would fail again. Applying a manifest that violates its schema returns a 500 that is
     * permanent, and 429 asks for a retry.
     */
    private static boolean isFinal(int code, String said) {
        return (code < 500 && code != 429) || said.startsWith("failed to create typed patch object");
    }

    private static String rootCause(Throwable trouble) {
        Throwable cause = trouble;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    private static Resource resource(GenericKubernetesResource item) {
        return new Resource(JSON.convertValue(item, TREE));
    }

    private static String written(Map<String, ?> patch) {
        try {
            return JSON.writeValueAsString(patch);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Texts, numbers, lists and maps can be written as JSON", e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
