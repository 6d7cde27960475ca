package io.convoy.engine.kafka.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.sharedcluster.StrategyInputs;
import io.convoy.engine.kafka.sharedcluster.StrategyInputs.KafkaVersion;
import io.convoy.engine.kafka.sharedcluster.StrategyInputs.MetadataMode;
import io.convoy.engine.kafka.sharedcluster.StrategyInputs.ReplicaCapacity;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.inventory.model.MigrationTarget.ClientConstraints;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class StrategyChoiceTest {

    private static final String SHARED = "kafka-shared-cluster";
    private static final String DRAIN = "kafka-drain-out";
    private static final String MIRROR = "kafka-mirror-maker";
    private static final String NONE = "none";

    /**
     * Columns: order matters, consumers read both, clients reach both, the deciding factor, the proposed strategy, and
     * a word of its reason.
     */
    static Stream<Arguments> cases() {
        return Stream.of(
                // the inventory's answers
                row("???", as(), SHARED, "unless the inventory says otherwise"),
                row("y??", as(), SHARED, "order of records must be kept"),
                row("yyy", as(), SHARED, "order of records must be kept"),
                row("ny?", as(), DRAIN, "nothing has to be copied"),
                row("nyy", as(), DRAIN, "nothing has to be copied"),
                row("nn?", as(), SHARED, "need not read two clusters"),
                row("n??", as(), SHARED, "need not read two clusters"),
                row("n?n", as(), MIRROR, "copied to another cluster"),
                row("nyn", as(), MIRROR, "copied to another cluster"),
                row("y?n", as(), MIRROR, "copied to another cluster"),
                row("??n", as(), NONE, "cannot reach brokers on both sides"),
                row("??n", as(), NONE, "target.orderMatters"),
                // the topics' contents
                row("ny?", stateful("accounts"), SHARED, "need not read two clusters"),
                row("nyn", stateful("accounts"), MIRROR, "copied to another cluster"),
                // the metadata mode
                row("y??", metadata(MetadataMode.ZOOKEEPER, "3.9"), SHARED, "order"),
                row("y??", metadata(MetadataMode.SHARED_ZOOKEEPER, "3.9"), SHARED, "starts as a copy"),
                row("ny?", metadata(MetadataMode.SHARED_ZOOKEEPER, "3.9"), DRAIN, "nothing has to be copied"),
                row("y??", metadata(MetadataMode.STATIC_QUORUM, "4.1"), SHARED, "upgraded to a dynamic one"),
                row("???", metadata(MetadataMode.STATIC_QUORUM, "3.9"), NONE, "upgrade to 4.1"),
                row("nn?", metadata(MetadataMode.STATIC_QUORUM, "3.9"), MIRROR, "copied"),
                // versions
                row("???", metadata(MetadataMode.ZOOKEEPER, "2.3"), NONE, "reassign"),
                row("n??", metadata(MetadataMode.ZOOKEEPER, "2.4"), SHARED, "one cluster"),
                row("n??", metadata(MetadataMode.ZOOKEEPER, "2.3"), NONE, "2.4 or later"),
                // replicas, brokers and racks
                row("???", room(3, 3, 2, 2), NONE, "3 replicas, but there are only 2 new brokers"),
                row("n??", room(3, 3, 2, 2), MIRROR, "copied"),
                row("y??", room(2, 3, 3, 2), SHARED, "order"),
                row("???", room(3, 3, 3, 2), NONE, "spread over 3 racks"),
                row("y??", room(3, 0, 3, 1), SHARED, "order"),
                row("???", mixedRacks(), NONE, "set it on all or on none"),
                row("n??", mixedRacks(), MIRROR, "copied"));
    }

    @ParameterizedTest(name = "{0} → {2}: {3}")
    @MethodSource("cases")
    void proposesASuitableStrategy(String said, UnaryOperator<StrategyInputs> as, String proposed, String because) {
        StrategyChoice choice = StrategyChoice.choose(as.apply(usual(said)));

        if (proposed.equals(NONE)) {
            assertThat(choice.blockingReason().orElseThrow()).contains(because);
        } else {
            assertThat(choice.blockingReason()).isEmpty();
            assertThat(choice.proposedStrategy()).isEqualTo(proposed);
            assertThat(choice.rationale()).contains(because);
            assertThat(choice.drawbacks().get(proposed)).isEmpty();
        }
    }

    @Test
    void theListenersThatNewBrokersMustOfferAreNamed() {
        assertThat(StrategyChoice.choose(usual("???")).rationale())
                .contains("must offer the listeners INTERNAL, PUBLIC");
    }

    @Test
    void aProposedPlanExplainsTheChoiceAndTheRejectedStrategies() {
        StrategyChoice choice = StrategyChoice.choose(usual("ny?"));
        ChangePlan plan =
                new StrategyAdvice(choice).explainProposed(DrainOutPlanBuilder.build("fleet", TwoClustersTest.move()));

        assertThat(plan.summary()).contains("Proposed by Convoy: order may be given up");
        assertThat(plan.findings())
                .filteredOn(finding -> finding.subject().equals("strategy"))
                .extracting(Finding::message)
                .satisfiesExactly(
                        proposed -> assertThat(proposed).startsWith("Convoy proposes kafka-drain-out: "),
                        mirror -> assertThat(mirror).startsWith("Not kafka-mirror-maker: "),
                        shared -> assertThat(shared).startsWith("Not kafka-shared-cluster: "));
        assertThat(plan.facts()).contains(new StrategyAdvice(choice).strategyFact());
    }

    @Test
    void anExplicitlyChosenStrategyListsItsDrawbacks() {
        ChangePlan plan = new StrategyAdvice(StrategyChoice.choose(usual("y??")))
                .explainExplicit(DrainOutPlanBuilder.build("fleet", TwoClustersTest.move()));

        Finding first = plan.findings().get(0);
        assertThat(first.severity()).isEqualTo(Severity.WARNING);
        assertThat(first.message())
                .contains("The cost: The order of records across the switch unless producers stop")
                .contains("Reasons against it: the order of records must be kept");
        assertThat(first.remedy()).startsWith("Convoy would propose kafka-shared-cluster");
    }

    @Test
    void thePlanIsBlockedIfNoStrategyIsSuitable() {
        ChangePlan plan = new StrategyAdvice(StrategyChoice.choose(usual("??n")))
                .explainProposed(MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move()));

        assertThat(plan.isBlocked()).isTrue();
    }

    private static Arguments row(String said, UnaryOperator<StrategyInputs> as, String proposed, String because) {
        return Arguments.of(said, as, proposed, because);
    }

    private static StrategyInputs usual(String said) {
        return new StrategyInputs(
                new ClientConstraints(fact(said, 0), fact(said, 1), fact(said, 2), Optional.empty(), Optional.empty()),
                MetadataMode.QUORUM,
                KafkaVersion.parse("4.3.1"),
                new ReplicaCapacity(3, 3, false, 3, 3, List.of("INTERNAL", "PUBLIC")),
                List.of(),
                Optional.empty());
    }

    private static Optional<Boolean> fact(String said, int index) {
        return said.charAt(index) == '?' ? Optional.empty() : Optional.of(said.charAt(index) == 'y');
    }

    private static UnaryOperator<StrategyInputs> as() {
        return UnaryOperator.identity();
    }

    private static UnaryOperator<StrategyInputs> stateful(String topic) {
        return usual -> new StrategyInputs(
                usual.clients(), usual.metadata(), usual.version(), usual.capacity(), List.of(topic), Optional.empty());
    }

    private static UnaryOperator<StrategyInputs> metadata(MetadataMode metadata, String version) {
        return usual -> new StrategyInputs(
                usual.clients(),
                metadata,
                KafkaVersion.parse(version),
                usual.capacity(),
                usual.statefulTopics(),
                Optional.empty());
    }

    private static UnaryOperator<StrategyInputs> room(int replicas, int racks, int newBrokers, int newRacks) {
        return in(new ReplicaCapacity(replicas, racks, false, newBrokers, newRacks, List.of()));
    }

    private static UnaryOperator<StrategyInputs> mixedRacks() {
        return in(new ReplicaCapacity(3, 2, true, 3, 3, List.of()));
    }

    private static UnaryOperator<StrategyInputs> in(ReplicaCapacity room) {
        return usual -> new StrategyInputs(
                usual.clients(), usual.metadata(), usual.version(), room, usual.statefulTopics(), Optional.empty());
    }
}
