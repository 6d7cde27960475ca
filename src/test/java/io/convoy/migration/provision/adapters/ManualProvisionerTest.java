package io.convoy.migration.provision.adapters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.Prerequisites;
import io.convoy.inventory.importer.binding.InventorySnippets;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.ProvisionState.ActionRequired;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ManualProvisionerTest {

    private static final String ADDRESS = "127.93.93.1";

    private static final Cluster EVENTS = InventorySnippets.readCluster("""
            kind: kafka
            version: 2.8.2
            metadata: {mode: zookeeper, servers: ["127.93.93.1:12181"]}
            datacenters:
              - {name: old, nodes: [{name: b1, address: 127.93.93.1, rack: a}]}
            access: {contactPoints: ["127.93.93.1:19094"]}
            """);

    private static final Cluster PAYMENTS = InventorySnippets.readCluster("""
            kind: kafka
            version: 4.3.1
            datacenters:
              - name: old
                nodes: [{name: b0, address: 127.93.93.2, rack: a}]
                controllers: [{name: b1, address: 127.93.93.1, rack: a}]
            """);

    private static final PlannedNode NODE =
            new PlannedNode("b1", "a", Optional.of(ADDRESS), Optional.empty(), Optional.of(1));

    private final ManualProvisioner manual = new ManualProvisioner(Duration.ofSeconds(30));

    @BeforeEach
    void requireOwnAddress() {
        Prerequisites.requireLoopbackRange();
    }

    @Test
    void aNewBrokerIsExpectedOnThePortsOfItsListeners() throws IOException {
        Map<String, String> settings = Map.of("listeners", "INTERNAL://${node.address}:19092,CLIENTS://:19095");
        NodeOrder order =
                NodeOrder.of(EVENTS, new ProvisionNodes("new", "kafka", "2.8.2", List.of(NODE), settings), NODE);

        assertThat(order.ports()).isEqualTo(Map.of("INTERNAL", 19_092, "CLIENTS", 19_095));
        assertThat(manual.provide(order))
                .isInstanceOfSatisfying(ActionRequired.class, action -> assertThat(action.instruction())
                        .contains("server.properties", "port 19092 or port 19095"));
        assertThat(whileListening(19_092, () -> manual.provide(order))).isEqualTo(new ProvisionState.Present(ADDRESS));
    }

    @Test
    void oldNodesAreFoundOnThePortsOfTheInventory() throws IOException {
        assertThat(whileListening(19_094, () -> manual.stop(old(EVENTS, "kafka"))))
                .isInstanceOfSatisfying(ActionRequired.class, action -> assertThat(action.instruction())
                        .contains("keep its data", "port 19094"));
        assertThat(whileListening(12_181, () -> manual.readState(old(EVENTS, "zookeeper"))))
                .isEqualTo(new ProvisionState.Present(ADDRESS));
    }

    @Test
    void aDedicatedControllerIsDetectedAsRunning() throws IOException {
        assertThat(whileListening(9093, () -> manual.readState(old(PAYMENTS, "kafka"))))
                .isEqualTo(new ProvisionState.Present(ADDRESS));
    }

    @Test
    void aClosedPortNeverCountsAsDeleted() {
        NodeOrder order = old(EVENTS, "kafka");

        assertThat(manual.readState(order)).isEqualTo(new ProvisionState.Stopped(ADDRESS));
        assertThat(manual.retireUnchecked(order))
                .isInstanceOfSatisfying(ActionRequired.class, action -> assertThat(action.confirmable())
                        .isTrue());
    }

    private static NodeOrder old(Cluster cluster, String software) {
        return NodeOrder.of(cluster, new RetireNodes("old", software, "2.8.2", List.of(NODE)), NODE);
    }

    private static ProvisionState whileListening(int port, Supplier<ProvisionState> call) throws IOException {
        try (ServerSocket listener = new ServerSocket(port, 10, InetAddress.getByName(ADDRESS))) {
            assertThat(listener.isBound()).isTrue();
            return call.get();
        }
    }
}
