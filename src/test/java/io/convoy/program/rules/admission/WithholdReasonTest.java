package io.convoy.program.rules.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.StoredReasons;
import io.convoy.program.rules.model.LimitBound;
import io.convoy.program.rules.model.LimitMeasure;
import io.convoy.program.rules.selection.Dimension;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Runs keep the words of what withholds them, and are shown to people who may see one cluster only. */
class WithholdReasonTest {

    private static final LimitSlot LIMIT =
            LimitSlot.of(new LimitBound(Dimension.REGION, Optional.empty(), LimitMeasure.CLUSTERS, 3), "aws/us-east-1");

    @Test
    void aLimitThatASoakingClusterUsesNamesTheSoak() {
        assertThat(new WithholdReason.AtLimit(LIMIT, 1, 1, Optional.of(Instant.parse("2027-01-05T09:00:00Z")))
                        .description())
                .contains("soak ends", "2027-01-05");
    }

    @Test
    void reasonsThatRevealOtherClustersAreRecognised() {
        assertThat(StoredReasons.revealsOtherClusters(
                        held("region:aws/us-east-1").description()))
                .isTrue();
        assertThat(StoredReasons.revealsOtherClusters(held("program").description()))
                .isTrue();
        assertThat(StoredReasons.revealsOtherClusters(
                        "It is moving, at step 1: " + held("wave:one").description()))
                .isTrue();
        assertThat(StoredReasons.revealsOtherClusters(
                        new WithholdReason.AtLimit(LIMIT, 3, 1, Optional.empty()).description()))
                .isTrue();
    }

    @Test
    void reasonsAboutTheClusterItselfRevealNoOthers() {
        assertThat(StoredReasons.revealsOtherClusters(held("cluster:orders").description()))
                .isFalse();
        assertThat(StoredReasons.revealsOtherClusters(
                        new WithholdReason.Closed(Duration.ofHours(1), Optional.empty(), false).description()))
                .isFalse();
        assertThat(StoredReasons.revealsOtherClusters("Rebuild of 10.0.0.1: 40 of 96 ranges"))
                .isFalse();
    }

    private static WithholdReason held(String scope) {
        return new WithholdReason.Held(
                new Hold(HoldScope.parse(scope), "outage at acme", Optional.empty(), "ann", Instant.EPOCH));
    }
}
