package io.convoy.kubernetes.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.cassandra.ring.TopologyYaml;
import io.convoy.kubernetes.model.Resource;
import io.convoy.plan.form.PlanMarkdown;
import io.convoy.plan.form.PlanSerializer;
import io.convoy.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.plan.model.KubernetesStep.DetachCluster;
import io.convoy.plan.model.KubernetesStep.PauseOperators;
import io.convoy.plan.model.KubernetesStep.ResumeOperators;
import io.convoy.plan.model.KubernetesStep.RetireCluster;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The plan under {@code changeplans/k8ssandra} is what the planner makes today of {@code inventory/k8ssandra.yaml} and of
 * resources and a ring that are written down. After a change of the planner write it anew and read what has changed:
 *
 * <pre>mvn test -Dquick -Dtest=K8ssandraPlanTest -Dconvoy.samples.write=true &amp;&amp; git diff changeplans</pre>
 */
class K8ssandraPlanTest {

    private static final Path FOLDER = Path.of("changeplans", "k8ssandra");

    private static final ChangePlan PLAN = TestK8ssandraPlans.plan(TopologyYaml.read("demo-topology.yaml"));

    @BeforeAll
    static void writeAnewWhenAsked() throws IOException {
        if (Boolean.getBoolean("convoy.samples.write")) {
            Files.createDirectories(FOLDER);
            Files.writeString(FOLDER.resolve("orders.yaml"), PlanSerializer.toYaml(PLAN));
            Files.writeString(FOLDER.resolve("orders.md"), PlanMarkdown.render(PLAN));
        }
    }

    @Test
    void theSampleIsWhatThePlannerMakesToday() {
        assertThat(FOLDER.resolve("orders.yaml")).content().isEqualTo(PlanSerializer.toYaml(PLAN));
        assertThat(FOLDER.resolve("orders.md")).content().isEqualTo(PlanMarkdown.render(PLAN));
    }

    @Test
    void theSampleCanBeApproved() {
        assertThat(PLAN.findings())
                .noneMatch(finding -> finding.severity().name().equals("BLOCKER"));
    }

    @Test
    void theOldOperatorsRestBeforeAnythingChangesThatTheyWouldPutBack() {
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
    void theNewClusterIsTheOldOneInAnotherPlace() {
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
}
