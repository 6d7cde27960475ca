package io.convoy.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.Trace;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Abandons a run in each phase. The operator plans again, and the next run must finish the move under all invariants. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class FollowUpRunTest {

    private static final String CASSANDRA = "cassandra-add-datacenter seed 1";
    private static final String KRAFT =
            "kafka-shared-kraft seed 1 version=4.3.1 region=elsewhere megabytes=600 throttle=20MiB";

    @Test
    void aCassandraMoveIsFinishedFromEachPhase() {
        abandonAtEach(
                CASSANDRA,
                "settle-system_auth",
                "provision-new1 +30s",
                "repair-system_auth",
                "rebuild-new1 +60s",
                "verify-new1",
                "prove-no-clients-old1",
                "decommission-127.0.1.2",
                "check-seeds");
        abandonAtEach(
                "cassandra-add-datacenter seed 2 transactions=yes keyspaces=2 keepOldData=7d new-addresses=assigned",
                "finish-transactions",
                "withdraw-data2",
                "withdraw-system_auth");
        abandonAtEach("cassandra-add-datacenter seed 3 datacenters=2", "withdraw-system_auth");
    }

    @Test
    void aKraftMoveIsFinishedFromEachPhase() {
        abandonAtEach(
                KRAFT,
                "provision-new +90s",
                "delete-probe-topic",
                "move-partitions +90s",
                "point-of-no-return",
                "retire-old +1s",
                "leave-old");
        abandonAtEach(
                "kafka-shared-kraft seed 2 controllers=dedicated",
                "provision-new",
                "share-votes",
                "retire-controllers-old +2s");
    }

    @Test
    void aZooKeeperMoveIsFinishedFromEachPhase() {
        abandonAtEach(
                "kafka-shared-zookeeper seed 1",
                "join-zookeeper",
                "move-partitions +60s",
                "retire-old +10s",
                "fork-zookeeper +1s");
        abandonAtEach(
                "kafka-shared-zookeeper seed 2 ensemble=own",
                "cutover",
                "promote-zookeeper +1s",
                "retire-zookeeper +10s");
    }

    @Test
    void anAbandonedRollbackIsTurnedForward() {
        finish(CASSANDRA, "at cutover: rollback", "at undo-join-new1 +3s: abandon");
        finish(KRAFT, "at cutover: rollback", "at undo-move-partitions +30s: abandon");
    }

    @Test
    void aFollowUpRunCanBeAbandonedButNotRolledBack() {
        assertThat(finish(KRAFT, "at join-new: abandon", "at cutover: rollback", "at leave-old: abandon"))
                .anyMatch(line -> line.contains("follows an abandoned run and cannot be rolled back"));
    }

    @Test
    void aFollowUpRunAsksInsteadOfEmptyingATable() {
        assertThat(finish(
                        "cassandra-add-datacenter seed 2 tables=3",
                        "at freeze-schema: abandon",
                        "at verify-new1: reboot for=4h side=new"))
                .anyMatch(line -> line.contains("the operator waives [deleted-rows:"));
    }

    private static void abandonAtEach(String move, String... times) {
        Stream.of(times).forEach(time -> finish(move, "at " + time + ": abandon"));
    }

    private static List<String> finish(String move, String... events) {
        Scenario scenario = Scenario.parse(move)
                .withEvents(Stream.of(events).map(Event::parse).toList());
        Simulation.Result result = Simulation.run(scenario);
        List<String> trace = result.trace().stream().map(Trace.Line::text).toList();

        assertThat(result.violation()).as("%s", scenario).isEmpty();
        assertThat(result.end()).as("%s", scenario).isEqualTo("SUCCEEDED");
        assertThat(trace)
                .containsAll(scenario.events().stream()
                        .map(event -> "FAULT " + event)
                        .toList());
        return trace;
    }
}
