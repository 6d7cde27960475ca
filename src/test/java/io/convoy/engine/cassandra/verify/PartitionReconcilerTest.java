package io.convoy.engine.cassandra.verify;

import static io.convoy.engine.cassandra.connection.FakeRing.NEW;
import static io.convoy.engine.cassandra.connection.FakeRing.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.engine.cassandra.baseline.InMemoryComparisonBaselines;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.FakeCassandraConnections;
import io.convoy.engine.cassandra.connection.FakeRing;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.rows.SampleSubrangeProgress;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.run.TestStreams;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Polls a comparison on a fake ring, after it has found a differing row with the token 17. */
class PartitionReconcilerTest {
    private static final Cluster CLUSTER = TestClusters.orders();
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private static final List<String> MISMATCH =
            List.of("COMPLETED", "shop.rows - 1 ranges, 1 sstables, 1KiB bytes", "Mismatching ranges: (16,17]");

    @AutoClose
    private final FakeCassandraConnections connections = new FakeCassandraConnections(CLUSTER);

    private final TestStreams streams = new TestStreams();
    private final FakeRing ring = new FakeRing();
    private final RunNotes notes = JsonNotes.empty();
    private final VerifyDatacenterHandler handler =
            new VerifyDatacenterHandler(connections, new InMemoryComparisonBaselines());
    private final StepMemory<ComparisonMemory> memory = new StepMemory<>(Optional.of(new ComparisonMemory(
            Map.of(),
            Map.of(new TablePart("shop", "rows", new TokenSubrange(0, 99)), SampleSubrangeProgress.withDifferentRow()),
            Map.of(),
            Map.of(),
            NOON)));

    private boolean doNewReplicasDisagree;

    @BeforeEach
    void connect() {
        ring.addNode("127.0.1.2", OLD);
        ring.addNode("127.0.2.2", NEW);
        ring.repairStatus = List.of("COMPLETED", "Previewed data was in sync");
        connections.reconnect(ring, ring.newNode, ReadFaults.none());
    }

    @Test
    void aPartitionOnWhichTheOldReplicasDisagreeIsRepairedAcrossDatacenters() {
        ring.repairStatus = MISMATCH;

        assertThat(pollAndListRepairedDatacenters(NOON)).containsExactly("dc_new,dc_old");
    }

    @Test
    void nothingIsCopiedBetweenDatacentersIfTheOldReplicasAgree() {
        observe();
        doNewReplicasDisagree = true;

        assertThat(pollAndListRepairedDatacenters(NOON)).containsExactly(OLD, NEW);
    }

    @Test
    void aRowThatOnlyAReplacedOldNodeHadIsRestoredFromItsCopy() {
        ring.truncatedMillis = NOON.toEpochMilli();
        replaceOldNode();
        doNewReplicasDisagree = true;

        assertThat(pollAndListRepairedDatacenters(NOON)).containsExactly("dc_new,dc_old");
    }

    @Test
    void aRowOnEveryNewReplicaIsRestoredAfterAReplacement() {
        replaceOldNode();

        assertThat(pollAndListRepairedDatacenters(NOON)).containsExactly("dc_new,dc_old");
    }

    @Test
    void aRowOnEveryNewReplicaIsNotCopiedBackIfItsTableWasTruncated() {
        ring.truncatedMillis = NOON.toEpochMilli();
        replaceOldNode();

        assertThat(pollAndListRepairedDatacenters(NOON)).containsExactly(OLD, NEW);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "-3600, false"})
    void aRestartExplainsNoRowThatTheCopyHadToBring(int writtenAt, boolean isRepairedAcross) {
        observe();
        UnprovenRanges.find(notes).orElseThrow().recordCopyStart(NEW);
        ring.oldNode.startMillis++;
        memory.set(new ComparisonMemory(
                Map.of(),
                Map.of(
                        new TablePart("shop", "rows", new TokenSubrange(0, 99)),
                        SampleSubrangeProgress.withRowOnlyOnTheLeft(NOON.plusSeconds(writtenAt))),
                Map.of(),
                Map.of(),
                NOON));

        assertThat(pollAndListRepairedDatacenters(NOON))
                .isEqualTo(isRepairedAcross ? List.of("dc_new,dc_old") : List.of(OLD, NEW));
    }

    @Test
    void noRepairStartsWhileAJobHasItsTurn() {
        streams.callTime = Optional.empty();
        assertThat(pollAndListRepairedDatacenters(NOON)).isEmpty();

        streams.callTime = Optional.of(Duration.ofMinutes(1));
        assertThat(pollAndListRepairedDatacenters(NOON)).isNotEmpty();
    }

    private void replaceOldNode() {
        observe();
        UnprovenRanges.find(notes).orElseThrow().recordCopyStart(NEW);
        ring.oldNode.startMillis++;
        ring.oldNode.storageId = Optional.of(2L);
    }

    private void observe() {
        ClusterConnections nodes = connections.forCluster(CLUSTER);
        Ring members = Ring.of(nodes);
        UnprovenRanges.observe(
                notes, NodeHintCounts.takeSnapshot(nodes, members.addresses(), NOON, connections.executor()), members);
    }

    @Test
    void aCounterThatMayBeAheadOnTheNewSideReachesTheOldOneOnlyAfterAPassedComparison() {
        ring.hasCounters = true;
        connections.reconnect(ring, ring.newNode, ReadFaults.none());
        ComparisonMemory start = memory.get().orElseThrow();
        assertThat(pollAndListRepairedDatacenters(NOON)).containsExactly(OLD, NEW);

        ring.repairs.clear();
        memory.set(start);
        notes.put(CopyTrust.KEY.child(NEW), new CopyTrust.ComparedKeyspaces(Set.of("shop")));
        assertThat(pollAndListRepairedDatacenters(NOON)).containsExactly("dc_new,dc_old");
    }

    private List<String> pollAndListRepairedDatacenters(Instant now) {
        for (int poll = 0; poll < 6; poll++) {
            if (doNewReplicasDisagree
                    && ring.repairs.stream().anyMatch(options -> NEW.equals(options.get("dataCenters")))) {
                ring.repairStatus = MISMATCH;
            }
            StepContext context = new StepContext(
                            StepDriver.RUN,
                            StepDriver.STEP,
                            Direction.FORWARD,
                            CLUSTER,
                            1,
                            now,
                            now,
                            Optional.empty(),
                            notes)
                    .withStreams(streams);
            assertThat(handler.advance(new VerifyDatacenter(NEW, OLD, List.of("shop")), context, memory))
                    .isInstanceOf(Outcome.Waiting.class);
        }
        List<Map<?, ?>> repairs = ring.repairs.stream()
                .filter(options -> "NONE".equals(options.get("previewKind")))
                .toList();
        assertThat(repairs)
                .allMatch(options ->
                        "16:17".equals(options.get("ranges")) && "rows".equals(options.get("columnFamilies")));
        return repairs.stream()
                .map(options -> String.valueOf(options.get("dataCenters")))
                .toList();
    }
}
