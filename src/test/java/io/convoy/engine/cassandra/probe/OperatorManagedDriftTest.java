package io.convoy.engine.cassandra.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.ModelCluster;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.TopologyYaml;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.migration.plan.model.KubernetesStep.DetachCluster;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the changes of k8ssandra-operator during the sample plan are not reported as drift. */
class OperatorManagedDriftTest {

    private static final List<String> ITS_KEYSPACES = List.of("system_auth", "system_distributed", "system_traces");

    private final ChangePlan plan = plan();
    private final ModelCluster cluster = ModelCluster.of(TopologyYaml.read("demo-topology.yaml"));

    private static ChangePlan plan() {
        try {
            return PlanSerializer.fromYaml(Files.readString(Path.of("changeplans", "k8ssandra", "orders.yaml")));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void theOperatorsChangesDuringTheMoveAreNotDrift() {
        for (int step = 0; step < plan.steps().size(); step++) {
            Position position = new Position(plan, step, Direction.FORWARD);
            assertThat(seen(position))
                    .as("before " + plan.steps().get(step).id())
                    .isEmpty();
            take(plan.steps().get(step).apply());
            assertThat(seen(position))
                    .as("after " + plan.steps().get(step).id())
                    .isEmpty();
        }
    }

    @Test
    void aRollbacksOwnChangesAreNotDrift() {
        int last = plan.steps().indexOf(plan.step(plan.pointOfNoReturn().orElseThrow()));
        plan.steps().subList(0, last).forEach(step -> take(step.apply()));

        for (int step = last; step >= 0; step--) {
            Position position = new Position(plan, step, Direction.BACK);
            assertThat(seen(position))
                    .as("before undoing " + plan.steps().get(step).id())
                    .isEmpty();
            plan.steps().get(step).undo().step().ifPresent(this::take);
            assertThat(seen(position))
                    .as("after undoing " + plan.steps().get(step).id())
                    .isEmpty();
        }
    }

    @Test
    void theOperatorMayHaveAddedOnlySomeOfTheNewDatacentersButMayNotDropAnOldOne() {
        Replication whole = Replication.perDatacenter(Map.of("dc_old", 3, "a", 1, "b", 2));
        List<StepDraft> steps = Stream.<Step>of(
                        new ApplyCluster(Map.of(), List.of()),
                        new JoinDatacenter("a", Map.of()),
                        new JoinDatacenter("b", Map.of()),
                        new SetReplication("system_auth", whole))
                .map(step -> StepDraft.of("provision", "step", "Step", step, Duration.ofSeconds(1)))
                .toList();
        ChangePlan two = new ChangePlan(
                "fleet", plan.cluster(), plan.strategy(), "", List.of(), List.of(), StepDraft.assignIds(steps));
        ExpectedKeyspaces expected = new ExpectedKeyspaces(new Position(two, 0, Direction.FORWARD), Map.of());

        assertThat(expected.findDifferences(Map.of("system_auth", whole.withoutDatacenter("b"))))
                .isEmpty();
        assertThat(expected.findDifferences(Map.of("system_auth", whole.withoutDatacenter("dc_old"))))
                .hasSize(1);
    }

    @Test
    void aPodThatReturnsWithAnotherAddressIsTheSameNode() {
        List<Peer> peers = new ArrayList<>(cluster.peers());
        Peer lost = peers.remove(0);
        String hostId = plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(DecommissionNode.class::isInstance)
                .map(DecommissionNode.class::cast)
                .filter(step -> step.address().equals(lost.address()))
                .findFirst()
                .flatMap(DecommissionNode::hostId)
                .orElseThrow();
        ExpectedRing expected = new ExpectedRing(new Position(plan, 0, Direction.FORWARD));

        peers.add(0, withAddress(lost, "127.1.1.9", hostId));
        assertThat(expected.findDifferences(peers)).isEmpty();
        peers.set(0, withAddress(lost, "127.1.1.9", "another-host"));
        assertThat(expected.findDifferences(peers)).hasSize(2);
    }

    private static Peer withAddress(Peer peer, String address, String hostId) {
        return new Peer(
                address,
                new Endpoint(address, 9042),
                hostId,
                peer.datacenter(),
                peer.rack(),
                peer.version(),
                peer.schemaVersion(),
                peer.tokenCount());
    }

    private void take(Step step) {
        if (step instanceof ApplyCluster) {
            for (int node = 1; node <= 3; node++) {
                cluster.addNode("127.1.2." + node, "dc_new", "r" + node);
            }
            replicate(Map.of("dc_old", 3, "dc_new", 3));
        } else if (step instanceof DetachCluster) {
            replicate(Map.of("dc_new", 3));
        }
        cluster.applyStep(step);
    }

    private void replicate(Map<String, Integer> factors) {
        ITS_KEYSPACES.forEach(keyspace -> cluster.keyspaces.put(keyspace, Replication.perDatacenter(factors)));
    }

    private List<Difference> seen(Position position) {
        return Stream.concat(
                        new ExpectedRing(position).findDifferences(cluster.peers()).stream(),
                        new ExpectedKeyspaces(position, Map.of()).findDifferences(cluster.keyspaces).stream())
                .toList();
    }
}
