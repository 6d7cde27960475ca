package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.Stubs;
import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.SimulatedConnections;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.AftercareSettings;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.execution.run.TestStreams;
import io.convoy.migration.execution.steps.AftercareStreams;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.program.aftercare.InMemoryItemContext;
import io.convoy.simulation.Beans;
import io.convoy.simulation.LongMove;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.VirtualTime;
import io.quarkus.runtime.configuration.MemorySize;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the aftercare repair of a cluster in which dc_old has stayed, and has kept a row that was deleted elsewhere. */
@ExtendWith(OnVirtualTime.class)
class StayingDatacenterRepairTest {

    @Test
    void onlyTheNewDatacenterIsRepaired() {
        MovedRing ring = new MovedRing();
        InMemoryItemContext item = createItem(Map.of());

        assertThat(ring.check.defineItems(item.cluster()).get(0).instructions())
                .contains("repair-datacenters: all", "dc_old has missed");
        assertThat(ring.repair(item).evidence())
                .contains("Not covered: the replicas outside dc_new")
                .anyMatch(line -> line.startsWith("reports: not repaired"));
        assertThat(ring.listHolders(ring.deleted)).containsExactly(ring.staying);
        assertThat(ring.listHolders(ring.missed)).hasSize(2).doesNotContain(ring.staying);
    }

    @Test
    void theLabelIncludesTheDatacenterThatStays() {
        MovedRing ring = new MovedRing();
        ring.repair(createItem(Map.of("repair-datacenters", "all")));

        assertThat(ring.listHolders(ring.deleted)).hasSize(3);
        assertThat(ring.listHolders(ring.missed)).hasSize(3);
    }

    @Test
    void aRepairOfAnEarlierReleaseKeepsAllDatacenters() {
        MovedRing ring = new MovedRing();
        InMemoryItemContext item = createItem(Map.of());
        item.saveMemory(Map.of(
                "startedAt",
                VirtualTime.now(),
                "keyspaces",
                List.of(Map.of("name", "shop", "bytesPerNode", 1)),
                "fraction",
                0,
                "pace",
                Map.of()));
        ring.repair(item);

        assertThat(ring.listHolders(ring.missed)).hasSize(3);
    }

    private static InMemoryItemContext createItem(Map<String, String> labels) {
        Cluster cluster = TestClusters.orders(
                List.of(TestClusters.target(2, Optional.empty())),
                labels,
                TestClusters.orders().access());
        return new InMemoryItemContext(
                RunId.random(),
                cluster,
                cluster,
                List.of(new CassandraStep.RebuildDatacenter("dc_new", "dc_gone", List.of("shop"), 1)));
    }

    private static final class MovedRing {
        final SimulatedCluster cluster;
        final Server staying;
        final SampleRow deleted;
        final SampleRow missed;
        final AftercareCheck check;

        MovedRing() {
            VirtualTime.reset();
            Beans beans = LongMove.createBeans("io.convoy.engine.cassandra");
            cluster = new SimulatedCluster(ClusterShape.SMALL, new Random(1));
            staying = cluster.ring.join("127.0.1.1", "dc_old", "r1", List.of("-5000"));
            Server newNode = cluster.ring.join("127.0.2.1", "dc_new", "r1", List.of("0"));
            cluster.ring.join("127.0.2.2", "dc_new", "r1", List.of("5000"));
            cluster.ring.replicate("shop", TestClusters.perDatacenter("dc_old", 1, "dc_new", 2));
            cluster.ring.replicate("reports", TestClusters.perDatacenter("dc_old", 1));
            cluster.ring.createTable("reports", "t", 1 << 20, SimulatedCluster.DEFAULT_GC_GRACE);
            ServerRing.Table table = cluster.ring.createTable("shop", "t", 1 << 20, SimulatedCluster.DEFAULT_GC_GRACE);
            deleted = cluster.rows.findOrAdd(table, 1);
            // This token is in the primary range of the node that stays.
            missed = cluster.rows.findOrAdd(table, -6000);
            cluster.rows.store(deleted, staying, cluster.rows.createCell(Cell.Kind.VALUE));
            cluster.rows.store(missed, newNode, cluster.rows.createCell(Cell.Kind.VALUE));
            beans.put(CassandraConnections.class, new SimulatedConnections(cluster));
            beans.put(
                    AftercareSettings.class,
                    Stubs.create(
                            AftercareSettings.class,
                            (method, arguments) -> method.equals("repairBatchSize")
                                    ? new MemorySize(BigInteger.valueOf(1 << 30))
                                    : Duration.ZERO));
            beans.put(AftercareStreams.class, new TestStreams());
            check = (AftercareCheck) beans.get(beans.findType("RepairCheck"));
        }

        CheckResult repair(InMemoryItemContext item) {
            item.onReport(() -> {
                Instant end = VirtualTime.now().plusSeconds(5);
                VirtualTime.advanceTo(() -> end);
            });
            return Stream.generate(() -> check.poll(item))
                    .limit(20)
                    .filter(CheckResult.Done.class::isInstance)
                    .findFirst()
                    .orElseThrow();
        }

        List<Server> listHolders(SampleRow row) {
            return cluster.ring.members.stream()
                    .filter(server -> row.readOn(server).isValue())
                    .toList();
        }
    }
}
