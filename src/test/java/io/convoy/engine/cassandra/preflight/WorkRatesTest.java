package io.convoy.engine.cassandra.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.model.SampleTopologyBuilder;
import io.convoy.engine.cassandra.model.TestClusters;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkRatesTest {

    private static final WorkRates RATES = WorkRates.DEFAULT;

    @Test
    void aSmallDatasetIsCopiedWithinAMinute() {
        DatacenterMigration small = move(12, "1GiB", "24MiB");

        assertThat(RATES.estimateRebuild(small)).isLessThan(Duration.ofMinutes(1));
    }

    @Test
    void aLargeDatasetIsStreamedByAllNodesAtOnceAndTheTimeDependsOnDataPerNode() {
        DatacenterMigration large = move(100, "10TiB", "24MiB");

        assertThat(RATES.estimateRebuild(large)).isBetween(Duration.ofDays(5), Duration.ofDays(6));
        assertThat(RATES.estimateRebuild(move(3, "8TiB", "24MiB"))).isBetween(Duration.ofDays(4), Duration.ofDays(6));

        assertThat(RATES.explainRebuildEstimate(large)).contains("at most 1000TiB, sent by 100 nodes, each at 24MiB");
    }

    @Test
    void theClustersStreamLimitApplies() {
        assertThat(RATES.estimateRebuild(move(100, "10TiB", "240MiB"))).isLessThan(Duration.ofDays(1));
        assertThat(RATES.estimateRebuild(move(100, "10TiB", "12MiB"))).isGreaterThan(Duration.ofDays(10));
    }

    @Test
    void aLargeNodeIsRoundedUpByAtMostAnEighth() {
        DatacenterMigration large = move(6, "1030GiB", "24MiB");
        Duration exact = Duration.ofSeconds(1030 * 1024 / 24);

        assertThat(RATES.estimateRebuild(large))
                .isBetween(exact, exact.plus(exact.dividedBy(8)))
                .isEqualTo(RATES.estimateRebuild(move(6, "1100GiB", "24MiB")));
    }

    private static DatacenterMigration move(int nodes, String load, String limit) {
        List<RingMember> members = TestClusters.members("dc_old", 1, nodes);
        SampleTopologyBuilder ring =
                SampleTopologyBuilder.healthy().withMembers(members).withStreamLimit(limit);
        members.forEach(member -> ring.changeMember(member.address(), changed -> changed.withLoad(load)));
        return CassandraClusterMigration.of(
                        TestClusters.orders(TestClusters.target(nodes, Optional.of("dc_old"))),
                        Optional.of(ring.build()))
                .firstMigration();
    }

    @Test
    void aPassIsEstimatedWithTheNodesLimitOnlyIfThatIsLower() {
        long bytes = 1L << 40;
        Duration usual = WorkRates.DEFAULT.estimatePulls(bytes);

        assertThat(WorkRates.DEFAULT
                        .withValidationLimit(Optional.of(ByteSize.parse("16MiB")))
                        .estimatePulls(bytes))
                .isEqualTo(usual.multipliedBy(2));
        assertThat(WorkRates.DEFAULT
                        .withValidationLimit(Optional.of(ByteSize.parse("64MiB")))
                        .estimatePulls(bytes))
                .isEqualTo(usual);
    }
}
