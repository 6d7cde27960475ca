package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.lab.files.Installation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Restricts Convoy's user on a local test Kubernetes cluster to the roles that ship in {@code k8s/rbac}. */
public final class RbacRoleInstaller {

    private static final String GROUP = "apis/rbac.authorization.k8s.io/v1";
    /** The example namespace in the shipped role files, which is replaced with the test's namespace. */
    private static final String SAMPLE_NAMESPACE = "orders";

    private RbacRoleInstaller() {}

    /**
     * Applies a role file, and then deletes the binding that initially
     * makes Convoy's user a cluster administrator.
     */
    public static void installRoles(LabKubernetesCluster cluster, String fileName, String namespace) {
        Path file = Installation.resolve("k8s", "rbac", fileName + ".yaml");
        try (MappingIterator<JsonNode> documents = new YAMLMapper()
                .readerFor(JsonNode.class)
                .readValues(
                        Files.readString(file).replace("namespace: " + SAMPLE_NAMESPACE, "namespace: " + namespace))) {
            while (documents.hasNext()) {
                applyManifest(cluster, documents.next());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("There is no readable file " + file, e);
        }
        cluster.api().delete(LabResourceKind.ROLE_BINDING.clusterScopedPath("convoy-may-do-everything"));
    }

    /**
     * Applies one role or binding, after replacing a binding's subjects with the user {@code convoy}. {@code
     * the-administrators} is the field manager of the server-side apply.
     */
    private static void applyManifest(LabKubernetesCluster cluster, JsonNode document) {
        if (document instanceof ObjectNode binding && binding.has("subjects")) {
            binding.putArray("subjects")
                    .addObject()
                    .put("apiGroup", "rbac.authorization.k8s.io")
                    .put("kind", "User")
                    .put("name", "convoy");
        }
        LabResourceKind kind =
                new LabResourceKind(GROUP, document.path("kind").asText().toLowerCase(Locale.ROOT) + "s");
        String name = document.at("/metadata/name").asText();
        String namespace = document.at("/metadata/namespace").asText();
        cluster.api()
                .apply(
                        namespace.isEmpty() ? kind.clusterScopedPath(name) : kind.objectPath(namespace, name),
                        "the-administrators",
                        document);
    }
}
