package io.convoy.engine.cassandra.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RepairCommandPlannerTest {

    private static final long GIBIBYTE = 1L << 30;

    @Test
    void inASmallClusterOneCommandDoesEverything() {
        List<RepairCommand> commands =
                RepairCommandPlanner.planCommands("orders", ring(12, 3), nodes(3), new RepairSize(GIBIBYTE, 5));

        assertThat(commands).singleElement().satisfies(command -> {
            assertThat(command.ranges()).hasSize(12);
            assertThat(command.nodes()).hasSize(3);
        });
    }

    @Test
    void inALargeClusterSmallCommandsCoverEveryRangeOnceOnOneOfItsReplicas() {
        List<OwnedRange> ring = ring(600, 100);

        List<RepairCommand> commands =
                RepairCommandPlanner.planCommands("orders", ring, nodes(100), new RepairSize(1_000 * GIBIBYTE, 20));

        assertThat(commands.stream().flatMap(command -> command.ranges().stream()))
                .containsExactlyInAnyOrderElementsOf(
                        ring.stream().map(OwnedRange::range).toList());
        assertThat(commands)
                .allMatch(command -> command.treeCount() <= RepairSize.MAX_TREES_PER_COMMAND)
                .allMatch(command -> command.bytesPerNode() <= RepairSize.MAX_BYTES_PER_COMMAND);
        commands.forEach(command -> assertThat(
                        ring.stream().filter(owned -> command.ranges().contains(owned.range())))
                .allMatch(owned -> owned.replicas().contains(command.coordinator())));
    }

    @Test
    void aHugeRangeIsSplitIntoConsecutiveSubranges() {
        List<OwnedRange> wrapping = List.of(
                new OwnedRange(new TokenRange("9000000000000000000", "-9000000000000000000"), List.of("n0", "n1")));
        RepairSize size = new RepairSize(4_000 * GIBIBYTE, 1);

        List<TokenRange> pieces = RepairCommandPlanner.planCommands("orders", wrapping, nodes(2), size).stream()
                .flatMap(command -> command.ranges().stream())
                .toList();

        assertThat(pieces).hasSizeGreaterThan(10);
        assertThat(pieces.get(0).left()).isEqualTo("9000000000000000000");
        assertThat(pieces.get(pieces.size() - 1).right()).isEqualTo("-9000000000000000000");
        IntStream.range(1, pieces.size()).forEach(i -> assertThat(pieces.get(i).left())
                .isEqualTo(pieces.get(i - 1).right()));
        assertThat(pieces).allMatch(piece -> size.estimateBytesIn(piece) <= RepairSize.MAX_BYTES_PER_COMMAND);
    }

    @Test
    void largeCommandsUseTheirNodesExclusivelyAndSmallOnesShareThem() {
        RepairLoadTracker loads = new RepairLoadTracker(RepairCommand.Kind.REPAIR);
        loads.add(command(3 * GIBIBYTE, "a", "b", "c"));

        assertThat(loads.canAdmit(command(2 * GIBIBYTE, "c", "d", "e"))).isFalse();
        assertThat(loads.canAdmit(command(GIBIBYTE / 2, "c", "d", "e"))).isTrue();
        assertThat(loads.canAdmit(command(100 * GIBIBYTE, "d", "e", "f"))).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"REPAIR", "PULL"})
    void aNodeCoordinatesOnlyOneRealRepairAtATime(RepairCommand.Kind kind) {
        RepairLoadTracker loads = new RepairLoadTracker(kind);
        loads.add(command(0, "a", "b", "c"));

        assertThat(loads.canAdmit(command(0, "a", "b", "c"))).isFalse();
        assertThat(loads.canAdmit(command(0, "b", "a", "c"))).isTrue();
    }

    private static RepairCommand command(long bytes, String... nodes) {
        return new RepairCommand(nodes[0], "orders", List.of(), Set.of(nodes), bytes, 6);
    }

    private static Set<String> nodes(int count) {
        return IntStream.range(0, count).mapToObj(i -> "n" + i).collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<OwnedRange> ring(int ranges, int nodes) {
        long width = Long.divideUnsigned(-1, ranges);
        List<OwnedRange> ring = IntStream.range(0, ranges)
                .mapToObj(i -> new OwnedRange(
                        new TokenRange(token(i, width), token(i + 1, width)),
                        List.of("n" + i % nodes, "n" + (i + 1) % nodes, "n" + (i + 2) % nodes)))
                .toList();
        assertThat(new HashSet<>(ring)).hasSize(ranges);
        return ring;
    }

    private static String token(int number, long width) {
        return String.valueOf(Long.MIN_VALUE + number * width);
    }
}
