package io.convoy.kafka.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.kafka.model.OtherGroup;
import io.convoy.kafka.model.OtherGroup.Kind;
import io.convoy.kafka.model.PaymentsView;
import io.convoy.kafka.sharedcluster.SharedClusterMigration;
import io.convoy.kafka.sharedcluster.SharedClusterPlan;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.kafka.twoclusters.TwoClustersTest;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Finding.Severity;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaSnapshotTest {

    private static final TwoClusterMigration MOVE = TwoClustersTest.move();

    @Test
    void theChoiceFollowsFromWhatWasSeen() {
        KafkaSnapshot seen = new KafkaSnapshot(MOVE, PaymentsView.healthy().quorum(), List.of("INTERNAL", "PUBLIC"));

        assertThat(seen.choice().proposed()).isEqualTo("kafka-shared-cluster");
        assertThat(seen.choice().why()).contains("must offer the listeners INTERNAL, PUBLIC");
    }

    @Test
    void noBrokersAreProposedToJoinWhereStrimziRunsTheOthers() {
        KafkaSnapshot seen =
                new KafkaSnapshot(MOVE, PaymentsView.healthy().quorum(), List.of("PLAIN-9092", "REPLICATION-9091"));

        assertThat(seen.choice().against("kafka-shared-cluster"))
                .containsExactly("Strimzi runs its brokers, and no brokers from elsewhere can join them");
        assertThat(seen.choice().unsolved().orElseThrow()).contains("target.orderMatters");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kafka-shared-cluster | share groups   | NOTE    | keep their state, which moves with the internal topics: mails, orders. | access.jmx
            kafka-mirror-maker   | share groups   | WARNING | MirrorMaker does not copy the state of share groups: mails, orders.    | share.auto.offset.reset=earliest
            kafka-drain-out      | share groups   | WARNING | does not wait until share groups have read everything in dc_old: mails | kafka-share-groups.sh --describe
            kafka-shared-cluster | streams groups | NOTE    | keep their offsets and state: totals.                                  | access.jmx
            kafka-mirror-maker   | streams groups | WARNING | with group.protocol=streams have read: totals.                         | group.protocol=classic
            kafka-drain-out      | streams groups | WARNING | with group.protocol=streams have read: totals.                         | group.protocol=classic
            """)
    void thePlanSaysWhatBecomesOfGroupsThatItDoesNotFollow(
            String strategy, String subject, Severity severity, String message, String remedy) {
        List<OtherGroup> others = List.of(
                new OtherGroup("mails", Kind.SHARE, true),
                new OtherGroup("orders", Kind.SHARE, false),
                new OtherGroup("totals", Kind.STREAMS, true));
        KafkaSnapshot seen = new KafkaSnapshot(MOVE, Optional.empty(), List.of(), others, Optional.empty());
        KafkaSnapshot none = new KafkaSnapshot(MOVE, Optional.empty(), List.of());
        ChangePlan plan = planned(strategy);

        assertThat(none.withOtherGroups(plan)).isEqualTo(plan);
        assertThat(seen.withOtherGroups(plan).findings())
                .filteredOn(finding -> finding.subject().equals(subject))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(severity);
                    assertThat(finding.message()).contains(message);
                    assertThat(finding.remedy()).contains(remedy);
                });
    }

    private static ChangePlan planned(String strategy) {
        return switch (strategy) {
            case SharedClusterPlan.STRATEGY -> SharedClusterPlan.of("fleet", PaymentsView.healthy());
            case MirrorMakerPlan.STRATEGY -> MirrorMakerPlan.of("fleet", MOVE);
            default -> DrainOutPlan.of("fleet", MOVE);
        };
    }

    @Test
    void onlyThePlanThatTheInventoryDemandsIsToldWhatElseWouldDo() {
        KafkaSnapshot unseen =
                new KafkaSnapshot(new TwoClusterMigration(MOVE.nodes(), Optional.empty()), Optional.empty(), List.of());
        ChangePlan other = DrainOutPlan.of("fleet", unseen.move());
        ChangePlan demanded =
                SharedClusterPlan.of("fleet", SharedClusterMigration.unobserved(unseen.cluster(), Optional.empty()));

        assertThat(unseen.advised(other)).isEqualTo(other);
        assertThat(unseen.advised(demanded).findings().get(0).message())
                .startsWith("The inventory demands kafka-shared-cluster.");
    }
}
