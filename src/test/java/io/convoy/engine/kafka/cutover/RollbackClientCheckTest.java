package io.convoy.engine.kafka.cutover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.engine.kafka.clients.GroupMember;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.KafkaStep.LeaveClients;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RollbackClientCheckTest {

    private final ScriptedClients cluster = new ScriptedClients();

    @BeforeEach
    void moveOneConsumerAndOneProducer() {
        cluster.members.add(new GroupMember("stayed", "reports", "reports", "a"));
        cluster.producers.put("7", 1L);
        cluster.poll();
        cluster.members.add(new GroupMember("moved", "billing", "orders", "b"));
        cluster.producers.put("8", 1L);
        cluster.pollWithConfirmation();
    }

    @Test
    void theNewBrokersKeepRunningUntilTheMovedClientsHaveRestarted() {
        assertThat(cluster.checkBeforeUndo(LeaveClients.class))
                .as("the first sample is stored first")
                .isPresent();
        assertThat(cluster.checkBeforeUndo(LeaveClients.class)).isEmpty();
        assertThat(cluster.checkBeforeUndo(MovePartitions.class)).isEmpty();
        cluster.producers.putAll(Map.of("7", 2L, "8", 2L));

        assertThat(ScriptedClients.listObjectionNames(
                        cluster.checkBeforeUndo(ProvisionNodes.class).orElseThrow()))
                .containsExactly("client:orders", "client:producer-id=8");

        restartMovedClients();
        assertThat(cluster.checkBeforeUndo(ProvisionNodes.class)).isEmpty();
    }

    @Test
    void clientsThatReturnAtTheGateRaiseNoObjection() {
        cluster.checkBeforeUndo(LeaveClients.class);
        cluster.producers.put("8", 2L);
        restartMovedClients();
        cluster.checkBeforeUndo(MovePartitions.class);

        assertThat(cluster.checkBeforeUndo(ProvisionNodes.class)).isEmpty();
    }

    @Test
    void aFailedReadDelaysOnlyTheStopOfTheNewBrokers() {
        cluster.checkBeforeUndo(LeaveClients.class);
        cluster.isUnreachable = true;

        assertThat(cluster.checkBeforeUndo(LeaveClients.class)).isEmpty();
        assertThat(cluster.checkBeforeUndo(MovePartitions.class)).isEmpty();
        assertThatThrownBy(() -> cluster.checkBeforeUndo(ProvisionNodes.class))
                .isInstanceOf(UnreachableKafkaException.class);
    }

    private void restartMovedClients() {
        cluster.members.set(1, new GroupMember("returned", "billing", "orders", "b"));
        cluster.producers.put("9", 1L);
    }
}
