package io.convoy.engine.kafka.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.Stubs;
import io.convoy.engine.kafka.brokers.BrokerMembersWatcher;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.replan.AmendedRun;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.StoredMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

class StoredBrokersTest {

    private final RunNotes notes = JsonNotes.empty();
    private final List<Object> bootstrapLists = new ArrayList<>();

    @Test
    void aRestartedServerAlsoDialsTheBrokersThatTheInventoryDoesNotName() {
        Cluster cluster = AmendedRun.readSampleEntry("demo.yaml", yaml -> """
                apiVersion: convoy/v1
                kind: Inventory
                fleet: acme
                clusters:
                  - name: payments
                    kind: kafka
                    version: 3.9.2
                    access: {contactPoints: ['127.66.0.1:9092']}
                    datacenters: [{name: dc_old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]
                    target:
                      strategy: shared-cluster
                      datacenters: [{name: dc_new, replaces: dc_old, racks: [{name: r1, nodes: 3}]}]
                """);
        PlanPosition at = PlanPosition.at(
                SharedClusterPlanBuilder.build("acme", PaymentsClusterFixture.healthy()),
                "point-of-no-return",
                RunState.Direction.FORWARD,
                cluster,
                notes,
                Instant.EPOCH);
        TestChecks.poll(new BrokerMembersWatcher(startServer()), at.position(), at.context());

        LiveBrokers live = startServer().getCluster(cluster).readLiveBrokers();

        assertThat(bootstrapLists.get(0)).isEqualTo("127.66.0.1:9092");
        assertThat(live.brokers()).hasSize(3).allSatisfy(broker -> assertThat(bootstrapLists.get(1))
                .asString()
                .contains(broker.host() + ":" + broker.port()));
    }

    private KafkaConnections startServer() {
        return new KafkaConnections(Map.of(), cluster -> StoredMembers.listIn(notes)) {
            @Override
            Admin openAdmin(Map<String, Object> properties) {
                bootstrapLists.add(String.valueOf(properties.get("bootstrap.servers")));
                return Stubs.create(Admin.class, new FakeAdmin("cluster", new FakeKafka(), ReadFaults.none()));
            }
        };
    }
}
