package io.convoy.engine.kafka.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.program.aftercare.InMemoryItemContext;
import org.junit.jupiter.api.Test;

class OldControllersCheckTest {

    @Test
    void thePlanWarnsAndTheItemNamesTheOldVoters() {
        Cluster cluster = PaymentsClusterFixture.cluster();
        ChangePlan plan = SharedClusterPlanBuilder.build("fleet", PaymentsClusterFixture.healthy());
        MovedCluster other = new InMemoryItemContext(cluster).cluster();

        assertThat(plan.findings()).anyMatch(finding -> finding.remedy().contains("old-controllers"));
        assertThat(new OldControllersCheck().defineItems(new MovedCluster(other.run(), plan, cluster, cluster)))
                .singleElement()
                .satisfies(item -> assertThat(item.instructions()).contains("[1, 2, 3]"));
        assertThat(new OldControllersCheck().defineItems(other)).isEmpty();
    }
}
