package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The invariants must blame a move for what it does, and not for what faults do alone. */
class DataInvariantsTest {

    private final SimulatedCluster cluster = new SimulatedCluster(ClusterShape.TINY, new Random(1));
    private final ServerRing ring = cluster.ring;
    private final DataInvariants invariants = new DataInvariants(cluster, keyspace -> false);
    private final SampleRow row;

    DataInvariantsTest() {
        VirtualTime.reset();
        for (int node = 1; node <= 6; node++) {
            ring.join("127.0.1." + node, node <= 3 ? "old1" : "new1", "r1", List.of(String.valueOf(node)));
        }
        ring.replicate("shop", TestClusters.perDatacenter("old1", 3));
        row = cluster.rows.load(ring.createTable("shop", "carts", 1, SimulatedCluster.DEFAULT_GC_GRACE), 3);
        cluster.clients.start("old1", "old1");
        invariants.check();
        ring.replicate("shop", TestClusters.perDatacenter("old1", 3, "new1", 3));
    }

    @Test
    void clientsMustNotMoveToARowThatOnlyOneReplicaHas() {
        copyTo(1);
        assertThatThrownBy(this::moveClients).hasMessageStartingWith("durability/unreadable");
    }

    @Test
    void aQuorumServesTheClientsButMustNotReplaceThreeCompleteReplicas() {
        copyTo(2);
        moveClients();
        assertThatThrownBy(this::withdrawOldReplicas).hasMessageStartingWith("protection/worse-replica");
    }

    @Test
    void aDeletionThatTheNewSideHasLostMustNotComeBackAtTheCutover() {
        copyTo(3);
        write(Cell.Kind.TOMBSTONE, "old1");
        cutPowerOfNewSide();
        assertThatThrownBy(this::moveClients).hasMessageStartingWith("integrity/resurrected");
    }

    @Test
    void aPowerFailureUnderTheClientsIsExcusedButDeletingTheLastCopyIsNot() {
        copyTo(3);
        moveClients();
        write(Cell.Kind.VALUE, "new1");
        cutPowerOfNewSide();
        assertThatThrownBy(this::withdrawOldReplicas).hasMessageStartingWith("durability/destroyed");
    }

    @Test
    void aSyncedWriteSurvivesAPowerFailure() {
        write(Cell.Kind.VALUE, "old1");
        VirtualTime.spend(Duration.ofSeconds(10));
        cutPowerOfNewSide();
        assertThat(ring.members).extracting(row::readOn).containsOnly(row.acknowledged);
    }

    @Test
    void aDeletionIsExcusedIfAFaultDestroysAllItsTombstones() {
        deleteBeforePowerFailureOf(ring.members);

        assertThatCode(() -> copyToAll(new Cell(1, Cell.Kind.VALUE))).doesNotThrowAnyException();
    }

    @Test
    void aDeletionIsNotExcusedWhileOneTombstoneSurvives() {
        deleteBeforePowerFailureOf(ring.members.subList(0, 5));

        assertThatThrownBy(() -> copyToAll(new Cell(1, Cell.Kind.VALUE)))
                .hasMessageStartingWith("integrity/resurrected");
    }

    @Test
    void anEarlierTombstoneOnAQuorumHidesADeletedRow() {
        deleteTwiceAndCopyFirstTombstoneTo(2);

        assertThatCode(this::moveClients).doesNotThrowAnyException();
    }

    @Test
    void anEarlierTombstoneOnOneReplicaHidesNothing() {
        deleteTwiceAndCopyFirstTombstoneTo(1);

        assertThatThrownBy(this::moveClients).hasMessageStartingWith("integrity/resurrected");
    }

    @Test
    void aDeletionPastTheHintWindowMustArriveBeforeTheWithdrawal() {
        deletePastHintWindow();
        deliverHints();

        assertThatThrownBy(this::withdrawOldReplicas).hasMessageStartingWith("integrity/resurrected");
    }

    @Test
    void aHintAfterTheWithdrawalMustNotBringBackWhatTheOldReplicasHadDeleted() {
        deletePastHintWindow();
        withdrawOldReplicas();

        assertThatThrownBy(this::deliverHints).hasMessageStartingWith("integrity/resurrected");
    }

    @Test
    void aCrashAndAHintBringADeletedRowBackWithoutAnyMove() {
        ring.replicate("shop", TestClusters.perDatacenter("old1", 3));
        row.cells.clear();
        List<Server> nodes = ring.listMembers("old1");
        cluster.stop(nodes.get(2));
        write(Cell.Kind.VALUE, "old1");
        cluster.clients.write(row, Cell.Kind.TOMBSTONE, nodes.get(1), false);
        invariants.check();
        cluster.rows.loseUnsyncedWrites(nodes.get(1));
        cluster.hints.loseUnflushed(nodes.get(1));
        invariants.check();
        cluster.resume(nodes.get(2));

        deliverHints();

        assertThat(nodes)
                .extracting(node -> row.readOn(node).kind())
                .containsExactly(Cell.Kind.TOMBSTONE, Cell.Kind.ABSENT, Cell.Kind.VALUE);
    }

    @Test
    void aStaleHintInAnotherDatacenterExcusesNothing() {
        ring.partitionedSince = VirtualTime.now();
        write(Cell.Kind.VALUE, "old1");
        Cell value = row.acknowledged;
        VirtualTime.spend(Duration.ofHours(4));
        write(Cell.Kind.TOMBSTONE, "old1");
        deliverHints();
        row.cells.clear();

        assertThatThrownBy(() -> copyToAll(value)).hasMessageStartingWith("integrity/resurrected");
    }

    private void deletePastHintWindow() {
        copyTo(3);
        moveClients();
        write(Cell.Kind.TOMBSTONE, "new1");
        ring.partitionedSince = VirtualTime.now();
        write(Cell.Kind.VALUE, "old1");
        VirtualTime.spend(Duration.ofHours(4));
        write(Cell.Kind.TOMBSTONE, "old1");
    }

    private void deliverHints() {
        ring.partitionedSince = Instant.MAX;
        cluster.hints.scheduleDelivery();
        Instant deliveredAt = VirtualTime.now().plusSeconds(10);
        VirtualTime.advanceTo(() -> deliveredAt);
        invariants.check();
    }

    private void deleteBeforePowerFailureOf(List<Server> victims) {
        row.cells.clear();
        write(Cell.Kind.TOMBSTONE, "old1");
        victims.forEach(cluster.rows::loseUnsyncedWrites);
        invariants.check();
    }

    private void copyToAll(Cell cell) {
        ring.members.forEach(server -> cluster.rows.store(row, server, cell));
        invariants.check();
    }

    private void deleteTwiceAndCopyFirstTombstoneTo(int replicas) {
        copyTo(3);
        write(Cell.Kind.TOMBSTONE, "old1");
        cutPowerOfNewSide();
        copyTo(replicas);
        VirtualTime.spend(Duration.ofSeconds(10));
        write(Cell.Kind.TOMBSTONE, "old1");
        cutPowerOfNewSide();
    }

    private void copyTo(int replicas) {
        ring.listMembers("new1").stream()
                .limit(replicas)
                .forEach(server -> cluster.rows.store(row, server, row.acknowledged));
        invariants.check();
    }

    private void write(Cell.Kind kind, String datacenter) {
        cluster.clients.write(row, kind, ring.listMembers(datacenter).get(0), false);
        invariants.check();
    }

    private void cutPowerOfNewSide() {
        ring.listMembers("new1").forEach(cluster.rows::loseUnsyncedWrites);
        invariants.check();
    }

    private void moveClients() {
        cluster.clients.start("old1", "new1");
        invariants.check();
    }

    private void withdrawOldReplicas() {
        ring.replicate("shop", TestClusters.perDatacenter("new1", 3));
        invariants.check();
    }
}
