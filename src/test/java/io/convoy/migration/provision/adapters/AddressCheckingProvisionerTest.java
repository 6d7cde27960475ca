package io.convoy.migration.provision.adapters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.AddressConflicts;
import io.convoy.migration.provision.NamedNodeClusters;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.PortProbe.PortState;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.RetirementScenario;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressCheckingProvisionerTest {

    @Test
    void noOrderIsSentWhileANameResolvesToAnOldNode() {
        Cluster cluster = NamedNodeClusters.kafka("kafka-shared-cluster");
        RetirementScenario machines = new RetirementScenario(ReadFaults.none());
        Provisioner provisioner =
                new AddressCheckingProvisioner(machines, cluster, new AddressConflicts(machines.hosts()));
        PlannedNode node = RetirementScenario.node("zk-1", "zk-1.test");
        NodeOrder order = NodeOrder.of(cluster, new RetireNodes("new", "zookeeper", "3.8.4", List.of(node)), node);

        machines.point("zk-1.test", "127.0.3.1", PortState.OPEN);
        assertThat(List.of(
                        provisioner.provide(order),
                        provisioner.reconfigure(order),
                        provisioner.stop(order),
                        provisioner.retireUnchecked(order)))
                .hasOnlyElementsOfType(ProvisionState.Failed.class);
        assertThat(machines.orders()).isEmpty();

        machines.point("zk-1.test", "127.0.4.1", PortState.OPEN);
        assertThat(provisioner.retireUnchecked(order)).isInstanceOf(ProvisionState.Absent.class);
    }
}
