package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks the times and amounts of the model. Each side has two nodes, and each node has all 32 GiB. */
@ExtendWith(OnVirtualTime.class)
class DataVolumeTest {

    private static final long BYTES = 32L << 30;
    private static final String RANGES = "1:2,2:3,3:4,4:1";

    private static final class Nodes {
        final SimulatedCluster cluster =
                new SimulatedCluster(new ClusterShape(1, 3, 1, BYTES, 1, 1, 10_000, false), new Random(1));
        final Server source = cluster.ring.join("127.0.1.1", "old", "r1", List.of("1"));
        final Server other = cluster.ring.join("127.0.1.2", "old", "r1", List.of("2"));
        final Server target = cluster.ring.join("127.0.2.1", "new", "r1", List.of("3"));
        final Server neighbour = cluster.ring.join("127.0.2.2", "new", "r1", List.of("4"));
        final ServerRing.Table table = cluster.ring.createTable("data", "t", BYTES, Duration.ofDays(1));

        static Nodes create() {
            VirtualTime.reset();
            Nodes nodes = new Nodes();
            nodes.cluster.replicas = 2;
            nodes.cluster.ring.replicate("data", TestClusters.perDatacenter("old", 2, "new", 2));
            return nodes;
        }

        Operation<Optional<String>> rebuild() {
            return cluster.streams.rebuild(target, "data", Span.parseAll(RANGES), List.of(source.address));
        }

        int pull(Server sender, String ranges) {
            String hosts = target + "," + sender;
            return cluster.repairs.start(
                    target,
                    "data",
                    Map.of("parallelism", "parallel", "pullRepair", "true", "hosts", hosts, "ranges", ranges));
        }
    }

    @Test
    void oldInconsistenciesAreStreamedOnlyFromAReplicaThatWasNotTheSource() {
        Nodes nodes = Nodes.create();
        nodes.cluster.divergence.wasRepaired = false;
        assertThat(nodes.rebuild()).isNotDone();
        letPass(3_600);

        int first = nodes.pull(nodes.source, RANGES);
        letPass(1_030);
        assertThat(nodes.target.repairs.get(first)).startsWith("COMPLETED");
        assertThat(nodes.cluster.repairs.bytesStreamed).isZero();
        assertThat(nodes.cluster.repairs.countPasses(BYTES)).isBetween(0.49, 0.51);

        int second = nodes.pull(nodes.other, RANGES);
        letPass(1_230);
        assertThat(nodes.target.repairs.get(second)).startsWith("IN_PROGRESS");
        letPass(20);
        assertThat(nodes.target.repairs.get(second)).startsWith("COMPLETED");
        assertThat(nodes.cluster.repairs.bytesStreamed / BYTES).isBetween(0.159, 0.161);
    }

    @Test
    void aPullNeedsOnlyItsTwoHostsAndMissesLaterWrites() {
        Nodes nodes = Nodes.create();
        SampleRows rows = nodes.cluster.rows;
        nodes.cluster.stop(nodes.neighbour);
        Cell cell = rows.createCell(Cell.Kind.VALUE);
        rows.store(rows.findOrAdd(nodes.table, 10), nodes.source, cell);
        nodes.pull(nodes.source, RANGES);
        int interrupted = nodes.pull(nodes.other, RANGES);
        int imprecise = nodes.pull(nodes.source, "1:3");
        rows.store(rows.findOrAdd(nodes.table, 11), nodes.source, cell);
        nodes.cluster.stop(nodes.other);
        letPass(3_600);

        assertThat(rows.listAll().map(row -> row.readOn(nodes.target))).containsExactly(cell, Cell.NONE);
        assertThat(nodes.target.repairs.get(interrupted)).startsWith("FAILED");
        assertThat(nodes.target.repairs.get(imprecise)).startsWith("FAILED");
    }

    /** Each holder has 3 million hints of 200 bytes, and sends a third of 1,024 KiB a second. */
    @Test
    void hintsArriveAtTheThrottle() {
        Nodes nodes = Nodes.create();
        SimulatedCluster cluster = nodes.cluster;
        SampleRow row = cluster.rows.findOrAdd(nodes.table, 10);
        cluster.clients.start("old", "old");
        cluster.stop(nodes.target);
        letPass(600);
        cluster.clients.write(row, Cell.Kind.VALUE, nodes.source, false);
        cluster.resume(nodes.target);

        letPass(1_700);
        assertThat(cluster.hints.listTargetsOf(nodes.source)).containsExactly(nodes.target);
        assertThat(row.readOn(nodes.target)).isEqualTo(Cell.NONE);
        letPass(30);
        assertThat(cluster.hints.listTargetsOf(nodes.source)).isEmpty();
        assertThat(row.readOn(nodes.target)).isEqualTo(row.acknowledged);
        assertThat(nodes.source.counters)
                .containsEntry(Hints.TOTAL, 3_000_001L)
                .containsEntry(Hints.SUCCEEDED, 3_000_001L);
    }

    @Test
    void paxosV2DelaysARebuildUnlessItsRepairIsSkipped() {
        Nodes nodes = Nodes.create();
        PaxosCleanups cleanups = new PaxosCleanups(nodes.cluster);
        nodes.target.settings.put(PaxosCleanups.VARIANT, "v2");
        Operation<Optional<String>> call = cleanups.runBefore(nodes.target, nodes::rebuild);
        assertThat(nodes.cluster.streams.isStreaming()).isFalse();
        letPass(3_600);
        assertThat(call).isCompletedWithValue(Optional.empty());

        nodes.target.attributes.put(PaxosCleanups.SKIPPED_KEYSPACES, "data");
        assertThat(cleanups.runBefore(nodes.target, nodes::rebuild)).isNotDone();
        assertThat(nodes.cluster.streams.isStreaming()).isTrue();
    }

    private static void letPass(long seconds) {
        Instant end = VirtualTime.now().plusSeconds(seconds);
        VirtualTime.advanceTo(() -> end);
    }
}
