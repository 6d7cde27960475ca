package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A K8ssandra cluster of real Cassandra nodes moves from one real Kubernetes API server to another: into each phase and back
 * ({@code -Pnightly}), then for good.
 */
@Timeout(1800)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class K8ssandraMoveIT {

    private static ShopRig rig;

    @BeforeAll
    static void startEverything() throws IOException {
        rig = ShopRig.start(List.of("dc-old"), ShopRig.inventory());
    }

    @AfterAll
    static void endEverything() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pause-operators",
                "apply-cluster",
                "replicate-system_auth",
                "rebuild-datacenter",
                "verify-datacenter"
            })
    @Order(1)
    @Tag("nightly")
    void itIsRolledBackFromEachPhase(String step) {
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

    @Test
    @Order(2)
    void itMovesForGoodThoughConvoyIsKilled() {
        String run = rig.startRun(rig.awaitUnblockedPlan());
        TestConvoy convoy = rig.convoy();

        convoy.killAndRestartAt(run, "apply-cluster");
        convoy.cutOver(run, rig.workload());
        convoy.killAndRestartAt(run, "decommission-node");

        rig.finishAndAssertMigrated();
    }
}
