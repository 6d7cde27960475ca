package io.convoy.engine.cassandra.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.inventory.model.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckFilesHandlerTest {

    @Test
    void onlyOneRackChecksItsFilesAtATime() {
        List<Peer> open =
                List.of(peer("10.0.0.1", "b"), peer("10.0.0.2", "a"), peer("10.0.0.3", "b"), peer("10.0.0.4", "a"));

        assertThat(CheckFilesHandler.selectNextRack(open))
                .extracting(Peer::address)
                .containsExactly("10.0.0.2", "10.0.0.4");
        assertThat(CheckFilesHandler.selectNextRack(List.of())).isEmpty();
    }

    @Test
    void eachDatacenterChecksItsOwnNextRack() {
        Peer first = peer("10.0.0.1", "a");
        Peer other = new Peer("10.0.1.1", new Endpoint("10.0.1.1", 9042), "id", "old2", "b", "5.0.9", "v1", 16);

        assertThat(CheckFilesHandler.selectNextRack(List.of(first, peer("10.0.0.2", "b"), other)))
                .containsExactly(first, other);
    }

    private static Peer peer(String address, String rack) {
        return new Peer(address, new Endpoint(address, 9042), address, "old", rack, "5.0.9", "v1", 16);
    }
}
