package io.convoy.engine.cassandra.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.streams.PullPair;
import io.convoy.engine.cassandra.streams.RebuildNodes;
import io.convoy.engine.cassandra.streams.ReplicaRing;
import io.convoy.engine.cassandra.streams.SimulatedRing;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PullPlannerTest {

    @ParameterizedTest
    @ValueSource(longs = {0, 100L << 30, 1L << 40})
    void theBatchesCoverTheRangesOfEachPairExactlyOnce(long bytesPerNode) {
        SimulatedRing.Layout layout = new SimulatedRing.Layout(5, 4, 3);
        SimulatedRing ring = new SimulatedRing(layout, layout, new Random(1));
        RebuildNodes nodes = ring.rebuildNodes();
        List<PullPair> pairs = PullPair.assign(
                        new ReplicaRing(3, 3, ring.defaultAssignment(3, 3).ranges()), nodes, nodes.sources(), false)
                .orElseThrow();

        List<RepairCommand> commands = IntStream.range(0, PullJob.countBatches(bytesPerNode))
                .mapToObj(batch -> new PullJob(
                        new WriteFlow("old", "new"),
                        "shop",
                        List.of("rows"),
                        bytesPerNode,
                        false,
                        Set.of(),
                        64,
                        batch,
                        Optional.empty()))
                .flatMap(job -> PullPlanner.planCommands(job, pairs, new RepairSize(bytesPerNode, 1)).stream())
                .toList();

        assertThat(commands).extracting(RepairCommand::coordinator).hasSameElementsAs(nodes.targets());
        for (PullPair pair : pairs) {
            Map<String, String> endsByStart = commands.stream()
                    .filter(command -> command.nodes().equals(Set.of(pair.target(), pair.source())))
                    .flatMap(command -> command.ranges().stream())
                    .collect(Collectors.toMap(TokenRange::left, TokenRange::right));
            for (TokenRange range : pair.ranges()) {
                String token = range.left();
                while (!token.equals(range.right())) {
                    token = Objects.requireNonNull(endsByStart.remove(token), "A gap in " + range);
                }
            }
            assertThat(endsByStart).isEmpty();
        }
    }

    /** Each side has six nodes of 2 TB with 256 tokens, and three replicas. */
    @ParameterizedTest
    @CsvSource({"10, 4096", "200, 256", "800, 64"})
    void manyTablesGetFewerSectors(int tables, int sectors) {
        assertThat(PullJob.chooseSectors(12 * 256, 0.5, tables, 1_900_000_000_000L))
                .isEqualTo(sectors);
    }
}
