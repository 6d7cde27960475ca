package io.convoy.kafka.zookeeper;

import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.KafkaStep.ForkMetadata;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.PlannedServer;
import io.convoy.plan.model.Step;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.OrderSource;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;

/** Builds the provisioner orders that give the new ZooKeeper servers their configuration for the fork. */
@Singleton
class ForkOrders implements OrderSource {

    @Override
    public Optional<ProvisionNodes> findReconfiguration(Step step) {
        return step instanceof ForkMetadata fork ? Optional.of(toProvisionStep(fork)) : Optional.empty();
    }

    static NodeOrder buildOrder(Cluster cluster, ForkMetadata step, PlannedServer server) {
        return NodeOrder.of(cluster, toProvisionStep(step), toPlannedNode(step, server));
    }

    private static ProvisionNodes toProvisionStep(ForkMetadata step) {
        // Plans of earlier releases name only the members, which is not enough to start a server or to check it.
        Map<String, String> settings = new ZooKeeperSettings(Map.of(), Map.of(), false).commonSettings();
        settings.putAll(step.settings());
        return new ProvisionNodes(
                step.datacenter(),
                ZooKeeperMigration.SOFTWARE,
                step.version(),
                step.servers().stream()
                        .map(server -> toPlannedNode(step, server))
                        .toList(),
                settings);
    }

    private static PlannedNode toPlannedNode(ForkMetadata step, PlannedServer server) {
        return new PlannedNode(
                server.node(),
                step.datacenter(),
                Optional.of(server.parsedEndpoint().host()),
                Optional.empty(),
                Optional.of(server.id()));
    }
}
