package io.convoy.engine.cassandra.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.CassandraStep.CheckUnusedKeyspaces;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.Undo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnusedKeyspacesTest {

    private static final CheckUnusedKeyspaces CHECK =
            new CheckUnusedKeyspaces("dc_new", List.of("shop"), Duration.ofSeconds(10), Optional.empty());
    private static final ChangePlan PLAN = RunRig.plan(
            new ClusterName("orders"),
            Stream.<Step>of(
                            CHECK,
                            new SetReplication("shop", Replication.perDatacenter(Map.of("dc_old", 2, "dc_new", 2))),
                            new RebuildDatacenter("dc_new", "dc_old", List.of("shop"), 1))
                    .map(step -> RunRig.step(step.tag(), step, Undo.none("")))
                    .toList());

    private final FakeClients cluster = new FakeClients();
    private final CheckUnusedKeyspacesHandler handler = new CheckUnusedKeyspacesHandler(cluster);

    @Test
    void onlyClientsOfTheKeyspaceHoldItsReplicasBack() {
        assertThat(poll(0)).isInstanceOf(Outcome.Waiting.class);
        cluster.newNode.countReads(1);
        assertThat(FakeClients.objectionNames(poll(10))).containsExactly("early-reads:shop");

        cluster.newNode.reads.put("shop2.orders", 50L);
        cluster.oldNode.countReads(50);
        assertThat(poll(10)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void oldRequestsOfANodeThatWasDownAtFirstOnlyRestartTheWatch() {
        cluster.newNode.countReads(5);
        cluster.newNode.failure = Optional.of("no answer");
        cluster.newNode.isDown = true;
        poll(0);
        cluster.newNode.failure = Optional.empty();

        assertThat(poll(10)).isInstanceOf(Outcome.Waiting.class);
        assertThat(poll(10)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void neitherAnUnreadNorARestartedNodeHidesAClient() {
        cluster.newNode.countReads(5);
        poll(0);
        cluster.newNode.failure = Optional.of("no answer");
        assertThat(poll(10)).isNotInstanceOf(Outcome.Done.class);

        cluster.newNode.failure = Optional.empty();
        cluster.newNode.startMillis++;
        assertThat(FakeClients.objectionNames(poll(10))).containsExactly("early-reads:shop");
    }

    @Test
    void aLaterClientStopsTheChangeOfReplicationOrIsReportedDuringTheCopy() {
        poll(0);
        poll(10);
        cluster.newNode.countScan();
        Position change = new Position(PLAN, 1, RunState.Direction.FORWARD);
        assertThat(handler.check(change, cluster.contextAfter(3600))).isPresent();
        assertThat(handler.check(change, cluster.contextAfter(10))).isEmpty();

        Position copy = new Position(PLAN, 2, RunState.Direction.FORWARD);
        assertThat(TestChecks.poll(handler, copy, cluster.contextAfter(10))).isEmpty();
        cluster.newNode.countReads(1);
        assertThat(TestChecks.poll(handler, copy, cluster.contextAfter(10)))
                .containsInstanceOf(Outcome.NeedsOperator.class);
    }

    @Test
    void clientsOfExistingReplicasAreReportedWithoutDelayingTheCopy() {
        CheckUnusedKeyspaces check =
                new CheckUnusedKeyspaces("dc_new", CHECK.keyspaces(), CHECK.apart(), Optional.of(CHECK.keyspaces()));
        handler.advance(check, cluster.contextAfter(0));
        cluster.newNode.countReads(1);

        assertThat(handler.advance(check, cluster.contextAfter(10))).isInstanceOf(Outcome.Done.class);
        assertThat(TestChecks.poll(handler, new Position(PLAN, 2, RunState.Direction.FORWARD), cluster.contextAfter(10))
                        .map(FakeClients::objectionNames))
                .contains(List.of("early-reads:shop"));
    }

    private Outcome poll(long afterSeconds) {
        return handler.advance(CHECK, cluster.contextAfter(afterSeconds));
    }
}
