package io.convoy.engine.kafka.cutover;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.clients.ActiveGroups;
import io.convoy.engine.kafka.clients.GroupMember;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.inventory.applications.Application;
import io.convoy.migration.execution.applications.ApplicationStatus.State;
import io.convoy.migration.execution.applications.SplitGate;
import io.convoy.migration.execution.run.Outcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootstrapApplicationProbeTest {

    private final ScriptedClients cluster = new ScriptedClients();
    private final SplitGate gate = new SplitGate(
            new BootstrapApplicationProbe(),
            cluster.notes(),
            "name: billing, groups: billing",
            "name: shop, writes: topic-7");

    @BeforeEach
    void answerWithoutMoving() {
        cluster.members.add(new GroupMember("1", "billing", "rdkafka", "a"));
        cluster.members.add(new GroupMember("2", "undeclared", "rdkafka", "b"));
        cluster.producers.put("7", 1L);
        ActiveGroups.recordOnce(cluster.notes(), () -> cluster.members);
        cluster.pollSplit(gate);
        gate.answer("billing", "shop");
    }

    @Test
    void eachApplicationIsProvenByItsOwnClientsAndAnUnclaimedOneHoldsOnlyTheStep() {
        assertThat(restartBilling()).isEqualTo(State.PROVEN);
        assertThat(gate.stateOf("shop")).isEqualTo(State.ANSWERED);

        cluster.stoppedProducers.add("7");
        assertThat(ScriptedClients.listObjectionNames(cluster.pollSplit(gate))).containsExactly("client:rdkafka");
        assertThat(gate.stateOf("shop")).isEqualTo(State.PROVEN);
        assertThat(gate.statusOf(Application.UNCLAIMED).detail()).contains("group undeclared");

        cluster.members.set(1, new GroupMember("4", "undeclared", "rdkafka", "d"));
        assertThat(cluster.pollSplit(gate)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aGroupThatHasDiedHasNotMoved() {
        cluster.members.remove(0);

        assertThat(ScriptedClients.listObjectionNames(cluster.pollSplit(gate))).contains("application:billing");
    }

    @Test
    void aRestartWithTheOldListIsNoProof() {
        cluster.counters.put("invoices", false);

        assertThat(restartBilling()).isEqualTo(State.ACCEPTED);
        assertThat(ScriptedClients.listObjectionNames(cluster.pollSplit(gate)))
                .doesNotContain("client:invoices", "application:billing");
    }

    @Test
    void unreadRequestCountersAreNoProof() {
        cluster.jmxFailures.add("timed out");

        assertThat(restartBilling()).isEqualTo(State.ACCEPTED);
    }

    @ParameterizedTest
    @CsvSource({"3.9.2, PROVEN", "4.3.1, ACCEPTED"})
    void aNewEpochShowsARestartOnlyBeforeKafka4(String version, State expected) {
        ScriptedClients brokers = new ScriptedClients(PaymentsClusterFixture.clusterOfVersion(version));
        SplitGate split =
                new SplitGate(new BootstrapApplicationProbe(), brokers.notes(), "name: ledger, transactionalIds: '*'");
        brokers.areProducersTransactional = true;
        brokers.producers.put("7/1", 1L);
        brokers.pollSplit(split);
        split.answer("ledger");

        brokers.producers.clear();
        brokers.producers.put("7/2", 1L);
        brokers.pollSplit(split);

        assertThat(split.stateOf("ledger")).isEqualTo(expected);
    }

    private State restartBilling() {
        cluster.members.set(0, new GroupMember("3", "billing", "invoices", "c"));
        cluster.pollSplit(gate);
        return gate.stateOf("billing");
    }
}
