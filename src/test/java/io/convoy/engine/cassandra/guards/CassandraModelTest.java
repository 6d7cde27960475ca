package io.convoy.engine.cassandra.guards;

import static io.convoy.engine.cassandra.model.TestClusters.keyspace;
import static io.convoy.engine.cassandra.model.TestClusters.perDatacenter;

import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.planning.TestK8ssandraPlans;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.ModelRun;
import io.convoy.migration.execution.guard.ModelWorld;
import io.convoy.migration.plan.model.ChangePlan;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs generated plans forwards and back with what the simulator lacks: counters, SimpleStrategy, a datacenter that stays,
 * and operators who override steps. More seeds: {@code -Dconvoy.seeds=5000}.
 */
@Tag("slow")
class CassandraModelTest {

    /** A datacenter that the plan does not move. */
    static final String BYSTANDER = "dc_other";

    private static final List<Keyspace> KEYSPACES = List.of(
            keyspace("system_auth", TestClusters.simpleReplication(3)),
            keyspace("legacy", TestClusters.simpleReplication(2)),
            keyspace("reaper_db", perDatacenter("dc_old", 3)),
            keyspace(SimulatedCassandra.COUNTERS, perDatacenter("dc_old", 3)));

    @Test
    void aMoveBesideAnotherDatacenterLosesNothing() {
        ModelRun.assertSafe(besideAnotherDatacenter());
    }

    @Test
    void aMoveOfTwoDatacentersLosesNothing() {
        Cluster cluster = TestClusters.inTwoDatacenters(List.of(
                TestClusters.target(3, Optional.of("dc_old")),
                TestClusters.target("dc_new2", 4, 3, Optional.of("dc_old2"))));
        List<Keyspace> keyspaces = Stream.of("system_auth", "shop", SimulatedCassandra.COUNTERS)
                .map(name -> keyspace(name, perDatacenter("dc_old", 3, "dc_old2", 2)))
                .toList();
        ModelRun.assertSafe(worlds(cluster, TestClusters.ring(membersWith("dc_old2"), keyspaces)));
    }

    @Test
    void aMoveOfAK8ssandraClusterLosesNothing() {
        Cluster cluster = InMemoryKubernetesClients.orders();
        Topology ring = TestClusters.ring(TestClusters.members("dc_old", 1, 3), KEYSPACES);
        ChangePlan plan = TestK8ssandraPlans.plan(ring);
        ModelRun.assertSafe(random -> new CassandraWorld(cluster, ring, plan));
    }

    @Test
    void dataIsLostWithoutAnyOneGuard() {
        ModelRun.assertEveryGuardIsNeeded(List.of(besideAnotherDatacenter()));
    }

    private static Function<Random, ModelWorld> besideAnotherDatacenter() {
        return worlds(TestClusters.orders(), TestClusters.ring(membersWith(BYSTANDER), KEYSPACES));
    }

    private static List<RingMember> membersWith(String datacenter) {
        return Stream.concat(
                        TestClusters.members("dc_old", 1, 3).stream(), TestClusters.members(datacenter, 3, 2).stream())
                .toList();
    }

    private static Function<Random, ModelWorld> worlds(Cluster cluster, Topology ring) {
        ChangePlan plan =
                new AddDatacenterPlanBuilder(TestClusters.POLICY).buildPlan("acme", cluster, Optional.of(ring));
        return random -> new CassandraWorld(cluster, ring, plan);
    }
}
