package io.convoy.cli.demo;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.lab.cassandraclients.ClusterAdministrator;
import io.convoy.lab.k8ssandra.K8ssandraLab;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.migration.plan.model.Overview.Site;
import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two datacenters move there and back from each phase, and then for good although an old pod is lost. */
@Tag("nightly")
class K8ssandraTwoDatacentersIT extends K8ssandraMove {

    K8ssandraTwoDatacentersIT() throws IOException {
        super(ShopRig.inventoryWithTwoDatacenters(), WEST, new Site("east", "dc-east", "dc-east2", 1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pause-operators",
                "apply-cluster",
                "send-roles",
                "replicate-system_auth",
                "rebuild-datacenter",
                "verify-datacenter"
            })
    @Order(1)
    void theMoveIsRolledBackFromEachPhase(String step) {
        JsonNode plan = rig.awaitUnblockedPlan();
        String run = rig.startRun(plan);
        rig.convoy().awaitBegun(run, step);
        if (step.equals("apply-cluster")) {
            rig.convoy().awaitStep(run, step, seen -> seen.at("/progress/detail")
                    .asText()
                    .contains("nodes have started"));
        }
        rig.convoy().rollBack(run);

        rig.rollBackAndAssertRestored(plan);
    }

    @Override
    void passEarlierGates(String run) {
        K8ssandraLab kubernetes = rig.shop().kubernetes();
        TestConvoy convoy = rig.convoy();
        // CREATE TABLE grants permissions at EACH_QUORUM, so it fails while one of a datacenter's two nodes is down.
        rig.workload().pauseSchemaChangesDuring(() -> {
            deletePodAndAwaitReturn(kubernetes.oldSide().apiOf("east"), "shop-dc-east-r2-sts-0");
            awaitAuthQuorum();
        });
        // No client uses dc-east, whose cutover comes first.
        convoy.confirmCurrentStep(run, convoy.awaitStep(run, "gate", step -> true));
        convoy.awaitBegun(run, "cutover-2");
    }

    private static void deletePodAndAwaitReturn(LabKubernetesClient api, String name) {
        KubernetesObject lost = read(api, LabResourceKind.POD, name);
        api.delete(LabResourceKind.POD.pathOf(lost));
        await().atMost(ShopRig.RUN_TIMEOUT).until(() -> api.get(LabResourceKind.POD.pathOf(lost))
                .map(KubernetesObject::new)
                .filter(pod -> !pod.uid().equals(lost.uid()) && pod.hasCondition("Ready"))
                .isPresent());
    }

    private void awaitAuthQuorum() {
        try (ClusterAdministrator operator =
                ClusterAdministrator.login(rig.shop().operatorClientConfig())) {
            await().atMost(ShopRig.RUN_TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(operator::requireAuthQuorumInEachDatacenter);
        }
    }
}
