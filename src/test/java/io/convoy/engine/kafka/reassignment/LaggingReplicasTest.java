package io.convoy.engine.kafka.reassignment;

import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokerIds;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A partition moves from the brokers 1 and 2 to 11 and 12 while one of its replicas lags. */
class LaggingReplicasTest {

    @Test
    void aPartitionThatHasArrivedDoesNotWaitForItsPreferredLeader() {
        assertThat(transition(brokerIds(11, 12), brokerIds(12), brokerIds()).nextPhase())
                .isEmpty();
    }

    @Test
    void theElectionDoesNotWaitForAnOldReplica() {
        PartitionTransition transition = transition(brokerIds(11, 1, 2), brokerIds(1, 11), brokerIds(11));

        assertThat(transition.nextPhase()).contains(ReassignmentOperation.Phase.ELECT);
        assertThat(transition.isInProgress()).isFalse();
    }

    @Test
    void theElectionWaitsForTheNewReplica() {
        PartitionTransition transition = transition(brokerIds(11, 1, 2), brokerIds(1), brokerIds(11));

        assertThat(transition.nextPhase()).contains(ReassignmentOperation.Phase.ADD);
        assertThat(transition.isInProgress()).isTrue();
    }

    @Test
    void aNewReplicaThatHasFallenBehindIsNotRequestedAgain() {
        PartitionTransition transition = transition(brokerIds(11, 1, 2), brokerIds(1, 2), brokerIds());

        assertThat(transition.nextPhase()).contains(ReassignmentOperation.Phase.ADD);
        assertThat(transition.isAlreadyAdded()).isTrue();
        assertThat(transition(brokerIds(1, 2), brokerIds(1, 2), brokerIds()).isAlreadyAdded())
                .isFalse();
    }

    @Test
    void theLastCopiesContinueWhenTheNewLeaderHasRestarted() {
        assertThat(transition(brokerIds(11, 12, 1, 2), brokerIds(1, 2), brokerIds(12), 1, 2)
                        .isInProgress())
                .isTrue();
    }

    private static PartitionTransition transition(
            List<BrokerId> assigned, List<BrokerId> inSync, List<BrokerId> adding, int... removing) {
        Replicas replicas = new Replicas(
                assigned,
                Optional.of(inSync.get(0)),
                Set.copyOf(inSync),
                Set.copyOf(adding),
                Set.copyOf(brokerIds(removing)));
        return new PartitionTransition(
                new PartitionState(new PartitionId("orders", 0), replicas, new ByteSize(1), 1),
                brokerIds(11, 12),
                CrossSiteCopyMode.ONCE);
    }
}
