package io.convoy.engine.kafka.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Refusal;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.ServiceGroup;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration.SourceState;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.inventory.model.KafkaService.Kind;
import io.convoy.migration.plan.document.PlanMarkdown;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.PlannedService;
import io.convoy.migration.plan.model.PlannedStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class ServicePlanTest {

    private static final List<ServiceGroup> GROUPS = List.of(
            new ServiceGroup(Kind.CONNECT, "CDC orders", List.of("10.0.0.7")),
            new ServiceGroup(Kind.SCHEMA_REGISTRY, "schemas", List.of("10.0.0.8")));

    @Test
    void withMirrorMakerConnectMovesWithTheConsumersAndARegistryAfterThePointOfNoReturn() {
        ChangePlan plan = MirrorMakerPlanBuilder.build(
                "fleet",
                migration("{name: schemas, kind: schema-registry, owner: Ada, url: 'http://schemas'}", GROUPS));

        assertThat(plan.steps())
                .extracting(step -> step.id().word())
                .containsSubsequence(
                        "follow-groups",
                        "stop-service-cdc-orders",
                        "stopped-old",
                        "translate-groups",
                        "start-service-cdc-orders",
                        "read-there",
                        "point-of-no-return",
                        "stop-service-schemas",
                        "start-service-schemas",
                        "switch-producers");
        assertThat(plan.steps())
                .extracting(PlannedStep::title)
                .contains(
                        "Stop the Kafka Connect cluster CDC orders in old (owner: streaming)",
                        "Start the schema registry schemas in new (owner: Ada)");
        assertThat(plan.findings())
                .filteredOn(finding -> finding.message().contains("moves it"))
                .extracting(Finding::severity)
                .containsExactly(Finding.Severity.WARNING, Finding.Severity.NOTE);
        assertThat(plan.findings()).extracting(Finding::subject).contains("transaction markers");
        assertThat(PlanSerializer.fromYaml(PlanSerializer.toYaml(plan))).isEqualTo(plan);
        assertThat(PlanMarkdown.render(plan)).contains("every schema has its old id");
    }

    @Test
    void inADrainOutTheOldConnectStopsLast() {
        assertThat(DrainOutPlanBuilder.build("fleet", migration("", GROUPS)).steps())
                .extracting(step -> step.id().word())
                .containsSubsequence(
                        "start-service-cdc-orders",
                        "read-both",
                        "point-of-no-return",
                        "stop-service-cdc-orders",
                        "stop-service-schemas",
                        "start-service-schemas",
                        "leave-old");
    }

    @Test
    void aRegistryWithoutAGroupIsFoundByItsTopic() {
        assertThat(new ServiceFinder(migration("", List.of())).listServices(Kind.SCHEMA_REGISTRY))
                .containsExactly(new PlannedService(
                        Kind.SCHEMA_REGISTRY, "_schemas", "streaming", false, Optional.of("_schemas")));
    }

    @Test
    void theDefaultTopicIsNotAttributedToOneOfSeveralRegistries() {
        assertThat(new ServiceFinder(migration("{name: other, kind: schema-registry}", GROUPS))
                        .listServices(Kind.SCHEMA_REGISTRY))
                .hasSize(2)
                .allMatch(service -> service.schemasTopic().isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {name: a, kind: ksql}                                    | /clusters/0/target/services/0/kind | not a kind of service
            {name: a, kind: connect, url: 'http://u:hunter2@host'}   | /clusters/0/target/services/0/url  | without user or password
            {name: a, kind: connect, newUrl: 'http://host'}          | /clusters/0/target/services/0      | needs its current 'url'
            {name: a, kind: connect}, {name: a, kind: connect}       | /clusters/0/target/services/1/name | listed twice
            """)
    void aWrongEntryIsRefusedWithItsPlace(String services, String place, String reason) {
        assertThatThrownBy(() -> ServiceWorld.parseCluster(services))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.problems().toString())
                                .contains(place, reason)
                                .doesNotContain("hunter2"));
    }

    public static TwoClusterMigration withConnectAndRegistry() {
        return migration("", GROUPS);
    }

    private static TwoClusterMigration migration(String services, List<ServiceGroup> groups) {
        SourceState state = TwoClustersTest.move().sourceState().orElseThrow();
        return new TwoClusterMigration(
                MigrationNodes.of(ServiceWorld.parseCluster(services)),
                Optional.of(new SourceState(
                        state.view(),
                        List.of(new TopicDefinition("_schemas", 1, 1, Map.of("cleanup.policy", "compact"))),
                        state.consumption(),
                        state.brokerConfiguration(),
                        groups)));
    }
}
