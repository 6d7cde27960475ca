package io.convoy.kubernetes.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.kubernetes.client.Permission;
import io.convoy.kubernetes.client.TestSides;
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
        TestSides sides = new TestSides();
        List<Resource> old = roles("old.yaml");
        List<Resource> fresh = roles("new.yaml");
        sides.old.allow(permission -> allow(old, permission));
        sides.fresh.allow(permission -> allow(fresh, permission));

        KubernetesView view = new KubernetesSurvey(sides).look(TestSides.orders());

        assertThat(view.old().missing()).isEmpty();
        assertThat(view.fresh().missing()).isEmpty();
        assertThat(view.old().operators()).hasSize(2);
        assertThat(view.fresh().operators()).hasSize(2);
        assertThat(view.datacenters()).hasSize(1);
        assertThat(view.storageClasses()).containsExactly("gp3");
    }

    @Test
    void theyAlsoAllowWhatOnlySomePlansNeed() throws IOException {
        List<Resource> fresh = roles("new.yaml");

        assertThat(NeededPermissions.rebuild("orders")).allMatch(permission -> allow(fresh, permission));
        assertThat(NeededPermissions.backup("orders")).allMatch(permission -> allow(fresh, permission));
    }

    @Test
    void nobodyNeedsTasksWhereConvoyRebuilds() {
        TestSides sides = new TestSides();
        sides.fresh.allow(permission -> permission.kind() != ResourceKind.CASSANDRA_TASK);

        assertThat(new KubernetesSurvey(sides).look(TestSides.orders()).fresh().missing())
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

    private static boolean allow(List<Resource> documents, Permission permission) {
        return documents.stream()
                .filter(binding -> binding.text("kind").orElse("").equals("ClusterRoleBinding")
                        || (binding.text("kind").orElse("").equals("RoleBinding")
                                && binding.namespace().equals(permission.namespace())))
                .flatMap(binding -> role(documents, binding).list("rules").stream())
                .anyMatch(rule -> rule.texts("apiGroups")
                                .contains(permission.kind().group())
                        && rule.texts("resources").contains(permission.kind().plural())
                        && rule.texts("verbs").contains(permission.verb()));
    }

    private static Resource role(List<Resource> documents, Resource binding) {
        return documents.stream()
                .filter(role -> role.text("kind").equals(binding.text("roleRef", "kind")))
                .filter(role -> role.text("metadata", "name").equals(binding.text("roleRef", "name")))
                .findFirst()
                .orElseThrow();
    }
}
