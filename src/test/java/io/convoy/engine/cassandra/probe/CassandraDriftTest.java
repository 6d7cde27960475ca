package io.convoy.engine.cassandra.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.ModelCluster;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilderTest;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that drift is distinguished from the plan's own changes at every position, forwards and in a rollback. */
class CassandraDriftTest {

    static Stream<Topology> rings() {
        return AddDatacenterPlanBuilderTest.rings();
    }

    @ParameterizedTest
    @MethodSource("rings")
    void thePlansOwnChangesAreNotDrift(Topology ring) {
        ChangePlan plan = plan(ring);
        ModelCluster cluster = ModelCluster.of(ring);

        for (int step = 0; step < plan.steps().size(); step++) {
            Position position = new Position(plan, step, Direction.FORWARD);
            assertThat(seen(cluster, position)).as("before " + id(plan, step)).isEmpty();
            cluster.applyStep(plan.steps().get(step).apply());
            assertThat(seen(cluster, position)).as("after " + id(plan, step)).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("rings")
    void aRollbacksOwnChangesAreNotDrift(Topology ring) {
        ChangePlan plan = plan(ring);
        int last = plan.steps().indexOf(plan.step(plan.pointOfNoReturn().orElseThrow()));
        for (int reached = 0; reached <= last; reached++) {
            ModelCluster cluster = ModelCluster.of(ring);
            plan.steps().subList(0, reached + 1).forEach(step -> cluster.applyStep(step.apply()));

            for (int step = reached; step >= 0; step--) {
                Position position = new Position(plan, step, Direction.BACK);
                assertThat(seen(cluster, position))
                        .as("from " + reached + " before undoing " + id(plan, step))
                        .isEmpty();
                plan.steps().get(step).undo().step().ifPresent(cluster::applyStep);
                assertThat(seen(cluster, position))
                        .as("from " + reached + " after undoing " + id(plan, step))
                        .isEmpty();
            }
        }
    }

    @Test
    void aNewKeyspaceIsReportedAtEveryPosition() {
        eachPosition((cluster, position) -> {
            cluster.keyspaces.put("sudden", Replication.perDatacenter(Map.of("dc_old", 3)));

            assertThat(seen(cluster, position))
                    .singleElement()
                    .asString()
                    .startsWith("keyspace sudden is new, with NetworkTopologyStrategy{dc_old=3}, expected none of"
                            + " this name, so no step moves it")
                    .contains("nodetool repair --full sudden");
        });
    }

    @Test
    void aNewKeyspaceMayJoinTheNewDatacenterAndLeavesTheOldOneOnlyAfterTheCutover() {
        eachPosition((cluster, position) -> {
            cluster.keyspaces.put("sudden", Replication.perDatacenter(Map.of("dc_old", 3, "dc_new", 3)));
            assertThat(seen(cluster, position)).isEmpty();

            cluster.keyspaces.put("sudden", Replication.perDatacenter(Map.of("dc_new", 3)));
            assertThat(seen(cluster, position)).hasSize(position.step() > first(position.plan(), Gate.class) ? 0 : 1);
        });
    }

    @Test
    void changedReplicationIsReportedAtEveryPosition() {
        eachPosition((cluster, position) -> {
            cluster.keyspaces.put("shop", Replication.perDatacenter(Map.of("dc_old", 7)));

            assertThat(seen(cluster, position)).singleElement().satisfies(difference -> {
                assertThat(difference.subject()).isEqualTo("keyspace shop");
                assertThat(difference.found()).isEqualTo("NetworkTopologyStrategy{dc_old=7}");
            });
        });
    }

    @Test
    void manuallyRevertedReplicationIsReported() {
        ChangePlan plan = plan(TestClusters.ring());
        int rebuild = first(plan, RebuildDatacenter.class);
        ModelCluster cluster = reached(plan, rebuild);
        cluster.keyspaces.computeIfPresent("shop", (name, replication) -> replication.withoutDatacenter("dc_new"));

        assertThat(seen(cluster, new Position(plan, rebuild, Direction.FORWARD)))
                .extracting(Difference::subject)
                .containsExactly("keyspace shop");
    }

    @Test
    void replicasThatTheRebuildHasWithdrawnAreExpectedAlsoInTheRollback() {
        ChangePlan plan = plan(TestClusters.ring());
        int rebuild = first(plan, RebuildDatacenter.class);
        ModelCluster cluster = reached(plan, rebuild);
        cluster.keyspaces.computeIfPresent("shop", (name, replication) -> replication.withoutDatacenter("dc_new"));

        for (Direction direction : Direction.values()) {
            assertThat(new ExpectedKeyspaces(new Position(plan, rebuild, direction), Map.of("shop", "dc_new"))
                            .findDifferences(cluster.keyspaces))
                    .isEmpty();
        }
    }

    @Test
    void replicationThatBelongsToALaterStepIsReported() {
        ChangePlan plan = plan(TestClusters.ring());
        int join = first(plan, JoinDatacenter.class);
        ModelCluster cluster = reached(plan, join);
        plan.steps().subList(join, plan.steps().size()).stream()
                .map(PlannedStep::apply)
                .filter(step ->
                        step instanceof SetReplication set && set.keyspace().equals("shop"))
                .findFirst()
                .ifPresent(cluster::applyStep);

        assertThat(seen(cluster, new Position(plan, join, Direction.FORWARD)))
                .extracting(Difference::subject)
                .containsExactly("keyspace shop");
    }

    @Test
    void aDroppedKeyspaceIsReported() {
        eachPosition((cluster, position) -> {
            cluster.keyspaces.remove("shop");

            assertThat(seen(cluster, position)).singleElement().satisfies(difference -> assertThat(
                            difference.toString())
                    .startsWith("keyspace shop is gone, expected "));
        });
    }

    @Test
    void newSystemKeyspacesAreNotDrift() {
        eachPosition((cluster, position) -> {
            cluster.keyspaces.put("system_metrics", Replication.perDatacenter(Map.of("dc_old", 3)));

            assertThat(seen(cluster, position)).isEmpty();
        });
    }

    @Test
    void anUnplannedNodeIsReportedAtEveryPosition() {
        eachPosition((cluster, position) -> {
            cluster.addNode("10.99.0.1", "dc_old", "r1");

            assertThat(seen(cluster, position))
                    .singleElement()
                    .hasToString("node 10.99.0.1 is new in dc_old r1, expected no such node");
        });
    }

    @Test
    void aNodeThatHasLeftOrMovedIsReportedUntilItsDatacenterLeaves() {
        ChangePlan plan = plan(TestClusters.ring());
        int leaves = first(plan, DecommissionNode.class);
        String victim = TestClusters.ring().members().get(0).address();
        eachPosition((cluster, position) -> {
            cluster.removeNode(victim);

            if (position.step() < leaves) {
                assertThat(seen(cluster, position))
                        .extracting(Difference::subject, Difference::found)
                        .containsExactly(org.assertj.core.groups.Tuple.tuple("node " + victim, "gone from the ring"));
                cluster.addNode(victim, "dc_old", "elsewhere");
                assertThat(seen(cluster, position))
                        .extracting(Difference::subject, Difference::found)
                        .containsExactly(org.assertj.core.groups.Tuple.tuple("node " + victim, "in dc_old elsewhere"));
            } else {
                assertThat(seen(cluster, position)).isEmpty();
            }
        });
    }

    @Test
    void aNodeThatReturnsAfterItsDecommissionIsReported() {
        ChangePlan plan = plan(TestClusters.ring());
        int last = plan.steps().size() - 1;
        String victim = TestClusters.ring().members().get(0).address();
        ModelCluster cluster = reached(plan, last);
        cluster.addNode(victim, "dc_old", "r1");

        assertThat(seen(cluster, new Position(plan, last, Direction.FORWARD)))
                .singleElement()
                .hasToString("node " + victim + " is in the ring, in dc_old r1, expected that it has left");
    }

    @Test
    void aDatacenterThatHasJoinedKeepsItsNumberOfNodesInEachRack() {
        ChangePlan plan = plan(TestClusters.ring());
        int rebuild = first(plan, RebuildDatacenter.class);
        ModelCluster cluster = reached(plan, rebuild);
        Position position = new Position(plan, rebuild, Direction.FORWARD);
        Peer replaced = cluster.peers().stream()
                .filter(peer -> peer.datacenter().equals("dc_new"))
                .findFirst()
                .orElseThrow();

        cluster.removeNode(replaced.address());
        assertThat(seen(cluster, position)).singleElement().satisfies(difference -> assertThat(difference.subject())
                .isEqualTo("rack " + replaced.rack() + " of dc_new"));

        cluster.addNode("10.99.0.1", "dc_new", replaced.rack());
        assertThat(seen(cluster, position)).as("a node in the place of another").isEmpty();

        cluster.addNode("10.99.0.2", "dc_new", replaced.rack());
        assertThat(seen(cluster, position)).hasSize(1);
    }

    @Test
    void aJoiningNodeIsNotJudgedBeforeItsLocationIsKnown() {
        eachPosition((cluster, position) -> {
            cluster.addNode("10.99.0.1", "unknown", "unknown");

            assertThat(seen(cluster, position)).isEmpty();
        });
    }

    private interface Trial {
        void at(ModelCluster cluster, Position position);
    }

    /** On the way forward, with a cluster as each step finds it. */
    private static void eachPosition(Trial trial) {
        ChangePlan plan = plan(TestClusters.ring());
        for (int step = 0; step < plan.steps().size(); step++) {
            trial.at(reached(plan, step), new Position(plan, step, Direction.FORWARD));
        }
    }

    private static ModelCluster reached(ChangePlan plan, int step) {
        ModelCluster cluster = ModelCluster.of(TestClusters.ring());
        plan.steps().subList(0, step).forEach(taken -> cluster.applyStep(taken.apply()));
        return cluster;
    }

    private static int first(ChangePlan plan, Class<? extends Step> kind) {
        return plan.steps().stream()
                .map(PlannedStep::apply)
                .map(Step::getClass)
                .map(Class.class::cast)
                .toList()
                .indexOf(kind);
    }

    private static String id(ChangePlan plan, int step) {
        return plan.steps().get(step).id().value();
    }

    private static List<Difference> seen(ModelCluster cluster, Position position) {
        return Stream.concat(
                        new ExpectedRing(position).findDifferences(cluster.peers()).stream(),
                        new ExpectedKeyspaces(position, Map.of()).findDifferences(cluster.keyspaces).stream())
                .toList();
    }

    private static ChangePlan plan(Topology ring) {
        return new AddDatacenterPlanBuilder(TestClusters.POLICY)
                .buildPlan("fleet", TestClusters.orders(), Optional.of(ring));
    }
}
