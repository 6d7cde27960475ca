package io.convoy.engine.kafka.reassignment;

import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokerIdSet;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokerIds;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokersInRacks;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.expectBlockers;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.healthyPartition;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.initialRequest;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.plan;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.withReplicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.Broker;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.engine.kafka.placement.SourceAndDestination;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the move or its rollback continues on the live brokers when a broker is lost permanently. */
class LostBrokerTest {

    private static final List<Broker> SOURCES = brokersInRacks(1, "a", "b", "c");
    private static final List<Broker> DESTINATIONS = brokersInRacks(11, "a", "b", "c", "a");
    private static final PartitionState ORDERS = healthyPartition("orders", 0, "1GiB", 1, 2, 3);

    @Test
    void aLostSourceBrokerDoesNotBlockTheMove() {
        PartitionState left = withReplicas(
                ORDERS,
                Replicas.withoutReassignment(brokerIds(1, 2, 3), Optional.of(new BrokerId(2)), brokerIdSet(2, 3)));

        ReassignmentPlan plan =
                plan(request(List.of(left), SOURCES.subList(1, 3), DESTINATIONS, brokerIdSet(1), false));

        assertThat(ModelReassignment.firstOperations(plan).get(0))
                .isInstanceOfSatisfying(ReassignmentOperation.Add.class, add -> assertThat(
                                add.replicas().findReplicas(ORDERS.id()).orElseThrow())
                        .hasSize(3)
                        .endsWith(new BrokerId(2), new BrokerId(3)));
    }

    @Test
    void aFinishedCopyDoesNotWaitForASourceBrokerThatWasLostMeanwhile() {
        AssignmentDecision decision = plan(initialRequest(
                        List.of(ORDERS), new SourceAndDestination(SOURCES, DESTINATIONS)))
                .decision();
        BrokerId copy = decision.to().findReplicas(ORDERS.id()).orElseThrow().get(0);
        List<BrokerId> inSync = List.of(copy, new BrokerId(2), new BrokerId(3));
        PartitionState copied = withReplicas(
                ORDERS,
                new Replicas(
                        List.of(copy, new BrokerId(1), new BrokerId(2), new BrokerId(3)),
                        Optional.of(new BrokerId(2)),
                        Set.copyOf(inSync),
                        Set.of(copy),
                        Set.of()));

        ReassignmentPlan plan = plan(new ReassignmentRequest(
                List.of(copied.withoutBrokers(brokerIdSet(1))),
                new SourceAndDestination(SOURCES.subList(1, 3), DESTINATIONS, brokerIdSet(1), false),
                decision,
                ReassignmentOptions.withoutPriorityTopic(CrossSiteCopyMode.ONCE)));

        assertThat(ModelReassignment.firstOperations(plan))
                .containsExactly(new ReassignmentOperation.Add(new Assignment(Map.of(ORDERS.id(), inSync))));
    }

    @Test
    void replicasForALostDestinationBrokerGoToAnotherBroker() {
        AssignmentDecision decision = plan(initialRequest(
                        List.of(ORDERS), new SourceAndDestination(SOURCES, DESTINATIONS)))
                .decision();
        List<BrokerId> before = decision.to().findReplicas(ORDERS.id()).orElseThrow();
        BrokerId lost = before.get(1);
        PartitionState under = withReplicas(
                ORDERS,
                new Replicas(
                        before,
                        Optional.of(before.get(0)),
                        Set.of(before.get(0), before.get(2)),
                        Set.of(lost),
                        Set.of()));
        List<Broker> alive = DESTINATIONS.stream()
                .filter(broker -> !broker.id().equals(lost))
                .toList();

        ReassignmentPlan plan = plan(new ReassignmentRequest(
                List.of(under.withoutBrokers(Set.of(lost))),
                new SourceAndDestination(SOURCES, alive, Set.of(lost), false),
                decision,
                ReassignmentOptions.withoutPriorityTopic(CrossSiteCopyMode.ONCE)));

        assertThat(plan.decision().to().findReplicas(ORDERS.id()).orElseThrow())
                .hasSize(3)
                .doesNotContain(lost);
    }

    @Test
    void theMoveNeedsAsManyBrokersAsReplicasAndTheRollbackUsesTheLiveOnes() {
        List<Broker> two = DESTINATIONS.subList(0, 2);

        assertThat(expectBlockers(request(List.of(ORDERS), SOURCES, two, brokerIdSet(13), false)))
                .extracting(Object::toString)
                .anyMatch(reason -> reason.contains("too few for the replication factor"));
        assertThat(plan(request(List.of(ORDERS), SOURCES, two, brokerIdSet(13), true))
                        .decision()
                        .to()
                        .findReplicas(ORDERS.id())
                        .orElseThrow())
                .containsExactlyInAnyOrder(new BrokerId(11), new BrokerId(12));
    }

    @Test
    void aRollbackMovesNewDataToFewerRacksAndBrokersAndToDisksThatWereAsFullBefore() {
        Broker full = new Broker(new BrokerId(1), Optional.of("a"), Optional.of(ByteSize.parse("1MiB")));
        List<Broker> old = List.of(full, new Broker(new BrokerId(2), Optional.of("a"), Optional.empty()));
        PartitionState fresh = healthyPartition("fresh", 0, "1GiB", 11, 12, 13);

        assertThat(expectBlockers(request(List.of(fresh), DESTINATIONS, old, Set.of(), false)))
                .isNotEmpty();
        assertThat(plan(request(List.of(fresh), DESTINATIONS, old, Set.of(), true))
                        .decision()
                        .to()
                        .findReplicas(fresh.id())
                        .orElseThrow())
                .containsExactlyInAnyOrder(new BrokerId(1), new BrokerId(2));
    }

    @Test
    void aPartitionThatIsFirstSeenWithALostReplicaKeepsItsReplicationFactor() {
        PartitionState left = withReplicas(
                ORDERS,
                Replicas.withoutReassignment(brokerIds(1, 2, 3), Optional.of(new BrokerId(2)), brokerIdSet(2, 3)));

        ReassignmentPlan plan =
                plan(request(List.of(left), SOURCES.subList(1, 3), DESTINATIONS, brokerIdSet(1), false));

        assertThat(plan.decision().to().findReplicas(ORDERS.id()).orElseThrow()).hasSize(3);
    }

    @Test
    void anOwnersReassignmentToALostBrokerIsReplacedWithItsReplicationFactor() {
        Optional<BrokerId> leader = Optional.of(new BrokerId(1));
        Replicas lowering =
                new Replicas(brokerIds(1, 4, 2, 3), leader, brokerIdSet(1, 2, 3), brokerIdSet(4), brokerIdSet(2, 3));
        Replicas raising = new Replicas(brokerIds(1, 2, 3, 4), leader, brokerIdSet(1, 2, 3), brokerIdSet(4), Set.of());
        AssignmentDecision decision = plan(initialRequest(
                        List.of(ORDERS), new SourceAndDestination(SOURCES, DESTINATIONS)))
                .decision();

        assertThat(planTwice(lowering, AssignmentDecision.NONE, new BrokerId(4)))
                .hasSize(2);
        assertThat(planTwice(lowering, decision, new BrokerId(4))).hasSize(2);
        assertThat(planTwice(raising, decision, new BrokerId(4))).hasSize(4);
    }

    @Test
    void convoysOwnCopyToALostBrokerDoesNotRaiseTheReplicationFactor() {
        AssignmentDecision decision = plan(initialRequest(
                        List.of(ORDERS), new SourceAndDestination(SOURCES, DESTINATIONS)))
                .decision();
        BrokerId lost = decision.to().findReplicas(ORDERS.id()).orElseThrow().get(0);
        Replicas copying = new Replicas(
                brokerIds(lost.value(), 1, 2, 3),
                Optional.of(new BrokerId(1)),
                brokerIdSet(1, 2, 3),
                Set.of(lost),
                Set.of());

        assertThat(planTwice(copying, decision, lost)).hasSize(3);
        assertThat(planTwice(copying, AssignmentDecision.NONE, lost)).hasSize(3);
    }

    @Test
    void aRollbackCancelsACopyToALostBroker() {
        PartitionState stuck = withReplicas(
                ORDERS,
                new Replicas(
                        brokerIds(14, 1, 2, 3),
                        Optional.of(new BrokerId(1)),
                        brokerIdSet(1, 2, 3),
                        brokerIdSet(14),
                        Set.of()));

        ReassignmentPlan plan =
                plan(request(List.of(stuck), DESTINATIONS.subList(0, 3), SOURCES, brokerIdSet(14), true));

        assertThat(ModelReassignment.firstOperations(plan))
                .singleElement()
                .isInstanceOf(ReassignmentOperation.Finish.class);
    }

    @Test
    void aCopyToSeveralBrokersIsResubmittedWhenOneOfThemIsLost() {
        PartitionState stuck = withReplicas(
                ORDERS,
                new Replicas(
                        brokerIds(11, 14, 1, 2, 3),
                        Optional.of(new BrokerId(1)),
                        brokerIdSet(1, 2, 3),
                        brokerIdSet(11, 14),
                        Set.of()));

        ReassignmentPlan plan =
                plan(request(List.of(stuck), SOURCES, DESTINATIONS.subList(0, 3), brokerIdSet(14), false));

        assertThat(ModelReassignment.firstOperations(plan))
                .singleElement()
                .isInstanceOf(ReassignmentOperation.Add.class);
    }

    @Test
    void aRollbackRemovesATopicThatSpansBothSidesFromTheNewBrokers() {
        SourceAndDestination sides = new SourceAndDestination(SOURCES, DESTINATIONS);
        List<PartitionState> mixed = List.of(healthyPartition("orders", 0, "1GiB", 1, 12, 13));
        AssignmentDecision forward = plan(initialRequest(mixed, sides)).decision();

        ReassignmentPlan back = plan(new ReassignmentRequest(
                        mixed, sides, forward, ReassignmentOptions.withoutPriorityTopic(CrossSiteCopyMode.ONCE))
                .reversed());

        assertThat(back.decision().to().findReplicas(ORDERS.id()).orElseThrow()).hasSameElementsAs(brokerIds(1, 2, 3));
    }

    /** Returns the target after a second planning pass, which reads the decision of the first. */
    private static List<BrokerId> planTwice(Replicas replicas, AssignmentDecision stored, BrokerId lost) {
        List<Broker> alive = brokersInRacks(11, "a", "b", "c", "a", "b", "c").stream()
                .filter(broker -> !broker.id().equals(lost))
                .toList();
        ReassignmentRequest request =
                request(List.of(withReplicas(ORDERS, replicas)), SOURCES, alive, Set.of(lost), false);
        AssignmentDecision decision = stored;
        for (int pass = 0; pass < 2; pass++) {
            decision = plan(new ReassignmentRequest(request.partitions(), request.sides(), decision, request.options()))
                    .decision();
        }
        return decision.to().findReplicas(ORDERS.id()).orElseThrow();
    }

    private static ReassignmentRequest request(
            List<PartitionState> partitions,
            List<Broker> sources,
            List<Broker> destinations,
            Set<BrokerId> lost,
            boolean back) {
        return new ReassignmentRequest(
                partitions.stream()
                        .map(partition -> partition.withoutBrokers(lost))
                        .toList(),
                new SourceAndDestination(sources, destinations, lost, back),
                AssignmentDecision.NONE,
                ReassignmentOptions.withoutPriorityTopic(CrossSiteCopyMode.ONCE));
    }
}
