package io.convoy.engine.kafka.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Refusal;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.planning.SecuredListeners;
import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Fleet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Discovery reads a real broker, with a login and without. */
@Timeout(300)
@Tag("kafka")
class KafkaDiscoveryIT {

    private static KafkaRig rig;

    @BeforeAll
    static void startTheSource() throws Exception {
        KafkaClusterPair.startSource();
        KafkaClusterPair.createTopic("payments", 2, Map.of());
        rig = new KafkaRig(KafkaClusterPair.SOURCE, KafkaClusterPair.DESTINATION);
    }

    @AfterAll
    static void end() {
        rig.close();
        KafkaClusterPair.deleteNodes();
    }

    @Test
    void aRunningClusterReadsBackAsAnInventoryFile() {
        Access open = new Access(
                List.of(Endpoint.parse(KafkaClusterPair.SOURCE.bootstrapServers())),
                Optional.empty(),
                Optional.empty());

        for (Access way : List.of(open, KafkaClusterPair.LISTENERS.scramAccess(SecuredListeners.LOGIN))) {
            Cluster found = new KafkaDiscovery(rig.connections()).discoverCluster(way);

            assertThat(found.version()).matches("\\d\\.\\d+");
            assertThat(found.labels()).containsEntry("topics", "1").containsKeys("groups", "partitions", "controllers");
            assertThat(found.datacenters().get(0).nodeCount()).isEqualTo(1);
            String yaml = InventoryExport.toYaml(new Fleet("found", List.of(found)));
            assertThat(new InventoryReader(ByteSize.parse("1MiB"))
                            .readFleet(yaml.getBytes(UTF_8), ImportFormat.YAML, "")
                            .clusters())
                    .containsExactly(found);
        }
    }

    @Test
    void anUnreachableAddressIsRefusedAndNamed() {
        Endpoint unreachable = new Endpoint("127.22.1.1", 1);

        assertThatThrownBy(() -> new KafkaDiscovery(rig.connections())
                        .discoverCluster(new Access(List.of(unreachable), Optional.empty(), Optional.empty())))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining(unreachable.toString());
    }
}
