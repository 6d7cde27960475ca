package io.convoy.kafka.model;

import static io.convoy.kafka.reassignment.Planning.brokers;
import static io.convoy.kafka.reassignment.Planning.first;
import static io.convoy.kafka.reassignment.Planning.healthy;
import static io.convoy.kafka.reassignment.Planning.ids;
import static io.convoy.kafka.reassignment.Planning.plan;
import static io.convoy.kafka.reassignment.Planning.refusal;
import static io.convoy.kafka.reassignment.Planning.set;
import static io.convoy.kafka.reassignment.Planning.with;
import static io.convoy.kafka.reassignment.Planning.withoutRacks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.base.ByteSize;
import io.convoy.kafka.placement.AssignmentDecision;
import io.convoy.kafka.placement.SourceAndDestination;
import io.convoy.kafka.reassignment.CrossSiteCopyMode;
import io.convoy.kafka.reassignment.ReassignmentOptions;
import io.convoy.kafka.reassignment.ReassignmentPlan;
import io.convoy.kafka.reassignment.ReassignmentRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RefusalTest {

    private static final SourceAndDestination SIDES =
            new SourceAndDestination(brokers(1, "a", "b", "c"), brokers(11, "a", "b", "c"));
    private static final PartitionState ORDERS = healthy("orders", 0, "1GiB", 1, 2, 3);

    @Test
    void anOfflinePartitionIsRefused() {
        PartitionState offline = with(ORDERS, Replicas.withoutReassignment(ids(1, 2, 3), Optional.empty(), set(2)));

        assertRefused(first(List.of(offline), SIDES), "without a live, in-sync leader: orders-0");
    }

    @Test
    void aPartitionUnderMinInSyncIsRefused() {
        PartitionState ill = with(ORDERS, Replicas.withoutReassignment(ids(1, 2, 3), Optional.of(new BrokerId(1)), set(1)));

        assertRefused(first(List.of(ill), SIDES), "below min.insync.replicas: orders-0");
    }

    @Test
    void aMinInSyncAboveTheReplicasAsksForAllOfThem() {
        PartitionState single = healthy("single", 0, "1GiB", 1);
        PartitionState strict = new PartitionState(single.id(), single.replicas(), single.size(), 2);

        assertThat(plan(first(List.of(strict), SIDES)).isComplete()).isFalse();
    }

    @Test
    void aReassignmentOfSomebodyElseIsRefused() {
        Replicas replicas = new Replicas(ids(11, 1, 2, 3), Optional.of(new BrokerId(1)), set(1, 2, 3), set(11), set(3));

        assertRefused(
                first(List.of(with(ORDERS, replicas)), SIDES),
                "with a reassignment that Convoy did not start:" + " orders-0");
    }

    @Test
    void aReassignmentWithinOwnBrokersThatNoPlanMakesIsRefused() {
        ReassignmentPlan plan = plan(first(List.of(ORDERS), SIDES));
        Replicas replicas = new Replicas(ids(11, 2, 3, 1), Optional.of(new BrokerId(1)), set(1, 2, 3), set(11), set(1));

        assertRefused(
                new ReassignmentRequest(
                        List.of(with(ORDERS, replicas)),
                        SIDES,
                        plan.decision(),
                        ReassignmentOptions.withoutPriorityTopic(CrossSiteCopyMode.ONCE)),
                "with a reassignment that Convoy did not start: orders-0");
    }

    @Test
    void ownReassignmentsAreGoneOnWith() {
        ReassignmentPlan plan = plan(first(List.of(ORDERS), SIDES));
        BrokerId leader = plan.decision().to().findReplicas(ORDERS.id()).orElseThrow().get(0);
        Replicas replicas = new Replicas(
                ids(leader.value(), 1, 2, 3), Optional.of(new BrokerId(1)), set(1, 2, 3), Set.of(leader), Set.of());

        ReassignmentPlan rest = plan(new ReassignmentRequest(
                List.of(with(ORDERS, replicas)), SIDES, plan.decision(), ReassignmentOptions.withoutPriorityTopic(CrossSiteCopyMode.ONCE)));

        assertThat(rest.decision()).isEqualTo(plan.decision());
        assertThat(rest.isComplete()).isFalse();
    }

    @Test
    void aReplicaOnAnUnknownBrokerIsRefused() {
        assertRefused(
                first(List.of(healthy("orders", 0, "1GiB", 1, 2, 77)), SIDES),
                "neither source nor destination: orders-0");
    }

    @Test
    void fewerBrokersThanReplicasAreRefusedWithTheTopic() {
        SourceAndDestination sides = new SourceAndDestination(withoutRacks(1, 3), withoutRacks(11, 2));

        assertRefused(first(List.of(ORDERS), sides), "2 brokers, too few for the replication factor of orders (3)");
    }

    @Test
    void fewerRacksThanBeforeAreRefusedWithTheTopic() {
        SourceAndDestination sides = new SourceAndDestination(SIDES.sources(), brokers(11, "a", "b", "a", "b"));

        assertRefused(first(List.of(ORDERS), sides), "2 racks, and the replicas of these are in more: orders (3)");
    }

    @Test
    void asManyRacksAsBeforeAreEnoughForMoreReplicas() {
        SourceAndDestination sides = new SourceAndDestination(brokers(1, "a", "b", "a"), brokers(11, "a", "b", "a"));

        assertThat(plan(first(List.of(ORDERS), sides)).isComplete()).isFalse();
    }

    @Test
    void racksOnSomeBrokersOnlyAreRefused() {
        SourceAndDestination sides = new SourceAndDestination(SIDES.sources(), withoutRacks(11, 3));

        assertRefused(first(List.of(ORDERS), sides), "others have none: 11, 12, 13");
    }

    @Test
    void tooLittleRoomIsRefused() {
        List<Broker> small = SIDES.destinations().stream()
                .map(broker -> new Broker(broker.id(), broker.rack(), Optional.of(ByteSize.parse("500MiB"))))
                .toList();

        assertRefused(
                first(List.of(ORDERS), new SourceAndDestination(SIDES.sources(), small)),
                "too little disk space: broker 11 would hold 1GiB");
    }

    @Test
    void aDropThatWouldLeaveTooFewInSyncIsRefused() {
        PartitionState stretched = with(
                healthy("orders", 0, "1GiB", 11, 12, 1),
                Replicas.withoutReassignment(ids(11, 12, 1, 2), Optional.of(new BrokerId(1)), set(1, 2)));
        AssignmentDecision settled =
                new AssignmentDecision(Assignment.NONE, new Assignment(java.util.Map.of(ORDERS.id(), ids(11, 12, 13))));

        assertRefused(
                new ReassignmentRequest(List.of(stretched), SIDES, settled, ReassignmentOptions.withoutPriorityTopic(CrossSiteCopyMode.ONCE)),
                "would fall below min.insync.replicas");
    }

    @Test
    void everyReasonIsGivenAtOnceWithItsRemedy() {
        PartitionState offline = with(ORDERS, Replicas.withoutReassignment(ids(1, 2, 3), Optional.empty(), set(2)));

        List<MigrationBlocker> objections =
                refusal(first(List.of(offline), new SourceAndDestination(SIDES.sources(), withoutRacks(11, 2))));

        assertThat(objections).hasSizeGreaterThanOrEqualTo(3);
        assertThat(objections)
                .allSatisfy(objection -> assertThat(objection.remedy()).isNotBlank());
    }

    @Test
    void aBrokerOnBothSidesIsAMistake() {
        assertThatThrownBy(() -> new SourceAndDestination(brokers(1, "a"), brokers(1, "a")))
                .hasMessageContaining("named twice");
    }

    private static void assertRefused(ReassignmentRequest request, String reason) {
        assertThat(refusal(request)).extracting(MigrationBlocker::reason).anySatisfy(given -> assertThat(given)
                .contains(reason));
    }
}
