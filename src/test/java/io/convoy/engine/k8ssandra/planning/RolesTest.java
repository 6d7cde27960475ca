package io.convoy.engine.k8ssandra.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.RbacPermission;
import io.convoy.engine.k8ssandra.client.ReferenceTopology;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.model.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the roles in {@code k8s/rbac} grant every permission that a plan needs. */
class RolesTest {

    private static final TypeReference<Map<String, Object>> TREE = new TypeReference<>() {};

    @Test
    void theRolesGrantEveryRequiredPermission() throws IOException {
        InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
        List<Resource> old = roles("old.yaml");
        List<Resource> fresh = roles("new.yaml");
        sides.source.restrictPermissions(permission -> allow(old, permission));
        sides.target.restrictPermissions(permission -> allow(fresh, permission));

        KubernetesSnapshot view = read(sides, InMemoryKubernetesClients.orders());

        assertThat(view.source().missingPermissions()).isEmpty();
        assertThat(view.target().missingPermissions()).isEmpty();
        assertThat(view.prerequisites().findings()).isEmpty();
        assertThat(view.source().allOperators()).hasSize(2);
        assertThat(view.target().allOperators()).hasSize(2);
        assertThat(view.source().datacenters()).hasSize(1);
        assertThat(view.target().datacenters().get(0).storageClasses()).containsExactly("gp3");
    }

    @Test
    void theRolesAlsoGrantPermissionsThatOnlySomePlansNeed() throws IOException {
        List<Resource> fresh = roles("new.yaml");

        InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
        sides.source.changeResource(
                ResourceKind.K8SSANDRA_CLUSTER, "orders", "orders", Map.of("spec", Map.of("medusa", Map.of())));
        sides.target.restrictPermissions(permission -> allow(fresh, permission));

        assertThat(read(sides, InMemoryKubernetesClients.orders("rebuild: standard,"))
                        .target()
                        .missingPermissions())
                .isEmpty();
    }

    @Test
    void taskPermissionsAreNotNeededWhenConvoyRunsTheRebuild() {
        InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
        sides.target.restrictPermissions(permission -> permission.kind() != ResourceKind.CASSANDRA_TASK);

        assertThat(read(sides, InMemoryKubernetesClients.orders()).target().missingPermissions())
                .isEmpty();
    }

    @Test
    void theDataPlaneRolesAreSufficientInDataPlanes() throws IOException {
        ReferenceTopology topology = new ReferenceTopology();
        for (String context : List.of("old", "old-east", "old-west", "new", "new-east", "new-west")) {
            List<Resource> roles = roles(context.replaceFirst("-.*", "-data-plane") + ".yaml");
            // The roles are bound in the namespace "orders".
            topology.plane(context)
                    .restrictPermissions(permission -> allow(
                            roles,
                            new RbacPermission(
                                    permission.verb(),
                                    permission.kind(),
                                    permission.namespace().replace(ReferenceTopology.NAMESPACE, "orders"),
                                    permission.name())));
        }

        KubernetesSnapshot view = read(topology, ReferenceTopology.inventory("carts", "rebuild: standard"));

        assertThat(view.source().missingPermissions()).isEmpty();
        assertThat(view.target().missingPermissions()).isEmpty();
        assertThat(view.source().allOperators()).hasSize(3);
    }

    private static KubernetesSnapshot read(KubernetesClients clients, Cluster cluster) {
        return new KubernetesStateReader(clients, FakeRingReader.UNREACHABLE)
                .readMigration(cluster, Resource.EMPTY)
                .snapshot()
                .orElseThrow();
    }

    private static List<Resource> roles(String file) throws IOException {
        List<Resource> roles = new ArrayList<>();
        try (MappingIterator<Map<String, Object>> documents = new YAMLMapper()
                .readerFor(TREE)
                .readValues(Path.of("k8s", "rbac", file).toFile())) {
            documents.forEachRemaining(document -> roles.add(new Resource(document)));
        }
        return roles;
    }

    private static boolean allow(List<Resource> documents, RbacPermission permission) {
        return documents.stream()
                .filter(binding -> binding.textAt("kind").orElse("").equals("ClusterRoleBinding")
                        || (binding.textAt("kind").orElse("").equals("RoleBinding")
                                && binding.namespace().equals(permission.namespace())))
                .flatMap(binding -> role(documents, binding).listAt("rules").stream())
                .anyMatch(rule -> rule.textsAt("apiGroups")
                                .contains(permission.kind().group())
                        && rule.textsAt("resources").contains(permission.kind().plural())
                        && (!rule.hasValueAt("resourceNames")
                                || rule.textsAt("resourceNames").contains(permission.name()))
                        && rule.textsAt("verbs").contains(permission.verb()));
    }

    private static Resource role(List<Resource> documents, Resource binding) {
        return documents.stream()
                .filter(role -> role.textAt("kind").equals(binding.textAt("roleRef", "kind")))
                .filter(role -> role.textAt("metadata", "name").equals(binding.textAt("roleRef", "name")))
                .findFirst()
                .orElseThrow();
    }
}
