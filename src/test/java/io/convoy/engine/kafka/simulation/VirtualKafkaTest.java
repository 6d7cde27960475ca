package io.convoy.engine.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.Trace;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Chosen;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the simulated cluster, and the invariants about records that others usually precede in a search. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class VirtualKafkaTest {

    @Test
    void theSimulationKeepsKafkasContract() throws Exception {
        BusyKafkaWorld world = new BusyKafkaWorld(3, 20, ByteSize.parse("1MiB"), 1);

        new KafkaContract(world.beans.get(KafkaConnections.class), world.cluster()).verify();
    }

    @Test
    void aLeaderWithoutItsTailLosesRecordsAlthoughLaterOnesReuseTheOffsets() {
        WrittenCluster cluster = new WrittenCluster();
        cluster.partition.logs.truncate(cluster.partition.leader, 0);
        cluster.runClients(Duration.ofHours(1));

        assertThatThrownBy(cluster.invariants::check).hasMessageStartingWith("durability/lost-records");
    }

    @Test
    void aGroupSkipsRecordsThatExpireBeforeItReadsThem() {
        WrittenCluster cluster = new WrittenCluster();
        cluster.partition.logs.append(
                cluster.partition.leader, cluster.partition.inSync, 1, VirtualTime.currentTimeMillis());
        cluster.partition.logs.applyRetention(0);
        cluster.runClients(Duration.ofMinutes(1));

        assertThatThrownBy(cluster.invariants::check).hasMessageStartingWith("integrity/skipped-records");
    }

    /** A healthy cluster whose clients have run for a minute. */
    private static final class WrittenCluster {
        final RandomClients clients;
        final SharedClusterInvariants invariants;
        final VirtualPartition partition;

        WrittenCluster() {
            VirtualTime.reset();
            VirtualKafka kafka = new VirtualKafka(new Random(1));
            clients = new RandomClients(kafka, new Random(1));
            SharedClusterShape shape = new SharedClusterShape(false, new Chosen(Map.of()));
            shape.startServers(kafka, new ConvoyLink());
            shape.startApplications(kafka, clients);
            partition = kafka.getTopic("orders").partitions().get(0);
            invariants = new SharedClusterInvariants(kafka, clients, new Trace());
            runClients(Duration.ofMinutes(1));
            invariants.check();
        }

        void runClients(Duration time) {
            VirtualTime.spend(time);
            clients.advance();
        }
    }
}
