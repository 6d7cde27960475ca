package io.convoy.kafka.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.HostileServer;
import io.convoy.HostileServer.Behaviour;
import io.convoy.inventory.model.KafkaSecurity;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Whatever listens where a broker should be, whoever asks it is told soon that it is none. */
class HostileKafkaTest {

    private final KafkaConnections connections = new KafkaConnections(Map.of());

    /** All at once, since each is waited for as long as a broker is. */
    @Test
    void nothingIsReadThereAndNobodyWaitsForEver() {
        Map<Behaviour, CompletableFuture<Void>> looks = new EnumMap<>(Behaviour.class);
        for (Behaviour manner : Behaviour.values()) {
            looks.put(manner, CompletableFuture.runAsync(() -> look(manner), task -> new Thread(task).start()));
        }

        looks.forEach((manner, look) -> assertThat(look).as("%s", manner).succeedsWithin(2, TimeUnit.MINUTES));
    }

    private void look(Behaviour manner) {
        try (HostileServer server = new HostileServer(manner)) {
            KafkaConnection connection =
                    new KafkaConnection("access", "127.0.0.1:" + server.port(), Optional.empty(), KafkaSecurity.NONE);
            assertThatThrownBy(() -> connections.withTemporaryConnection(connection, LiveCluster::readState))
                    .isInstanceOf(UnreachableKafkaException.class);
        }
    }
}
