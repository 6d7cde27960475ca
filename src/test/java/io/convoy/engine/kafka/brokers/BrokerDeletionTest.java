package io.convoy.engine.kafka.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.engine.kafka.connection.FaultyBrokers;
import io.convoy.engine.kafka.connection.FaultyBrokers.Brokers;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NamedNodeClusters;
import io.convoy.migration.provision.PortProbe.PortState;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.migration.provision.RetirementScenario;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rollback deletes the broker new-1.test, whose name may lead to any machine. */
class BrokerDeletionTest {

    private static final Cluster SHARED = NamedNodeClusters.kafka(SharedClusterPlanBuilder.STRATEGY);
    private static final Cluster MIRRORED = NamedNodeClusters.kafka(MirrorMakerPlanBuilder.STRATEGY);
    private static final PlannedNode NODE = RetirementScenario.node("new-1", "new-1.test");

    private static final String OLD = "127.0.1.1";
    private static final String OLD_NOT_IN_INVENTORY = "127.0.1.2";
    private static final String SECOND_INTERFACE_OF_OLD = "127.0.9.2";
    private static final String NEW = "127.0.2.1";

    private static final Map<Integer, String> OLD_BROKERS = Map.of(1, OLD, 2, OLD_NOT_IN_INVENTORY);
    private static final Map<Integer, String> ALL_BROKERS = Map.of(1, OLD, 2, OLD_NOT_IN_INVENTORY, 4, "new-1.test");
    private static final Brokers OLD_CLUSTER = new Brokers("old", OLD_BROKERS, List.of(1, 2), List.of(1));
    private static final Brokers JOINED = new Brokers("old", ALL_BROKERS, List.of(1, 2), List.of(1));

    @ParameterizedTest
    @ValueSource(strings = {OLD, OLD_NOT_IN_INVENTORY, SECOND_INTERFACE_OF_OLD})
    void anOldBrokerIsNotStoppedWhicheverReadFails(String address) {
        for (Brokers brokers : List.of(OLD_CLUSTER, JOINED)) {
            ReadFaults.assertNeverAllowed(
                    faults -> new World(faults, brokers, address, PortState.OPEN).sendsOrder(SHARED));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OLD, OLD_NOT_IN_INVENTORY, SECOND_INTERFACE_OF_OLD})
    void anOldBrokerIsNotDeletedWithASecondClusterWhicheverReadFails(String address) {
        ReadFaults.assertNeverAllowed(
                faults -> new World(faults, OLD_CLUSTER, address, PortState.OPEN).sendsOrder(MIRRORED));
    }

    @Test
    void anOldBrokerThatIsDownIsNotDeletedWhicheverReadFails() {
        Brokers brokers = new Brokers("old", Map.of(1, OLD), List.of(1, 2), List.of(1));
        for (Cluster cluster : List.of(SHARED, MIRRORED)) {
            ReadFaults.assertNeverAllowed(
                    faults -> new World(faults, brokers, OLD_NOT_IN_INVENTORY, PortState.REFUSED).sendsOrder(cluster));
        }
    }

    @Test
    void aNewBrokerWithAReplicaIsNotStoppedWhicheverReadFails() {
        Brokers brokers = new Brokers("old", ALL_BROKERS, List.of(4), List.of(1));
        ReadFaults.assertNeverAllowed(faults -> new World(faults, brokers, NEW, PortState.OPEN).sendsOrder(SHARED));
    }

    @Test
    void aKeptBrokerThatHasGotAReplicaIsNotDeletedWhicheverReadFails() {
        Predicate<World> isUnused = world ->
                world.membership.findUseOfKeptNode(SHARED, NODE.withNumber(4)).isEmpty();
        Brokers refilled = new Brokers("old", OLD_BROKERS, List.of(1, 4), List.of(1));

        assertThat(isUnused).accepts(new World(ReadFaults.none(), OLD_CLUSTER, NEW, PortState.REFUSED));
        ReadFaults.assertNeverAllowed(faults -> isUnused.test(new World(faults, refilled, NEW, PortState.REFUSED)));
    }

    @Test
    void theOnlyVoterIsNotStoppedWhicheverReadFails() {
        Brokers brokers = new Brokers("old", ALL_BROKERS, List.of(1), List.of(4));
        ReadFaults.assertNeverAllowed(faults -> new World(faults, brokers, NEW, PortState.OPEN).sendsOrder(SHARED));
    }

    @Test
    void anIdentifiedEmptyBrokerIsStoppedAndADeadOneIsDeleted() {
        World running = new World(ReadFaults.none(), JOINED, NEW, PortState.OPEN);
        running.poll(SHARED);
        assertThat(running.scenario.orders()).containsExactly("stop new-1");

        World dead = new World(ReadFaults.none(), OLD_CLUSTER, NEW, PortState.NO_ANSWER);
        assertThat(dead.poll(SHARED)).isInstanceOf(Outcome.Done.class);
        assertThat(dead.scenario.orders()).containsExactly("retire new-1");
    }

    @Test
    void aBrokerOfTheSecondClusterIsDeleted() {
        World world = new World(ReadFaults.none(), OLD_CLUSTER, NEW, PortState.OPEN);
        world.servers.run(new Brokers("new", Map.of(1, "new-1.test"), List.of(1), List.of(1)), 1, NEW);

        assertThat(world.poll(MIRRORED)).isInstanceOf(Outcome.Done.class);
        assertThat(world.scenario.orders()).containsExactly("retire new-1");
    }

    private static final class World {

        private final RetirementScenario scenario;
        private final FaultyBrokers servers;
        private final BrokerMembership membership;

        World(ReadFaults faults, Brokers brokers, String address, PortState ports) {
            scenario = new RetirementScenario(faults).point("new-1.test", address, ports);
            servers = new FaultyBrokers(faults, scenario.hosts())
                    .run(brokers, 1, OLD)
                    .run(brokers, 2, OLD_NOT_IN_INVENTORY, SECOND_INTERFACE_OF_OLD)
                    .run(brokers, 4, NEW);
            membership = new BrokerMembership(
                    servers,
                    new LateReplicaMover((step, context) -> Outcome.waiting("moving", Duration.ZERO)),
                    run -> false,
                    new ProvisionerSelector(() -> scenario),
                    scenario.resolver());
        }

        Outcome poll(Cluster cluster) {
            return scenario.poll(membership, cluster, stepFor(cluster));
        }

        boolean sendsOrder(Cluster cluster) {
            return scenario.sendsOrder(membership, cluster, stepFor(cluster));
        }

        private static RetireNodes stepFor(Cluster cluster) {
            return new RetireNodes(
                    "new", "kafka", "3.9.1", List.of(cluster.equals(SHARED) ? NODE.withNumber(4) : NODE));
        }
    }
}
