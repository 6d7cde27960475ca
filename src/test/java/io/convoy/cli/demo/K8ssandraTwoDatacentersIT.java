package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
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

        TestConvoy convoy = rig.convoy();
        rig.evictOldPod("east", "shop-dc-east-r2-sts-0");
        // No client uses dc-east, whose cutover comes first.
        convoy.confirmCurrentStep(run, convoy.awaitStep(run, "gate", step -> true));
        convoy.awaitBegun(run, "cutover-2");
    }
}
