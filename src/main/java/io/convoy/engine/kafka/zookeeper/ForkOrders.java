package io.convoy.engine.kafka.zookeeper;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.KafkaStep.ForkMetadata;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.PlannedServer;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.OrderSource;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the requests (orders) to restart the new ZooKeeper servers with the configuration of a separate ensemble. The
 * cluster's provisioner carries them out, or asks the operator to do so.
 */
@Singleton
public class ForkOrders implements OrderSource {

    @Override
    public Optional<ProvisionNodes> findReconfiguration(Step step) {
        return step instanceof ForkMetadata fork ? Optional.of(toProvisionStep(fork)) : Optional.empty();
    }

    public static NodeOrder buildOrder(Cluster cluster, ForkMetadata step, PlannedServer server) {
        return NodeOrder.of(cluster, toProvisionStep(step), toPlannedNode(step, server));
    }

    private static ProvisionNodes toProvisionStep(ForkMetadata step) {
        // In plans from earlier Convoy releases, the step's settings list only the ensemble members. That is not enough
        // to start or check a server, so the defaults are added first.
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
