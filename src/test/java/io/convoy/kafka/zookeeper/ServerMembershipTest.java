package io.convoy.kafka.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.kafka.model.EnsembleConfig;
import io.convoy.plan.model.PlannedNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServerMembershipTest {

    private static final EnsembleConfig CONFIG = EnsembleConfig.parse("""
            server.1=10.0.0.1:2888:3888:participant;10.0.0.1:2181
            server.2=10.0.0.2:2888:3888:observer;10.0.0.2:2181
            version=100000002""");

    @Test
    void aServerThatVotesIsFoundAndAnObserverIsNot() {
        assertThat(ZooKeeperMembership.findVoter(CONFIG, List.of(node("10.0.0.2"), node("10.0.0.9"))))
                .isEmpty();
        assertThat(ZooKeeperMembership.findVoter(CONFIG, List.of(node("10.0.0.2"), node("10.0.0.1"))))
                .hasValue(node("10.0.0.1"));
    }

    @Test
    void aServerThatTheInventoryCallsOtherwiseIsFoundByItsNumber() {
        PlannedNode voter = new PlannedNode("zk", "r1", Optional.of("zk-1.test"), Optional.empty(), Optional.of(1));
        PlannedNode observer = new PlannedNode("zk", "r1", Optional.of("zk-2.test"), Optional.empty(), Optional.of(2));

        assertThat(ZooKeeperMembership.findVoter(CONFIG, List.of(observer, voter)))
                .hasValue(voter);
        assertThat(ZooKeeperMembership.findVoter(CONFIG, List.of(observer))).isEmpty();
    }

    private static PlannedNode node(String address) {
        return new PlannedNode("zk", "r1", Optional.of(address), Optional.empty(), Optional.empty());
    }
}
