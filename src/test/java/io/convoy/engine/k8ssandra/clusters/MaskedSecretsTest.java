package io.convoy.engine.k8ssandra.clusters;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.common.base.Json;
import io.convoy.engine.cassandra.ring.TopologyYaml;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.model.MergePatch;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.engine.k8ssandra.planning.FakeRingReader;
import io.convoy.engine.k8ssandra.planning.TestK8ssandraPlans;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows a secret from the old resource or the template, past the plan, to the new resource. */
class MaskedSecretsTest {

    private static final String ORDERS = "orders";
    private static final String OPTIONS = "config: {jvmOptions: {additionalOptions: [%s]}}";

    private final InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
    private Cluster cluster = InMemoryKubernetesClients.orders();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "config: {jvmOptions: {additionalOptions: [-Da=b, -Djavax.net.ssl.keyStorePassword=7654321]}}",
                "config: {jvmOptions: {additionalOptions: ['-Dldap.pass=a, 7654321', -Dldap.pass=other]}}",
                "config: {cassandraYaml: {client_encryption_options: {keystore_password: 7654321}}}",
                "containers: [{name: cassandra, env: [{name: AWS_SECRET_ACCESS_KEY, value: x7654321}]}]",
                "cdc: {pulsarServiceUrl: 'pulsar://cdc:7654321@127.0.0.1'}"
            })
    void aSecretReachesTheNewClusterButNotThePlan(String setting) {
        changeSource(setting);
        ApplyCluster step = planStep();

        assertThat(plan().toString()).contains("masked by Convoy").doesNotContain("7654321");
        assertThat(plan().findings()).noneMatch(finding -> finding.severity() == Finding.Severity.BLOCKER);
        assertThat(apply(step)).isInstanceOf(Outcome.Waiting.class);
        Map<String, Object> applied =
                findApplied().orElseThrow().childAt("spec", "cassandra").tree();
        assertThat(MergePatch.apply(applied, parse(setting))).isEqualTo(applied);
    }

    @Test
    void aTemplateReplacesASecretWithoutShowingEither(@TempDir Path directory) throws IOException {
        Path template = Files.writeString(
                directory.resolve("template.yaml"),
                "spec: {cassandra: {" + OPTIONS.formatted("-Db.password=hunter3") + "}}");
        cluster = InMemoryKubernetesClients.orders("rebuild: standard, template: 'file:" + template + "',");
        changeSource(OPTIONS.formatted("-Da.password=hunter2"));

        assertThat(plan().toString()).contains("-Da.password=", "-Db.password=").doesNotContain("hunter");
        apply(planStep());
        assertThat(findApplied().orElseThrow().toString())
                .contains("-Db.password=hunter3")
                .doesNotContain("hunter2", "masked");
    }

    @Test
    void nothingIsAppliedWhileASecretIsMissing() {
        changeSource(OPTIONS.formatted("-Da.password=hunter2"));
        ApplyCluster step = planStep();
        changeSource(OPTIONS.formatted("-Db.password=hunter2"));

        assertThat(apply(step))
                .isInstanceOf(Outcome.Blocked.class)
                .asString()
                .contains("jvmOptions.additionalOptions")
                .doesNotContain("hunter2");
        assertThat(findApplied()).isEmpty();
        changeSource(OPTIONS.formatted("-Da.password=hunter2"));
        apply(step);
        assertThat(findApplied()).isPresent();
    }

    @Test
    void aChangedSecretChangesThePlansFacts() {
        changeSource(OPTIONS.formatted("-Da.password=hunter2"));
        ChangePlan before = plan();
        changeSource(OPTIONS.formatted("-Da.password=hunter3"));

        assertThat(plan().facts()).isNotEqualTo(before.facts());
    }

    @Test
    void anUnmaskedPlanOfAnEarlierReleaseIsAppliedAsItIs() {
        apply(new ApplyCluster(
                MergePatch.apply(planStep().manifest(), toPatch(OPTIONS.formatted("-Da.password=hunter2"))),
                List.of()));

        assertThat(findApplied().orElseThrow().toString()).contains("-Da.password=hunter2");
    }

    private ChangePlan plan() {
        return TestK8ssandraPlans.planWithTemplate(sides, cluster, TopologyYaml.read("demo-topology.yaml"));
    }

    private ApplyCluster planStep() {
        return TestK8ssandraPlans.listSteps(sides, cluster, ApplyCluster.class).get(0);
    }

    private Outcome apply(ApplyCluster step) {
        return new ApplyClusterHandler(sides, FakeRingReader.UNREACHABLE)
                .advance(step, InMemoryKubernetesClients.stepContext(cluster), new StepMemory<>(Optional.empty()));
    }

    private Optional<Resource> findApplied() {
        return sides.target.find(ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS);
    }

    private void changeSource(String setting) {
        sides.source.changeResource(ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS, toPatch(setting));
    }

    private static Map<String, Object> toPatch(String setting) {
        return Map.of("spec", Map.of("cassandra", parse(setting)));
    }

    private static Map<?, ?> parse(String yaml) {
        return Json.read(new YAMLMapper(), yaml, Map.class, "the test's YAML");
    }
}
