package io.convoy.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.inventory.model.Endpoint;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RingMembershipTest {

    private static final Ring RING = new Ring(
            "orders",
            "Murmur3Partitioner",
            List.of(
                    peer("10.0.0.1", "id-1", "us-east-1"),
                    peer("10.0.0.2", "id-2", "us-east"),
                    peer("203.0.113.3", "id-3", "us-east")),
            "ring");

    @Test
    void aNodeIsFoundByItsAddressWhateverItsDatacenterIsCalled() {
        assertThat(members(List.of(), "10.0.0.2")).containsExactly("10.0.0.2");
    }

    @Test
    void aNodeIsFoundByItsHostIdWhateverItsAddressInTheRing() {
        assertThat(members(List.of("id-3"), "10.0.0.3")).containsExactly("203.0.113.3");
    }

    @Test
    void nodesWithoutAddressesAreFoundByTheirDatacenter() {
        assertThat(members(List.of(), "")).containsExactly("10.0.0.1");
    }

    @Test
    void nodesThatHaveLeftAreNotFound() {
        assertThat(members(List.of("id-9"), "10.0.0.9")).isEmpty();
    }

    private static List<String> members(List<String> hostIds, String address) {
        Optional<String> known = Optional.of(address).filter(text -> !text.isEmpty());
        PlannedNode node = new PlannedNode("orders-1", "r1", known, Optional.empty(), Optional.empty());
        RetireNodes step = new RetireNodes("us-east-1", "cassandra", "5.0.9", List.of(node));
        return RingMembership.findMembersInRing(RING, step, hostIds).stream()
                .map(Peer::address)
                .toList();
    }

    private static Peer peer(String address, String hostId, String datacenter) {
        return new Peer(address, new Endpoint(address, 9042), hostId, datacenter, "r1", "5.0.9", "v1", 16);
    }
}
