package io.convoy.engine.kafka.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.existing.LedgerInventory;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.services.ServicePlanTest;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration.SourceState;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.inventory.applications.Application;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.document.PlanBrief;
import io.convoy.migration.plan.document.PlanDocument;
import io.convoy.migration.plan.document.PlanMarkdown;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationPlanTest {

    private static final List<Application> APPLICATIONS =
            CutoverRig.parse("shop, writes: [payments]", "mail, groups: [app]");

    @Test
    void withMirrorMakerWritersMoveOnlyAfterThePointOfNoReturn() {
        ChangePlan plan = MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move(), APPLICATIONS);

        assertThat(listSteps(plan))
                .containsSubsequence("move-consumers", "point-of-no-return", "move-applications", "mirror-last-records")
                .doesNotContain("stop-consumers", "switch-producers");
        assertThat(plan.findings())
                .filteredOn(finding -> finding.subject().equals("application shop"))
                .singleElement()
                .extracting(Finding::message)
                .asString()
                .contains("moves after mail", "can go back while applications move");
        assertThat(PlanSerializer.fromYaml(PlanSerializer.toYaml(plan))).isEqualTo(plan);
        assertThat(PlanMarkdown.render(plan)).contains("move-applications");
    }

    @Test
    void theChangeBoardReadsOfTheTwoDowntimesThatTheRunnerHas() {
        ChangePlan plan = MirrorMakerPlanBuilder.build("fleet", withTopic("orderMatters: true", "payments", "delete"));

        assertThat(ClientDowntime.listIn(plan.steps())).hasSize(2);
        assertThat(PlanBrief.of(PlanDocument.of(plan)))
                .flatExtracting(PlanBrief.Answer::lines)
                .filteredOn(line -> line.startsWith("Downtime"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("stop-consumers", "start-consumers", "30 min"),
                        line -> assertThat(line).contains("stop-producers", "start-producers", "30 min"));
    }

    @Test
    void inADrainOutAllApplicationsMoveBeforeThePointOfNoReturn() {
        assertThat(listSteps(DrainOutPlanBuilder.build("fleet", TwoClustersTest.move(), APPLICATIONS)))
                .containsSubsequence("move-applications", "drain-dc_old", "point-of-no-return");
    }

    @Test
    void kafkaConnectMovesWithTheWriters() {
        ChangePlan plan = MirrorMakerPlanBuilder.build("fleet", ServicePlanTest.withConnectAndRegistry(), APPLICATIONS);

        assertThat(listSteps(plan)).containsSequence("follow-groups", "move-consumers");
        assertThat(plan.findings())
                .filteredOn(finding -> finding.subject().equals("application unclaimed-producers"))
                .singleElement()
                .asString()
                .contains("CDC orders");
        assertThat(PlanSerializer.fromYaml(PlanSerializer.toYaml(plan))).isEqualTo(plan);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                 | orders.DLT   | delete  | false
            ''                 | dead-letters | delete  | false
            ''                 | dlq          | compact | true
            ''                 | handlq       | delete  | true
            orderMatters: true | dlq          | delete  | true
            """)
    void manyWritersOfOneTopicGetAWarningUnlessItHoldsDeadLetters(
            String key, String topic, String policy, boolean stopTogether) {
        List<Application> writers = CutoverRig.parse(IntStream.range(0, 5)
                .mapToObj(index -> "app" + index + ", writes: [" + topic + "]")
                .toArray(String[]::new));

        assertThat(MirrorMakerPlanBuilder.build("fleet", withTopic(key, topic, policy), writers)
                        .findings())
                .filteredOn(finding -> finding.subject().equals("common stop"))
                .hasSize(stopTogether ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            orderMatters: true  | delete  | stop-producers last-ordered-records start-producers
            orderMatters: false | compact | stop-producers last-ordered-records start-producers switch-producers
            orderMatters: false | delete  | switch-producers
            ''                  | delete  | switch-producers
            """)
    void withoutApplicationsProducersStopForOrderedAndCompactedTopics(String key, String policy, String expected) {
        TwoClusterMigration migration = withTopic(key, "payments", policy);
        for (ChangePlan plan : List.of(
                MirrorMakerPlanBuilder.build("fleet", migration), DrainOutPlanBuilder.build("fleet", migration))) {
            assertThat(listSteps(plan))
                    .filteredOn(step -> step.matches(".*-producers|last-.*"))
                    .containsExactly(expected.split(" ", -1));
            assertThat(PlanSerializer.fromYaml(PlanSerializer.toYaml(plan))).isEqualTo(plan);
        }
    }

    @Test
    void withoutApplicationsConsumersStartAfterTheStateOfKafkaStreamsIsCopied() {
        assertThat(listSteps(MirrorMakerPlanBuilder.build("fleet", withTopic("", "app-totals-changelog", "compact"))))
                .containsSubsequence("stop-consumers", "mirror-streams-state", "start-consumers")
                .doesNotContain("stop-producers");
    }

    @Test
    void producersAreNotStoppedWhileAnIdleGroupLags() {
        ChangePlan plan = DrainOutPlanBuilder.build("fleet", withTopic("orderMatters: true", "payments", "delete"));
        Position position = new Position(plan, listSteps(plan).indexOf("stop-producers"), Direction.FORWARD);
        ClientGate gate = position.findClientGate().orElseThrow();
        CutoverRig rig = new CutoverRig(Optional.empty(), "payments");
        BacklogProof proof = new BacklogProof(context -> rig.clusters);
        rig.clusters.read("dc_from", "app", "payments");
        rig.clusters.write("dc_from", "payments", 5);
        assertThat(TestChecks.applies(ClientGateProof.class, proof, position)).isTrue();
        assertThat(proof.check(gate, position, rig.nextContext())).isEmpty();

        rig.clusters.leave("dc_from", "app");

        assertThat(proof.check(gate, position, rig.nextContext()).toString()).contains("group:app");
    }

    private static TwoClusterMigration withTopic(String targetKey, String topic, String cleanupPolicy) {
        SourceState state = TwoClustersTest.move().sourceState().orElseThrow();
        return new TwoClusterMigration(
                MigrationNodes.of(
                        LedgerInventory.withTarget(
                                targetKey
                                        + "\ndatacenters: [{name: dc_to, replaces: dc_from, nodes: [{name: to-1, address: 127.22.2.1, rack: r1}]}]")),
                Optional.of(new SourceState(
                        state.view(),
                        List.of(new TopicDefinition(topic, 1, 1, Map.of("cleanup.policy", cleanupPolicy))),
                        state.consumption())));
    }

    private static List<String> listSteps(ChangePlan plan) {
        return plan.steps().stream().map(step -> step.id().word()).toList();
    }
}
