package io.convoy.kafka.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.execution.run.Outcome;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaView.LiveBroker;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.plan.model.PlannedNode;
import io.convoy.provision.ProvisionState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokerMembershipTest {

    @Test
    void aNodeThatWasMadeAnewIsKnownByTheNumberThatItHasNowToo() {
        LiveBrokers alive = new LiveBrokers(
                "payments",
                List.of(
                        new LiveBroker(new BrokerId(4), "10.0.0.4", 9092, Optional.empty()),
                        new LiveBroker(new BrokerId(7), "10.0.0.1", 9092, Optional.empty())));

        assertThat(BrokerMembership.ids(List.of(node("10.0.0.1", 1), node("10.0.0.2", 2)), alive))
                .containsExactlyInAnyOrder(1, 2, 7);
    }

    @Test
    void aBrokerThatIsDownAndHasReplicasStaysWithThoseThatStay() {
        LiveBrokers alive = new LiveBrokers(
                "payments", List.of(new LiveBroker(new BrokerId(4), "10.0.0.4", 9092, Optional.empty())));

        assertThat(LateReplicas.staying(Set.of(1, 2), alive, Set.of(new BrokerId(1), new BrokerId(4), new BrokerId(5))))
                .containsExactly(4, 5);
    }

    @Test
    void whoeverStopsControllersIsToldTo() {
        assertThat(LateVotes.stopping(new ProvisionState.Underway("Stop c1 and keep its data")))
                .contains(": Stop c1 and keep its data");
        assertThat(LateVotes.stopping(new ProvisionState.Stopped("10.0.0.1"))).isEmpty();
    }

    @Test
    void aLargeClusterIsLookedAtLessOftenWhileItsBrokersStop() {
        Outcome stopping = Outcome.waiting("Brokers stop", Duration.ofMillis(500));

        assertThat(BrokerMembership.paced(stopping, 4)).isEqualTo(stopping);
        assertThat(BrokerMembership.paced(stopping, 120))
                .isEqualTo(Outcome.waiting("Brokers stop", Duration.ofSeconds(15)));
    }

    private static PlannedNode node(String address, int number) {
        return new PlannedNode("old-" + number, "r1", Optional.of(address), Optional.empty(), Optional.of(number));
    }
}
