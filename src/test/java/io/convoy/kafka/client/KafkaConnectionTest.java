package io.convoy.kafka.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.inventory.model.KafkaCluster;
import io.convoy.kafka.model.PaymentsClusterFixture;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KafkaConnectionTest {

    @Test
    void aClusterThatHasMovedIsReachedByItsContactPoints() {
        KafkaCluster moving = (KafkaCluster) PaymentsClusterFixture.cluster();
        KafkaCluster moved = new KafkaCluster(
                moving.profile(), moving.datacenters(), moving.access(), Optional.empty(), moving.metadata());

        assertThat(KafkaConnection.forCluster(moved).bootstrap())
                .contains("127.21.1.1")
                .doesNotContain("127.21.2.1");
        assertThat(KafkaConnection.forCluster(moving).bootstrap()).contains("127.21.1.1", "127.21.2.1");
    }
}
