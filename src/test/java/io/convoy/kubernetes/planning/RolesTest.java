package io.convoy.kubernetes.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.kubernetes.client.InMemoryKubernetesClients;
import io.convoy.kubernetes.client.RbacPermission;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The roles of {@code k8s/rbac} let Convoy do all that a plan needs. */
class RolesTest {

    private static final TypeReference<Map<String, Object>> TREE = new TypeReference<>() {};

    @Test
    void withTheRolesNothingIsMissing() throws IOException {
        InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
        List<Resource> old = roles("old.yaml");
        List<Resource> fresh = roles("new.yaml");
        sides.source.restrictPermissions(permission -> allow(old, permission));
        sides.target.restrictPermissions(permission -> allow(fresh, permission));

        KubernetesSnapshot view = new KubernetesStateReader(sides).readSnapshot(InMemoryKubernetesClients.orders());

        assertThat(view.source().missingPermissions()).isEmpty();
        assertThat(view.target().missingPermissions()).isEmpty();
        assertThat(view.source().operators()).hasSize(2);
        assertThat(view.target().operators()).hasSize(2);
        assertThat(view.datacenters()).hasSize(1);
        assertThat(view.storageClasses()).containsExactly("gp3");
    }

    @Test
    void theyAlsoAllowWhatOnlySomePlansNeed() throws IOException {
        List<Resource> fresh = roles("new.yaml");

        assertThat(RequiredKubernetesPermissions.forRebuild("orders")).allMatch(permission -> allow(fresh, permission));
        assertThat(RequiredKubernetesPermissions.forBackup("orders")).allMatch(permission -> allow(fresh, permission));
    }

    @Test
    void nobodyNeedsTasksWhereConvoyRebuilds() {
        InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
        sides.target.restrictPermissions(permission -> permission.kind() != ResourceKind.CASSANDRA_TASK);

        assertThat(new KubernetesStateReader(sides)
                        .readSnapshot(InMemoryKubernetesClients.orders())
                        .target()
                        .missingPermissions())
                .isEmpty();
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
