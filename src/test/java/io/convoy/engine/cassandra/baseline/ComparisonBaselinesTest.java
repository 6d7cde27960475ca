package io.convoy.engine.cassandra.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.leases.Lease;
import io.convoy.engine.cassandra.leases.Leases;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ComparisonBaselinesTest {

    private static final ClusterName CLUSTER = new ClusterName("marked");
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    @Inject
    ComparisonBaselines baselines;

    @Inject
    Leases leases;

    @Test
    void theOldestBaselineOfAllKeyspacesIsUsed() {
        HintLossSnapshot early = new HintLossSnapshot(
                NOON,
                Map.of("a", 1L),
                Map.of("10.0.0.1", 2L),
                true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        HintLossSnapshot late = HintLossSnapshot.of(
                NOON.plusSeconds(60),
                Map.of(
                        "a",
                        new HintLossSnapshot.NodeCounters(
                                "10.0.0.2",
                                "old",
                                1,
                                Map.of("10.0.0.1", 2L),
                                true,
                                2,
                                Optional.of(1L),
                                Optional.of(3L),
                                Optional.of(Map.of("10.0.0.9", 4L)))),
                Map.of("old/shop", 7L),
                true);
        baselines.saveBaseline(CLUSTER, "new", Set.of("shop", "billing"), late);
        baselines.saveBaseline(CLUSTER, "new", Set.of("shop"), early);

        assertThat(baselines.findOldestBaseline(CLUSTER, "new", Set.of("shop", "billing")))
                .hasValue(early);
        assertThat(baselines.findOldestBaseline(CLUSTER, "new", Set.of("billing")))
                .hasValue(late);
        assertThat(baselines.findOldestBaseline(CLUSTER, "new", Set.of("billing", "other")))
                .isEmpty();
    }

    @Test
    void theOriginalSettingIsKeptUntilItsLeaseIsReleased() {
        RunId run = new RunId(new UUID(3, 4));
        Lease first = new Lease(run, "10.0.0.1", "limit", "24.0");

        leases.acquireLeases(CLUSTER, List.of(first));
        leases.acquireLeases(CLUSTER, List.of(new Lease(run, "10.0.0.1", "limit", "7.0")));
        assertThat(leases.listLeases(CLUSTER)).containsExactly(first);
        assertThat(leases.listClusters()).contains(CLUSTER);

        leases.releaseLeases(CLUSTER, List.of(first));
        assertThat(leases.listLeases(CLUSTER)).isEmpty();
    }
}
