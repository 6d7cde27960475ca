package io.convoy.lab.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.lab.files.LabException;
import io.convoy.lab.kafkaclients.ListeningSockets;
import io.convoy.lab.servers.LabCassandraProbe;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A lab's nodes are real Cassandras. */
class LabClusterTrial {

    @Test
    void threeNodesStartTogetherAndSeeEachOther() {
        LabCluster source = TestLab.source();

        for (LabNode node : source.nodes()) {
            assertThat(new LabCassandraProbe(node.address()).readOperationMode())
                    .hasValue("NORMAL");
            assertThat(new LabCassandraProbe(node.address()).readStorageServiceAttribute("LiveNodes"))
                    .hasValueSatisfying(live ->
                            assertThat((List<?>) live).map(Object::toString).containsAll(source.addresses()));
        }
    }

    @Test
    void noTwoNodesHaveTheSameToken() {
        LabCluster source = TestLab.source();

        Map<?, ?> owners =
                (Map<?, ?>) new LabCassandraProbe(source.nodes().get(0).address())
                        .readStorageServiceAttribute("TokenToEndpointMap")
                        .orElseThrow();
        for (LabNode node : source.nodes()) {
            assertThat(Collections.frequency(owners.values(), node.address())).isEqualTo(4);
        }
    }

    @Test
    void aKilledNodeComesBackOnItsData() {
        LabCluster source = TestLab.source();
        LabNode third = source.requireNode("dc-old-3");
        Object before = new LabCassandraProbe(third.address())
                .readStorageServiceAttribute("LocalHostId")
                .orElseThrow();

        third.kill();
        assertThat(third.isRunning()).isFalse();
        source.startNode(third);

        assertThat(new LabCassandraProbe(third.address()).readStorageServiceAttribute("LocalHostId"))
                .hasValue(before);
    }

    @Test
    void aFrozenNodeDoesNotAnswerUntilItIsThawed() {
        LabNode third = TestLab.source().requireNode("dc-old-3");

        third.freeze();
        assertThat(new LabCassandraProbe(third.address()).readOperationMode()).isEmpty();
        assertThat(third.isRunning()).isTrue();
        third.thaw();

        third.awaitReady(Duration.ofSeconds(30));
    }

    @Test
    void aNodeListensOnItsOwnAddressOnly() throws Exception {
        LabNode first = TestLab.source().requireNode("dc-old-1");

        assertThat(ListeningSockets.listFor(first.pid().orElseThrow()))
                .containsExactlyInAnyOrder("127.11.1.1:9042", "127.11.1.1:7000", "127.11.1.1:7199");
    }

    @Test
    void aTakenPortIsNamedBeforeTheStart() {
        LabNode running = TestLab.source().requireNode("dc-old-1");
        DatacenterLayout same = DatacenterLayout.firstDatacenter("rival", "dc1", "127.11.1", 1);
        LabCluster rival = TestLab.lab().defineCassandraCluster(same.cluster(), same.orders());

        assertThatThrownBy(rival::start)
                .isInstanceOf(LabException.class)
                .hasMessageContaining(running.address() + ":9042");
        rival.nodes().forEach(LabNode::retire);
    }
}
