package io.convoy.engine.kafka.simulation.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Refusal;
import io.convoy.engine.kafka.existing.LedgerInventory;
import io.convoy.migration.plan.document.PlanBrief;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Overview;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.search.Chosen;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Plans partial moves that the search never generates, because they are refused. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class PartialPlanTest {
    private static TwoKafkaWorld createWorld(Map<String, String> options) {
        return (TwoKafkaWorld) new PartialStrategy().createWorld(1, new Chosen(options));
    }

    private static List<String> listBlockers(TwoKafkaWorld world) {
        return world.createPlan().findings().stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(Finding::message)
                .toList();
    }

    @Test
    void clientsThatSpanTheBoundaryBlockThePlan() {
        TwoKafkaWorld world = createWorld(Map.of("select", "groups"));
        world.estate.source.getOrCreateGroup("mail").commit(new TopicPartition("ledger", 0), 0);
        world.estate.source.getOrCreateGroup("accounting").commit(new TopicPartition(Estate.AUDIT, 0), 0);
        world.estate.findClient("shop").orElseThrow().writes.add("ledger");

        assertThat(listBlockers(world))
                .containsExactlyInAnyOrder(
                        "group:accounting stays, but reads topics that move: audit.",
                        "group:mail moves, but reads topics that stay: ledger.",
                        "It moves, but declares topics that stay: ledger.");
    }

    @Test
    void aDestinationThatHidesItsProducersBlocksOnlyMirrorMaker() {
        TwoKafkaWorld mirrored = createWorld(Map.of());
        mirrored.estate.destination.service = ImitatedService.SERVERLESS;
        assertThat(listBlockers(mirrored)).singleElement().asString().contains("DescribeProducers, ListTransactions");

        TwoKafkaWorld drained = createWorld(Map.of("method", "drain-out"));
        drained.estate.destination.service = ImitatedService.SERVERLESS;
        assertThat(listBlockers(drained)).isEmpty();
    }

    @Test
    void newBrokersNeedADeclaredAuthorizerIfTheSourceHidesItsSettings() {
        TwoKafkaWorld undeclared = createWorld(Map.of("target", "new"));
        undeclared.estate.source.service = ImitatedService.SERVERLESS;
        assertThat(listBlockers(undeclared)).singleElement().asString().contains("allow every client everything");

        assertThat(listBlockers(createWorld(Map.of("target", "new", "source", "serverless"))))
                .isEmpty();
    }

    @Test
    void thePlanNamesTheStateThatAMovingServiceWouldLeaveBehind() {
        TwoKafkaWorld world = createWorld(Map.of("extra-client", "connect"));
        world.estate.source.createTopic("connect-offsets", 1, 1, Map.of());
        world.estate.source.createTopic("_schemas", 1, 1, Map.of());

        assertThat(world.createPlan().findings())
                .extracting(Finding::message)
                .filteredOn(message -> message.contains("without its state"))
                .singleElement()
                .asString()
                .endsWith(": connect-offsets.");
    }

    @Test
    void aTopicWithARecordAReaderOrOtherPartitionsIsNotAdopted() {
        TwoKafkaWorld world = createWorld(Map.of("managed-by", "terraform"));
        RecordCluster destination = world.estate.destination;
        destination.listLogs(Estate.ORDERS).get(1).append(Payload.of("key", "foreign"), RecordLog.NO_PRODUCER_ID);
        destination.getOrCreateGroup(Estate.OTHER_TENANT).commit(new TopicPartition(Estate.PROFILES, 0), 0);
        destination.createTopic(Estate.AUDIT, 2, 1, Map.of());

        assertThat(listBlockers(world)).containsExactly("new already has these topics: audit, orders, profiles.");
    }

    @Test
    void thePlanWarnsOfAnAuditLogOnlyIfTheSourceIsDeleted() {
        assertThat(createWorld(Map.of("source", "redpanda", "select", "whole"))
                        .createPlan()
                        .findings())
                .extracting(Finding::subject)
                .contains("audit log");
        assertThat(createWorld(Map.of("source", "redpanda", "select", "groups"))
                        .createPlan()
                        .findings())
                .extracting(Finding::subject)
                .doesNotContain("audit log");
    }

    @Test
    void anAmbiguousSelectionIsNotImported() {
        Map.of(
                        "topics:", "has no pattern",
                        "topics: {}", "has no pattern",
                        "topics: {include: [], exclude: [a]}", "is empty",
                        "topics: {include: ['a|b']}", "only '*'",
                        "strategy: kafka-shared-cluster\ngroups: {include: [a]}", "needs the strategy")
                .forEach((yaml, problem) -> assertThatThrownBy(
                                () -> LedgerInventory.withTarget("orderMatters: true\n" + yaml))
                        .isInstanceOfSatisfying(Refusal.class, refusal -> assertThat(
                                        refusal.problems().toString())
                                .contains(problem)));
    }

    @Test
    void thePlanDestroysNothingOfASourceThatStaysAndCreatesNoExistingBroker() {
        ChangePlan plan = createWorld(Map.of("select", "groups")).createPlan();
        Map<String, List<String>> brief = PlanBrief.withoutRisks(plan).stream()
                .collect(Collectors.toMap(PlanBrief.Answer::question, PlanBrief.Answer::lines));

        assertThat(brief.get("Keeps")).singleElement().asString().contains("cluster of old");
        assertThat(brief.get("Destroys")).allMatch(line -> line.contains("MirrorMaker"));
        assertThat(brief.get("Creates")).noneMatch(line -> line.contains("brokers"));
        assertThat(plan.findShownOverview().orElseThrow().after())
                .extracting(Overview.Site::name)
                .containsExactly("old", "new");
    }
}
