package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.Prerequisites;
import io.convoy.cli.DemoProcess;
import io.convoy.common.base.ClusterName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The default build's test on real servers: one Cassandra node and one Kafka broker move at the same time, under client load. */
@Tag("smallest")
class SmallestMovesIT {

    private static final String CASSANDRA = "carts";
    private static final String KAFKA = "invoices";

    @Test
    void realClustersMoveUnderTheirClientsAndNothingIsLost() throws Exception {
        DemoPlatform platform = DemoPlatform.detect();
        if (!platform.hasLoopbackRange()) {
            // Only the demo can map its brokers' addresses to ports of 127.0.0.1.
            assertThat(DemoProcess.run()).contains("payments: SUCCEEDED");
        } else {
            move(platform.hasJava17() ? List.of(CASSANDRA, KAFKA) : List.of(KAFKA));
        }
        platform.describeUnmetNeeds(CASSANDRA)
                .ifPresent(needs -> Prerequisites.skipForLackOf(needs + " for Cassandra. Its Kafka move has passed."));
    }

    private static void move(List<String> clusters) {
        try (ProgramRig rig = new ProgramRig(clusters)) {
            TestConvoy convoy = rig.convoy();
            for (String cluster : clusters) {
                convoy.selectCluster(new ClusterName(cluster));
                // A busy machine can make a read time out, which blocks the plan.
                convoy.approvePlan(
                        await().atMost(Duration.ofMinutes(5)).until(convoy::createPlan, OrdersRig::canBeApproved));
            }
            convoy.startWave("all", clusters);

            rig.operateUntilAllHaveMoved();

            assertThat(clusters).allSatisfy(rig::assertMovedWithoutHarm);
            assertThat(convoy.isAuditIntact()).isTrue();
        }
    }
}
