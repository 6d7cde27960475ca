package io.convoy.engine.kafka.model;

import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokerIdSet;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokerIds;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokersInRacks;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokersWithoutRacks;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.expectBlockers;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.healthyPartition;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.initialRequest;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.plan;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.withReplicas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.engine.kafka.placement.SourceAndDestination;
import io.convoy.engine.kafka.reassignment.CrossSiteCopyMode;
import io.convoy.engine.kafka.reassignment.ReassignmentOptions;
import io.convoy.engine.kafka.reassignment.ReassignmentPlan;
import io.convoy.engine.kafka.reassignment.ReassignmentRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RefusalTest {

    private static final SourceAndDestination SIDES =
            new SourceAndDestination(brokersInRacks(1, "a", "b", "c"), brokersInRacks(11, "a", "b", "c"));
    private static final PartitionState ORDERS = healthyPartition("orders", 0, "1GiB", 1, 2, 3);

    @Test
    void anOfflinePartitionIsRefused() {
        PartitionState offline = withReplicas(
                ORDERS, Replicas.withoutReassignment(brokerIds(1, 2, 3), Optional.empty(), brokerIdSet(2)));

        assertRefused(initialRequest(List.of(offline), SIDES), "without a live, in-sync leader: orders-0");
    }

    @Test
    void aPartitionUnderMinInSyncIsRefused() {
        PartitionState ill = withReplicas(
                ORDERS, Replicas.withoutReassignment(brokerIds(1, 2, 3), Optional.of(new BrokerId(1)), brokerIdSet(1)));

        assertRefused(initialRequest(List.of(ill), SIDES), "below min.insync.replicas: orders-0");
    }

    @Test
    void aMinInSyncAboveTheReplicasAsksForAllOfThem() {
        PartitionState single = healthyPartition("single", 0, "1GiB", 1);
        PartitionState strict = new PartitionState(single.id(), single.replicas(), single.size(), 2);

        assertThat(plan(initialRequest(List.of(strict), SIDES)).isComplete()).isFalse();
    }

    @Test
    void anExternalReassignmentIsRefused() {
        Replicas replicas = new Replicas(
                brokerIds(11, 1, 2, 3),
                Optional.of(new BrokerId(1)),
                brokerIdSet(1, 2, 3),
                brokerIdSet(11),
                brokerIdSet(3));

        assertRefused(
                initialRequest(List.of(withReplicas(ORDERS, replicas)), SIDES),
                "with a reassignment that Convoy did not start:" + " orders-0");
    }

    @Test
    void anUnplannedReassignmentAmongThePlannedBrokersIsRefused() {
        ReassignmentPlan plan = plan(initialRequest(List.of(ORDERS), SIDES));
        Replicas replicas = new Replicas(
                brokerIds(11, 2, 3, 1),
                Optional.of(new BrokerId(1)),
                brokerIdSet(1, 2, 3),
                brokerIdSet(11),
                brokerIdSet(1));

        assertRefused(
                new ReassignmentRequest(
                        List.of(withReplicas(ORDERS, replicas)),
                        SIDES,
                        plan.decision(),
                        ReassignmentOptions.withoutPriorityTopic(CrossSiteCopyMode.ONCE)),
                "with a reassignment that Convoy did not start: orders-0");
    }

    @Test
    void convoysOwnReassignmentsAreContinued() {
        ReassignmentPlan plan = plan(initialRequest(List.of(ORDERS), SIDES));
        BrokerId leader =
                plan.decision().to().findReplicas(ORDERS.id()).orElseThrow().get(0);
        Replicas replicas = new Replicas(
                brokerIds(leader.value(), 1, 2, 3),
                Optional.of(new BrokerId(1)),
                brokerIdSet(1, 2, 3),
                Set.of(leader),
                Set.of());

        ReassignmentPlan rest = plan(new ReassignmentRequest(
                List.of(withReplicas(ORDERS, replicas)),
                SIDES,
                plan.decision(),
                ReassignmentOptions.withoutPriorityTopic(CrossSiteCopyMode.ONCE)));

        assertThat(rest.decision().to()).isEqualTo(plan.decision().to());
        assertThat(rest.isComplete()).isFalse();
    }

    @Test
    void aReplicaOnAnUnknownBrokerIsRefused() {
        assertRefused(
                initialRequest(List.of(healthyPartition("orders", 0, "1GiB", 1, 2, 77)), SIDES),
                "neither source nor destination: orders-0");
    }

    @Test
    void fewerBrokersThanReplicasAreRefusedWithTheTopic() {
        SourceAndDestination sides = new SourceAndDestination(brokersWithoutRacks(1, 3), brokersWithoutRacks(11, 2));

        assertRefused(
                initialRequest(List.of(ORDERS), sides), "2 brokers, too few for the replication factor of orders (3)");
    }

    @Test
    void fewerRacksThanBeforeAreRefusedWithTheTopic() {
        SourceAndDestination sides = new SourceAndDestination(SIDES.sources(), brokersInRacks(11, "a", "b", "a", "b"));

        assertRefused(
                initialRequest(List.of(ORDERS), sides), "2 racks, and the replicas of these are in more: orders (3)");
    }

    @Test
    void asManyRacksAsBeforeAreEnoughForMoreReplicas() {
        SourceAndDestination sides =
                new SourceAndDestination(brokersInRacks(1, "a", "b", "a"), brokersInRacks(11, "a", "b", "a"));

        assertThat(plan(initialRequest(List.of(ORDERS), sides)).isComplete()).isFalse();
    }

    @Test
    void racksOnSomeBrokersOnlyAreRefused() {
        SourceAndDestination sides = new SourceAndDestination(SIDES.sources(), brokersWithoutRacks(11, 3));

        assertRefused(initialRequest(List.of(ORDERS), sides), "others have none: 11, 12, 13");
    }

    @Test
    void insufficientDiskSpaceIsRefused() {
        List<Broker> small = SIDES.destinations().stream()
                .map(broker -> new Broker(broker.id(), broker.rack(), Optional.of(ByteSize.parse("500MiB"))))
                .toList();

        assertRefused(
                initialRequest(List.of(ORDERS), new SourceAndDestination(SIDES.sources(), small)),
                "too little disk space: broker 11 would hold 1GiB");
    }

    @Test
    void aDropThatWouldLeaveTooFewInSyncIsRefused() {
        PartitionState stretched = withReplicas(
                healthyPartition("orders", 0, "1GiB", 11, 12, 1),
                Replicas.withoutReassignment(
                        brokerIds(11, 12, 13, 1, 2), Optional.of(new BrokerId(1)), brokerIdSet(1, 2)));
        AssignmentDecision decision = new AssignmentDecision(
                new Assignment(java.util.Map.of(ORDERS.id(), brokerIds(1, 2, 3))),
                new Assignment(java.util.Map.of(ORDERS.id(), brokerIds(11, 12, 13))),
                Assignment.NONE,
                java.util.Map.of(),
                false);

        assertRefused(
                new ReassignmentRequest(
                        List.of(stretched),
                        SIDES,
                        decision,
                        ReassignmentOptions.withoutPriorityTopic(CrossSiteCopyMode.ONCE)),
                "would fall below min.insync.replicas");
    }

    @Test
    void everyReasonIsGivenAtOnceWithItsRemedy() {
        PartitionState offline = withReplicas(
                ORDERS, Replicas.withoutReassignment(brokerIds(1, 2, 3), Optional.empty(), brokerIdSet(2)));

        List<MigrationBlocker> objections = expectBlockers(initialRequest(
                List.of(offline), new SourceAndDestination(SIDES.sources(), brokersWithoutRacks(11, 2))));

        assertThat(objections).hasSizeGreaterThanOrEqualTo(3);
        assertThat(objections)
                .allSatisfy(blocker -> assertThat(blocker.remedy()).isNotBlank());
    }

    @Test
    void aBrokerOnBothSidesIsAMistake() {
        assertThatThrownBy(() -> new SourceAndDestination(brokersInRacks(1, "a"), brokersInRacks(1, "a")))
                .hasMessageContaining("named twice");
    }

    private static void assertRefused(ReassignmentRequest request, String reason) {
        assertThat(expectBlockers(request)).extracting(MigrationBlocker::reason).anySatisfy(given -> assertThat(given)
                .contains(reason));
    }
}
