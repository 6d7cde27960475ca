package io.convoy.engine.cassandra.leases;

import static io.convoy.engine.cassandra.leases.PaxosRepairExclusions.ATTRIBUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.connection.FakeCassandraConnections;
import io.convoy.engine.cassandra.connection.FakeRing;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.inventory.model.Cluster;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaxosRepairExclusionsTest {
    private static final Cluster CLUSTER = TestClusters.orders();
    private static final RunId RUN = RunId.random();

    private final FakeRing ring = new FakeRing();
    private final Map<String, String> attributes = ring.newNode.attributes;
    private final Leases leases = new InMemoryLeases();

    @AutoClose
    private final FakeCassandraConnections connections = new FakeCassandraConnections(CLUSTER);

    @Test
    void otherKeyspacesAreExcludedUntilAnyProcessRestoresTheSetting() {
        attributes.put("PaxosVariant", "v2");

        limitTo();
        assertThat(attributes).containsEntry(ATTRIBUTE, "set-by-convoy,shop,system,system_auth");
        limitTo("shop");
        assertThat(attributes).containsEntry(ATTRIBUTE, "set-by-convoy,system,system_auth");

        ring.newNode.answersJmx = false;
        restartConvoy().restoreAllSettings(CLUSTER);
        assertThat(leases.listLeases(CLUSTER.name())).hasSize(1);
        ring.newNode.answersJmx = true;
        restartConvoy().restoreAllSettings(CLUSTER);
        assertThat(attributes).containsEntry(ATTRIBUTE, "");
        assertThat(leases.listLeases(CLUSTER.name())).isEmpty();
    }

    @Test
    void aListWhoseLeaseWasLostIsNotTakenForTheOriginal() {
        attributes.putAll(Map.of("PaxosVariant", "v2", ATTRIBUTE, "set-by-convoy,shop"));

        limitTo("shop");
        restartConvoy().restoreAllSettings(CLUSTER);

        assertThat(attributes).containsEntry(ATTRIBUTE, "");
    }

    @ParameterizedTest
    @CsvSource({"v1,''", "v2,shop"})
    void aNodeWithPaxosV1OrItsOwnListIsNotChanged(String variant, String list) {
        attributes.putAll(Map.of("PaxosVariant", variant, ATTRIBUTE, list));

        limitTo();

        assertThat(attributes).containsEntry(ATTRIBUTE, list);
        assertThat(leases.listLeases(CLUSTER.name())).isEmpty();
    }

    private void limitTo(String... keyspaces) {
        restartConvoy().limitPaxosRepair(CLUSTER, RUN, ring.newNode.address, Set.of(keyspaces));
    }

    private RebuildStreamThrottle restartConvoy() {
        return new RebuildStreamThrottle(leases, connections.reconnect(ring, ring.oldNode, ReadFaults.none()));
    }
}
