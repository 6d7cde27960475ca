package io.convoy.engine.k8ssandra.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.common.base.ByteSize;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PlacementPlanningTest {

    private final InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
    private String target = "racks: [{name: r1, nodes: 1}, {name: r2, nodes: 1}, {name: r3, nodes: 1}]";
    private String template = "{}";

    @Test
    void renamedRacksNeedTheirZonesInTheTemplate() throws IOException {
        target = "racks: [{name: a, nodes: 2}, {name: b, nodes: 1}]";
        assertThat(describe(Severity.BLOCKER)).contains("could run in one zone");

        template = "{datacenters: {dc_new: {racks: [{name: a, zone: us-east-1a}, {name: b, zone: us-east-1b}]}}}";
        assertThat(describe(Severity.BLOCKER)).isEmpty();
        assertThat(read().manifestChanges())
                .contains(
                        "cassandra.datacenters.racks[1].name: r2 → b",
                        "cassandra.datacenters.racks[2]: {name=r3, nodeAffinityLabels={topology.kubernetes.io/zone=us-east-1c}} → (nothing)");
    }

    @Test
    void racksDoNotStayTiedToTheOldRegion() throws IOException {
        target += ", region: europe-west3";

        assertThat(describe(Severity.BLOCKER)).contains("tied to the old region");
    }

    @Test
    void onlyTheFirstRacksCanBeLarger() throws IOException {
        target = "racks: [{name: r1, nodes: 1}, {name: r2, nodes: 1}, {name: r3, nodes: 2}]";
        assertThat(describe(Severity.BLOCKER)).contains("would build {r1=2, r2=1, r3=1}");

        target = "racks: [{name: r3, nodes: 2}, {name: r1, nodes: 1}, {name: r2, nodes: 1}]";
        assertThat(describe(Severity.BLOCKER)).isEmpty();
    }

    @Test
    void theOperatorAddsClusterWideRacksToTheDatacentersOwn() throws IOException {
        changeOld("{racks: [{name: r0}]}");
        assertThat(describe(Severity.BLOCKER)).contains("r0=1");

        template = "{racks: null}";
        assertThat(describe(Severity.BLOCKER)).isEmpty();
    }

    @Test
    void settingsOfTheOldSiteAreNamedUnlessTheTemplateChangesThem() throws IOException {
        changeOld("""
        {podPriorityClassName: databases,
        metadata: {
          services: {dcService: {annotations: {external-dns.alpha.kubernetes.io/hostname: db.example.com}}},
          pods: {annotations: {k8ssandra.io/inject-secret: '[{"name": "agent"}]'}}}}
        """);
        assertThat(describe(Severity.WARNING)).contains("databases", "db.example.com", "inject-secret", "us-east-1c");

        template = "{podPriorityClassName: high}";
        assertThat(describe(Severity.WARNING)).doesNotContain("podPriorityClassName");
    }

    @Test
    void aMissingZoneAndATaintAreFoundBeforeTheRun() throws IOException {
        sides.target.forceRemove(ResourceKind.NODE, "", "worker-a");
        sides.target.changeResource(
                ResourceKind.NODE, "", "worker-b", "spec: {taints: [{key: pool, value: db, effect: NoSchedule}]}");
        assertThat(describe(Severity.WARNING))
                .contains("us-east-1a}, and can use 0", "the taints [pool]")
                .doesNotContain("Rack r3");

        template = "{tolerations: [{key: pool, value: db}]}";
        assertThat(describe(Severity.WARNING)).doesNotContain("Rack r2");
    }

    @Test
    void anOlderRoleGetsNamedBlindSpotsAndNoBlocker() throws IOException {
        Set<ResourceKind> added =
                Set.of(ResourceKind.NODE, ResourceKind.EVENT, ResourceKind.NAMESPACE, ResourceKind.RESOURCE_QUOTA);
        sides.target.restrictPermissions(permission -> !added.contains(permission.kind()));

        assertThat(describe(Severity.BLOCKER)).isEmpty();
        assertThat(describe(Severity.WARNING))
                .contains("list nodes", "list events", "get namespaces", "list resourcequotas");
    }

    private void changeOld(String cassandra) {
        sides.source.changeResource(
                ResourceKind.K8SSANDRA_CLUSTER, "orders", "orders", "spec: {cassandra: " + cassandra + "}");
    }

    private String describe(Severity severity) throws IOException {
        return KubernetesFindings.of(read()).stream()
                .filter(finding -> finding.severity() == severity)
                .map(Finding::message)
                .collect(Collectors.joining("\n"));
    }

    private KubernetesMigration read() throws IOException {
        String inventory = Files.readString(Path.of("inventory", "k8ssandra.yaml"))
                .replaceFirst("(replaces: dc_old, ).*", "$1" + target + "}");
        Cluster cluster = new InventoryReader(ByteSize.parse("1MiB"))
                .readFleet(inventory.getBytes(StandardCharsets.UTF_8), ImportFormat.YAML, "k8ssandra")
                .clusters()
                .get(0);
        return new KubernetesStateReader(sides, FakeRingReader.UNREACHABLE)
                .readMigration(
                        cluster,
                        new Resource(Map.of(
                                "spec", Map.of("cassandra", new YAMLMapper().readValue(template, Object.class)))));
    }
}
