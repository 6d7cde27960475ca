package io.convoy.engine.k8ssandra.planning;

import static java.util.Collections.singletonMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.StepDraft;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shapes of clusters that people have: each is planned, or refused with the reason. */
class KubernetesFindingsTest {

    private final InMemoryKubernetesClients sides = new InMemoryKubernetesClients();

    @Test
    void anOrdinaryClusterHasNoBlocker() {
        assertThat(blockers()).isEmpty();
        assertThat(findings()).anyMatch(finding -> finding.message().contains("Reaper comes along"));
    }

    @Test
    void enabledComponentsGetAftercareSteps() {
        assertThat(AftercareSteps.of(move(Resource.EMPTY)))
                .extracting(StepDraft::slug)
                .containsExactly("await-cluster", "await-reaper");

        old(Map.of(
                "medusa",
                Map.of(),
                "reaper",
                Map.of("reaperRef", Map.of("name", "shared")),
                "cassandra",
                Map.of("telemetry", Map.of("prometheus", Map.of("enabled", true)))));

        assertThat(AftercareSteps.of(move(Resource.EMPTY)))
                .extracting(StepDraft::slug)
                .containsExactly("await-cluster", "back-up-dc_new", "scrape-metrics");
    }

    @Test
    void nodesOfAStandardRebuildKeepTheirOptionsAndCanResumeIt() {
        old(Map.of("cassandra", Map.of("config", Map.of("jvmOptions", Map.of("additionalOptions", List.of("-Da=b"))))));
        KubernetesMigration migration = new KubernetesMigration(
                InMemoryKubernetesClients.orders("rebuild: standard,"),
                move(Resource.EMPTY).snapshot(),
                Resource.EMPTY);

        Resource datacenter = migration
                .manifest()
                .orElseThrow()
                .listAt("spec", "cassandra", "datacenters")
                .get(0);

        assertThat(datacenter.textsAt("config", "jvmOptions", "additionalOptions"))
                .containsExactly("-Da=b", "-Dcassandra.reset_bootstrap_progress=false");
        assertThat(KubernetesFindings.of(migration))
                .anyMatch(finding -> finding.message().contains("can miss rows"));
    }

    @Test
    void aReaperWithAnotherKeyspaceIsRefused() {
        old(Map.of("reaper", Map.of("keyspace", "repairs")));

        assertThat(blockers()).singleElement().asString().contains("Reaper keeps its data in repairs");
    }

    @Test
    void aMissingPermissionIsNamed() {
        sides.source.restrictPermissions(permission -> !permission.verb().equals("patch"));

        assertThat(blockers())
                .anyMatch(text -> text.contains("patch cassandradatacenters.cassandra.datastax.com in orders")
                        && text.contains("patch deployments.apps in k8ssandra-operator"));
    }

    @Test
    void aLackOfAllPermissionsIsAFindingAndNotAFailure() {
        sides.source.restrictPermissions(permission -> false);
        sides.target.restrictPermissions(permission -> false);

        assertThat(blockers()).anyMatch(text -> text.contains("get k8ssandraclusters.k8ssandra.io in orders"));
    }

    @Test
    void aSingleNodeDatacenterWouldLockOutAllClients() {
        old(Map.of("cassandra", Map.of("datacenters", List.of(datacenter(Map.of("size", 1))))));

        assertThat(blockers()).anyMatch(text -> text.contains("a login needs two of them"));
    }

    @Test
    void aDatacenterThatThePlanLeavesBehindIsABlocker() {
        old(Map.of(
                "cassandra",
                Map.of(
                        "datacenters",
                        List.of(
                                datacenter(Map.of()),
                                Map.of("metadata", Map.of("name", "dc2"), "size", 3, "k8sContext", "west")))));

        assertThat(blockers())
                .anyMatch(text -> text.contains("datacenter dc2: The plan leaves it where it is"))
                .anyMatch(text -> text.contains("k8sContext 'west', and the inventory does not say"));
    }

    @Test
    void anOperatorThatReportsAnErrorIsNotPaused() {
        sides.source.changeResource(
                ResourceKind.K8SSANDRA_CLUSTER,
                "orders",
                "orders",
                Map.of("status", Map.of("error", "no storage left")));

        assertThat(blockers()).anyMatch(text -> text.contains("Its operator reports: no storage left"));
    }

    @Test
    void aStorageClassThatTheNewSideLacksIsNamed() {
        sides.target.forceRemove(ResourceKind.STORAGE_CLASS, "", "gp3");
        sides.target.putResource(Map.of("kind", "StorageClass", "metadata", Map.of("name", "premium")));

        assertThat(blockers()).anyMatch(text -> text.contains("no storage class 'gp3', but premium"));
    }

    @Test
    void aTemplateOverridesSettingsForTheNewSide() {
        sides.target.forceRemove(ResourceKind.STORAGE_CLASS, "", "gp3");
        sides.target.putResource(Map.of("kind", "StorageClass", "metadata", Map.of("name", "premium")));
        Resource template = new Resource(Map.of(
                "spec",
                Map.of(
                        "reaper",
                        singletonMap("autoScheduling", null),
                        "cassandra",
                        Map.of(
                                "storageConfig",
                                Map.of("cassandraDataVolumeClaimSpec", Map.of("storageClassName", "premium"))))));

        KubernetesMigration migration = move(template);

        assertThat(KubernetesFindings.describeBlockers(KubernetesFindings.of(migration)))
                .isEmpty();
        assertThat(migration.manifestChanges())
                .contains("cassandra.storageConfig.cassandraDataVolumeClaimSpec.storageClassName: gp3 → premium")
                .anyMatch(change -> change.startsWith("reaper.autoScheduling"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {cassandra: {clusterName: other}}                                       | BLOCKER | and other
            {cassandra: {serverVersion: 3.11.17}}                                   | BLOCKER | and 3.11
            {cassandra: {serverType: dse}}                                          | BLOCKER | cassandra and dse
            {cassandra: {config: {cassandraYaml: {partitioner: RandomPartitioner}}}} | BLOCKER | and RandomPartitioner
            {cassandra: {additionalSeeds: [seed.example.com]}}                      | BLOCKER | ignores host names
            {cassandra: {datacenters: [{metadata: {name: dc9}, size: 3}]}}          | BLOCKER | would not have it
            {externalDatacenters: [DC_OLD]}                                         | BLOCKER | It lacks dc_old
            {cassandra: {config: {cassandraYaml: {num_tokens: 3}}}}                 | WARNING | num_tokens is 3 instead of
            {cassandra: {storageConfig: {cassandraDataVolumeClaimSpec: {resources: {requests: {storage: 1Gi}}}}}} | WARNING | have 3GiB together
            {cassandra: {storageConfig: {cassandraDataVolumeClaimSpec: {resources: {requests: {storage: 1.5G}}}}}} | WARNING | Its volumes have
            """)
    void aTemplateThatDoesNotFitTheRingIsDetected(String spec, Severity severity, String words) throws IOException {
        Resource template = new Resource(Map.of("spec", new YAMLMapper().readValue(spec, Object.class)));

        assertThat(KubernetesFindings.of(move(template)))
                .anyMatch(finding ->
                        finding.severity() == severity && finding.message().contains(words));
        assertThat(findings()).noneMatch(finding -> finding.message().contains(words));
    }

    @Test
    void secretsInPlainTextAreNamedAndNotRepeated() {
        old(Map.of("cassandra", Map.of("cdc", Map.of("sslKeystorePassword", "hunter2"))));

        assertThat(blockers())
                .anyMatch(text -> text.contains("cassandra.cdc.sslKeystorePassword"))
                .noneMatch(text -> text.contains("hunter2"));
    }

    @Test
    void aClusterOfTheSameNameOnTheNewSideIsNotOverwritten() {
        sides.target.putResource(
                Map.of("kind", "K8ssandraCluster", "metadata", Map.of("name", "orders", "namespace", "orders")));

        assertThat(blockers()).anyMatch(text -> text.contains("already a K8ssandraCluster of this name"));
    }

    @Test
    void neighboursOfTheSameOperatorsAreNamed() {
        sides.source.putResource(
                Map.of("kind", "K8ssandraCluster", "metadata", Map.of("name", "clicks", "namespace", "clicks")));

        assertThat(findings())
                .anyMatch(finding -> finding.severity() == Severity.WARNING
                        && finding.message().contains("also look after clicks/clicks"));
    }

    @Test
    void everyPlanWarnsOfGitOps() {
        assertThat(findings()).anyMatch(finding -> finding.message().contains("Argo CD or Flux"));
    }

    @Test
    void theRolesAreSentWithoutReaperToo() {
        old(singletonMap("reaper", null));

        assertThat(KubernetesPhases.of(move(Resource.EMPTY)).needsRolesForJmx()).isTrue();
    }

    private static Map<String, Object> datacenter(Map<String, Object> changes) {
        Map<String, Object> datacenter = new java.util.HashMap<>(
                Map.of("metadata", Map.of("name", "dc-old"), "datacenterName", "dc_old", "size", 3));
        datacenter.putAll(changes);
        return datacenter;
    }

    private void old(Map<String, Object> spec) {
        sides.source.changeResource(ResourceKind.K8SSANDRA_CLUSTER, "orders", "orders", Map.of("spec", spec));
    }

    private List<String> blockers() {
        return findings().stream()
                .filter(finding -> finding.severity() == Severity.BLOCKER)
                .map(finding -> finding.subject() + ": " + finding.message())
                .toList();
    }

    private List<Finding> findings() {
        return KubernetesFindings.of(move(Resource.EMPTY));
    }

    private KubernetesMigration move(Resource template) {
        return new KubernetesStateReader(sides, FakeRingReader.UNREACHABLE)
                .readMigration(InMemoryKubernetesClients.orders(), template);
    }
}
