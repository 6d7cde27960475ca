package io.convoy.engine.kafka.reassignment;

import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokerIds;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokersWithoutRacks;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.healthyPartition;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaModel;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.engine.kafka.placement.SourceAndDestination;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A topic is recreated, or its replicas are changed, after its target replicas have been chosen. */
class ChangedReplicasTest {

    private static final SourceAndDestination FORWARD =
            new SourceAndDestination(brokersWithoutRacks(1, 3), brokersWithoutRacks(11, 3));
    private static final SourceAndDestination BACK =
            new SourceAndDestination(FORWARD.destinations(), FORWARD.sources(), Set.of(), true);
    private static final PartitionId ORDERS = new PartitionId("orders", 0);

    /** The decision to move one replica from broker 1 to broker 11. */
    private static final AssignmentDecision WAITING =
            plan(orders(1), FORWARD, AssignmentDecision.NONE).decision();

    private static final AssignmentDecision ARRIVED =
            plan(orders(11), FORWARD, WAITING).decision();

    @Test
    void replicasThatAreAddedToAWaitingPartitionAreMoved() {
        assertThat(move(orders(1, 2, 3), FORWARD, WAITING)).hasSameElementsAs(brokerIds(11, 12, 13));
        assertThat(move(orders(1, 11), FORWARD, WAITING)).hasSize(2);
    }

    @Test
    void theExtraReplicaOfAMovingPartitionIsDropped() {
        assertThat(move(orders(11, 1), FORWARD, WAITING)).isEqualTo(brokerIds(11));
        assertThat(move(orders(11, 1), BACK, WAITING.reversed())).isEqualTo(brokerIds(1));
        assertThat(move(orders(1, 11), BACK, ARRIVED.reversed())).isEqualTo(brokerIds(1));
    }

    @Test
    void aLateReplicaOnTheOriginalBrokerIsMovedAndNotDropped() {
        assertThat(move(orders(11, 1), FORWARD, ARRIVED)).hasSize(2).doesNotContain(new BrokerId(1));
    }

    @Test
    void aRecreatedTopicIsKnownByItsIdEvenIfItLooksLikeAMovingOne() {
        assertThat(move(withTopicId("second", orders(11, 1)), FORWARD, WAITING)).hasSize(2);
        assertThat(move(withTopicId("second", orders(1, 11)), BACK, ARRIVED.reversed()))
                .hasSize(2);
    }

    @Test
    void aRollbackKeepsReplicasThatWereAddedAfterTheMove() {
        assertThat(move(orders(11, 12, 13), BACK, ARRIVED.reversed())).hasSameElementsAs(brokerIds(1, 2, 3));
        AssignmentDecision raised = plan(orders(11, 12), FORWARD, ARRIVED).decision();
        assertThat(move(orders(11, 12), BACK, raised.reversed())).hasSize(2);
    }

    @Test
    void aReplicationFactorThatAnOperatorHasLoweredStaysLow() {
        AssignmentDecision decision =
                plan(orders(1, 2, 3), FORWARD, AssignmentDecision.NONE).decision();

        assertThat(move(orders(1, 2), FORWARD, decision)).hasSize(2);
    }

    @Test
    void aMovingPartitionWithNeitherSideCompleteWasChangedUnlessTheBrokersAreLost() {
        AssignmentDecision decision =
                plan(orders(1, 2, 3), FORWARD, AssignmentDecision.NONE).decision();
        int leader = decision.to().findReplicas(ORDERS).orElseThrow().get(0).value();

        assertThat(move(orders(leader, 3), FORWARD, decision)).hasSize(2);
        assertThat(decision.isOutdatedFor(orders(leader, 3), Set.copyOf(brokerIds(1, 2))))
                .isFalse();
    }

    @Test
    void aDecisionWithoutTopicIdsAndObservedReplicasIsFollowedOnlyIfItFits() {
        AssignmentDecision decision = new AssignmentDecision(
                new Assignment(Map.of(ORDERS, brokerIds(1))),
                new Assignment(Map.of(ORDERS, brokerIds(13))),
                Assignment.NONE,
                Map.of(),
                false);

        assertThat(move(orders(1), FORWARD, decision)).isEqualTo(brokerIds(13));
        assertThat(move(orders(13, 1), FORWARD, decision)).isEqualTo(brokerIds(13));
        assertThat(move(orders(13, 1), BACK, decision.reversed())).isEqualTo(brokerIds(1));
        assertThat(move(orders(1, 2), FORWARD, decision)).hasSize(2);
        assertThat(move(orders(13, 12), BACK, decision.reversed())).hasSize(2);
    }

    @Test
    void aBrokerThatReturnsAfterItWasGivenUpDoesNotRaiseTheReplicationFactor() {
        Set<BrokerId> lost = Set.of(new BrokerId(11));
        SourceAndDestination withoutLost =
                new SourceAndDestination(FORWARD.sources(), brokersWithoutRacks(12, 2), lost, false);
        AssignmentDecision decision = plan(orders(11, 1), FORWARD, WAITING).decision();
        PartitionState ledByOldBroker = orders(1, 11);
        AssignmentDecision redirected =
                plan(ledByOldBroker.withoutBrokers(lost), withoutLost, decision).decision();

        assertThat(move(ledByOldBroker, FORWARD, redirected)).hasSize(1);
    }

    @Test
    void aRollbackThatLacksBrokersNamesThePartitionsAndRestoresThemOnceTheBrokersAreBack() {
        AssignmentDecision forward =
                plan(orders(1, 2, 3), FORWARD, AssignmentDecision.NONE).decision();
        SourceAndDestination withoutThird = new SourceAndDestination(
                FORWARD.destinations(), brokersWithoutRacks(1, 2), Set.of(new BrokerId(3)), true);

        ReassignmentPlan reduced = plan(orders(11, 12, 13), withoutThird, forward.reversed());
        ReassignmentPlan restored = plan(orders(11, 12, 13), BACK, reduced.decision());

        assertThat(reduced.findShrinkingPartitions()).containsExactly(ORDERS);
        assertThat(restored.findShrinkingPartitions()).isEmpty();
        assertThat(restored.decision().to().findReplicas(ORDERS).orElseThrow()).hasSize(3);
    }

    /** Broker 4 replaces broker 2, which the partition may still list. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRollbackThatCancelsACopyBesideALostBrokerKeepsTheReplicationFactor(boolean listsLostBroker) {
        AssignmentDecision decision = new AssignmentDecision(
                new Assignment(Map.of(ORDERS, brokerIds(11, 12, 13))),
                new Assignment(Map.of(ORDERS, brokerIds(3, 1, 4))),
                new Assignment(Map.of(ORDERS, listsLostBroker ? brokerIds(11, 1, 3, 2) : brokerIds(11, 1, 3))),
                Map.of(),
                true);
        Set<BrokerId> lost = Set.of(new BrokerId(2));

        assertThat(decision.isOutdatedFor(orders(3, 1), lost)).isFalse();
        assertThat(decision.isOutdatedFor(orders(3), lost))
                .as("after an old replica was dropped")
                .isTrue();
    }

    /** Plans and executes the move of a partition, and returns its final replicas. */
    private static List<BrokerId> move(PartitionState state, SourceAndDestination sides, AssignmentDecision decision) {
        KafkaModel kafka = new KafkaModel(List.of(state), sides, ignored -> {});
        ModelReassignment.execute(plan(state, sides, decision), kafka);
        return kafka.partition(ORDERS).replicas().assigned();
    }

    private static ReassignmentPlan plan(
            PartitionState state, SourceAndDestination sides, AssignmentDecision decision) {
        return ReassignmentFixtures.plan(new ReassignmentRequest(
                List.of(state), sides, decision, ReassignmentOptions.withoutPriorityTopic(CrossSiteCopyMode.ONCE)));
    }

    private static PartitionState orders(int... replicas) {
        return withTopicId("first", healthyPartition("orders", 0, "1GiB", replicas));
    }

    private static PartitionState withTopicId(String topicId, PartitionState state) {
        return new PartitionState(
                state.id(), state.replicas(), state.size(), 1, state.replicas(), Optional.of(topicId));
    }
}
