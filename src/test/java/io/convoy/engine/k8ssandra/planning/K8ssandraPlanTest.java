package io.convoy.engine.k8ssandra.planning;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologyYaml;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.document.PlanMarkdown;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifySettings;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.migration.plan.model.KubernetesStep.AwaitCluster;
import io.convoy.migration.plan.model.KubernetesStep.ClearCluster;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.migration.plan.model.KubernetesStep.DetachCluster;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import io.convoy.migration.plan.model.KubernetesStep.PauseOperators;
import io.convoy.migration.plan.model.KubernetesStep.ResumeOperators;
import io.convoy.migration.plan.model.KubernetesStep.RetireCluster;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that the plan under {@code changeplans/k8ssandra} matches the planner's output for
 * {@code inventory/k8ssandra.yaml} and fixtures of the resources and the ring. After a change of the planner,
 * regenerate the plan and review the difference:
 *
 * <pre>mvn test -Dquick -Dtest=K8ssandraPlanTest -Dconvoy.samples.write=true &amp;&amp; git diff changeplans</pre>
 */
class K8ssandraPlanTest {

    private static final Path FOLDER = Path.of("changeplans", "k8ssandra");

    private static final ChangePlan PLAN = TestK8ssandraPlans.plan(TopologyYaml.read("demo-topology.yaml"));

    @BeforeAll
    static void regenerateOnRequest() throws IOException {
        if (Boolean.getBoolean("convoy.samples.write")) {
            Files.createDirectories(FOLDER);
            Files.writeString(FOLDER.resolve("orders.yaml"), PlanSerializer.toYaml(PLAN));
            Files.writeString(FOLDER.resolve("orders.md"), PlanMarkdown.render(PLAN));
        }
    }

    @Test
    void theSampleMatchesThePlannerOutput() {
        assertThat(FOLDER.resolve("orders.yaml")).content(UTF_8).isEqualTo(PlanSerializer.toYaml(PLAN));
        assertThat(FOLDER.resolve("orders.md")).content(UTF_8).isEqualTo(PlanMarkdown.render(PLAN));
    }

    @Test
    void raisingTheOldReplicasOfTheRolesIsAnnouncedAsHarmToClients() {
        Topology ring = TopologyYaml.replace(TopologyYaml.read("demo-topology.yaml"), "dc_old: 3", "dc_old: 1");

        assertThat(TestK8ssandraPlans.plan(ring).findings())
                .filteredOn(finding -> finding.subject().equals("keyspace system_auth"))
                .singleElement()
                .asString()
                .contains("WARNING", "dc_old=1", "dc_old=3", "can fail");
        assertThat(PLAN.findings()).noneMatch(finding -> finding.subject().equals("keyspace system_auth"));
    }

    @Test
    void theSampleCanBeApproved() {
        assertThat(PLAN.findings())
                .noneMatch(finding -> finding.severity().name().equals("BLOCKER"));
    }

    @Test
    void theOldOperatorsArePausedBeforeAnyChangeThatTheyWouldRevert() {
        assertThat(first(PauseOperators.class)).isLessThan(first(SetReplication.class));
        assertThat(first(RetireCluster.class)).isLessThan(first(ResumeOperators.class));
    }

    @Test
    void theNewOperatorForgetsTheOldDatacenterBeforeAnyKeyspaceDoes() {
        int detached = first(DetachCluster.class);

        assertThat(PLAN.steps().subList(0, detached).stream().map(PlannedStep::apply))
                .noneMatch(step ->
                        step instanceof SetReplication set && set.replication().replicasIn("dc_old") < 3);
    }

    @Test
    void aRollbackStopsTheNewNodesThenRemovesThemFromTheRingAndLetsTheOldOperatorsRunLast() {
        List<Step> undos = new ArrayList<>(PLAN.steps().stream()
                .flatMap(step -> step.undo().step().stream())
                .toList());
        Collections.reverse(undos);
        List<String> kinds = undos.stream().map(Step::tag).toList();

        assertThat(kinds.indexOf(Step.tagOf(DeleteCluster.class)))
                .isLessThan(kinds.indexOf(Step.tagOf(LeaveDatacenter.class)));
        assertThat(kinds.indexOf(Step.tagOf(LeaveDatacenter.class)))
                .isLessThan(kinds.indexOf(Step.tagOf(ResumeOperators.class)));
        int left = kinds.indexOf(Step.tagOf(LeaveDatacenter.class));
        assertThat(undos.subList(left + 1, left + 3))
                .allMatch(step -> step instanceof SetReplication set
                        && !set.replication().factors().containsKey("dc_new"));
    }

    @Test
    void theNewClusterCopiesTheOldOneAtTheNewLocation() {
        ApplyCluster apply = PLAN.steps().stream()
                .map(PlannedStep::apply)
                .filter(ApplyCluster.class::isInstance)
                .map(ApplyCluster.class::cast)
                .findFirst()
                .orElseThrow();
        Resource manifest = new Resource(apply.manifest());

        assertThat(manifest.textsAt("spec", "externalDatacenters")).containsExactly("dc_old");
        assertThat(manifest.textsAt("spec", "cassandra", "additionalSeeds"))
                .containsExactly("127.1.1.1", "127.1.1.2", "127.1.1.3");
        assertThat(manifest.textAt("spec", "cassandra", "config", "cassandraYaml", "num_tokens"))
                .contains("16");
        assertThat(manifest.childAt("spec", "cassandra").listAt("datacenters"))
                .singleElement()
                .satisfies(datacenter -> {
                    assertThat(datacenter.name()).isEqualTo("dc-new");
                    assertThat(datacenter.textAt("datacenterName")).contains("dc_new");
                    assertThat(datacenter.intAt("size")).hasValue(3);
                });
        assertThat(apply.changes()).anyMatch(change -> change.startsWith("externalDatacenters:"));
    }

    private static int first(Class<? extends Step> kind) {
        List<Step> steps = PLAN.steps().stream().map(PlannedStep::apply).toList();
        return steps.indexOf(steps.stream().filter(kind::isInstance).findFirst().orElseThrow());
    }

    @Test
    void cassOperatorRunsUntilTheFirstDecommission() {
        List<Step> steps = PLAN.steps().stream().map(PlannedStep::apply).toList();

        assertThat(steps.subList(0, first(DecommissionNode.class) - 1).toString())
                .doesNotContain("k8ssandra-operator-cass-operator");
        assertThat(steps.get(first(DecommissionNode.class) - 1))
                .isEqualTo(new PauseOperators(
                        List.of(new Operator("k8ssandra-operator", "k8ssandra-operator-cass-operator"))));
        assertThat(first(AwaitCluster.class)).isGreaterThan(first(ClearCluster.class));
    }

    @Test
    void withReaperOverJmxTheNewNodesGetTheRolesBeforeAnyStepNeedsTheirJmx() {
        List<Step> steps = PLAN.steps().subList(first(ApplyCluster.class) + 1, first(JoinDatacenter.class)).stream()
                .map(PlannedStep::apply)
                .toList();

        assertThat(steps)
                .hasSize(2)
                .endsWith(new RepairKeyspace("system_auth", List.of("dc_old", "dc_new"), Optional.of("dc_old")));
        assertThat(steps.get(0)).isInstanceOfSatisfying(VerifySettings.class, check -> assertThat(check.beforeRoles())
                .isTrue());
    }

    @Test
    void theManualCommandsDeleteOnlyThisClustersResources() {
        Cluster withoutKeptData = new ClusterDocument(ClusterDocument.of(InMemoryKubernetesClients.orders())
                        .json()
                        .replace("\"keepOldData\":\"7d\",", ""))
                .toCluster();

        assertThat(PlanMarkdown.render(PLAN))
                .doesNotContain(
                        "delete pvc -l 'cassandra.datastax.com/cluster=orders,cassandra.datastax.com/datacenter in (dc-old");
        assertThat(PlanMarkdown.render(
                        TestK8ssandraPlans.plan(withoutKeptData, TopologyYaml.read("demo-topology.yaml"))))
                .contains(
                        "delete pvc -l 'cassandra.datastax.com/cluster=orders,cassandra.datastax.com/datacenter in (dc-old,dc_old)'",
                        "delete cassandradatacenter dc-old")
                .doesNotContain("scale statefulsets");
    }

    @Test
    void aPlanThatAnEarlierReleaseApprovedHasTheSameBindingFacts() {
        assertThat(PLAN.facts())
                .filteredOn(fact -> fact.name().startsWith("kubernetes.") && fact.weight() == Fact.Weight.BINDING)
                .extracting(Fact::value)
                .containsExactly(
                        "orders/orders of context old",
                        "orders/orders of context new",
                        "k8ssandra-operator/k8ssandra-operator, k8ssandra-operator/k8ssandra-operator-cass-operator",
                        "sha256:0cef086f7100e9dca8555e4d0906135f730a477c53e0761b8099f9d867180f7d");
    }
}
