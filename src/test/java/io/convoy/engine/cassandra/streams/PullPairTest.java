package io.convoy.engine.cassandra.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PullPairTest {

    private final SimulatedRing ring =
            new SimulatedRing(new SimulatedRing.Layout(6, 8, 3), new SimulatedRing.Layout(7, 4, 2), new Random(1));
    private final RebuildNodes nodes = ring.rebuildNodes();

    @ParameterizedTest
    @CsvSource({"3, 3", "3, 2", "2, 3", "5, 3", "3, 1"})
    void thePairsAreThoseOfTheRebuild(int sourceFactor, int targetFactor) {
        DefaultSourceAssignment rebuild = ring.defaultAssignment(sourceFactor, targetFactor);
        List<String> copied = new ArrayList<>();
        for (String target : nodes.targets()) {
            DefaultNodeReads reads = rebuild.readsOf(target);
            for (int read = 0; read < reads.count(); read++) {
                copied.add(target + rebuild.ranges().get(reads.rangeOf(read)).range() + reads.sourceOf(read));
            }
        }

        assertThat(PullPair.assign(rebuild.ring(), nodes, nodes.sources(), false).orElseThrow().stream()
                        .flatMap(pair -> pair.ranges().stream().map(range -> pair.target() + range + pair.source())))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(copied);
    }

    @Test
    void lostSourcesAreAvoidedWhileTheOthersHaveEveryWrite() {
        Set<String> usable = new HashSet<>(nodes.sources());
        usable.remove("10.0.0.0");
        assertThat(PullPair.assign(ring.replicaRing(3, 3), nodes, usable, false).orElseThrow())
                .extracting(PullPair::source)
                .hasSameElementsAs(usable);

        usable.remove("10.0.0.1");
        assertThat(PullPair.assign(ring.replicaRing(3, 3), nodes, usable, false))
                .isEmpty();
    }
}
