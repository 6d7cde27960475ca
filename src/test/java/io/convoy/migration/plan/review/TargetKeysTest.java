package io.convoy.migration.plan.review;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.GeneratedPage;
import io.convoy.cli.sandbox.TestSimulatedNodes;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.StepId;
import io.convoy.common.database.SandboxMode;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologyYaml;
import io.convoy.engine.k8ssandra.planning.TestK8ssandraPlans;
import io.convoy.engine.kafka.connection.KafkaConnection;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.planning.TestKafkaPlans;
import io.convoy.engine.kafka.services.TestServiceApis;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.Provisioning;
import io.convoy.inventory.store.TestCompletedMigrations;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.CassandraStep.CheckConsistency;
import io.convoy.migration.plan.model.CassandraStep.CheckEmptyDatacenter;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.KafkaStep.LeaveClients;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep.LeaveGroups;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.StopService;
import io.convoy.migration.provision.NodeOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the table of target keys against the inventory's model, the planners and the manual. */
@Tag("slow")
class TargetKeysTest {

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Path SAMPLES =
            Path.of("src/test/resources/io/convoy/migration/plan/review/target-samples.yaml");
    private static final Topology RING = TopologyYaml.read("demo-topology.yaml");
    private static final String SERVICE = "services: [{name: connect, kind: connect}]";

    /** The steps whose handlers read the waivers of each type. The proof of replication stands for the gate that follows it. */
    private static final Map<String, List<Class<? extends Step>>> WAIVING_STEPS = Map.of(
            "client",
            List.of(CheckEmptyDatacenter.class, LeaveClients.class, StopService.class),
            "group",
            List.of(LeaveGroups.class),
            "gate:confirm-new-brokers",
            List.of(KafkaStep.ProveReplication.class),
            "gate:point-of-no-return",
            List.of(GeneralStep.PointOfNoReturn.class),
            "table",
            List.of(VerifyDatacenter.class),
            "transactions",
            List.of(CheckConsistency.class));

    private static final List<Trial> TRIALS = new ArrayList<>();

    /** Two inventory entries that differ in one key of their targets, which belongs to this row of the table. */
    private record Trial(TargetKey key, JsonNode change, Cluster before, Cluster after) {

        String strategy() {
            return after.target().orElseThrow().strategy();
        }

        @Override
        public String toString() {
            return strategy() + " of " + after.name() + " with " + change;
        }
    }

    @BeforeAll
    static void applyEverySampleToEveryStrategy() throws IOException {
        List<ObjectNode> entries = List.of(
                readEntry("demo", "orders", ""),
                readEntry("demo", "orders", "datacenters: [{replaces: null}]"),
                readEntry("k8ssandra", "orders", ""),
                readEntry("k8ssandra", "orders", "access: {kubernetes: {rebuild: standard}}"),
                readEntry("demo-kafka", "payments", ""),
                readEntry("demo", "clicks", ""),
                readEntry("demo-kafka", "payments", "strategy: kafka-drain-out, throttle: null, " + SERVICE),
                readEntry("demo-kafka", "payments", "strategy: kafka-mirror-maker, throttle: null, " + SERVICE),
                readEntry("demo", "orders", "strategy: pretend"),
                readEntry("demo-kafka", "payments", "strategy: pretend, throttle: null"));
        for (JsonNode sample : YAML.readTree(Files.readString(SAMPLES))) {
            TargetKey key = TargetKeys.KEYS.stream()
                    .filter(row -> row.name().equals(sample.get("key").asText()))
                    .findFirst()
                    .orElseThrow();
            for (ObjectNode entry : entries) {
                ObjectNode before = withTarget(entry, sample.path("given"));
                ObjectNode after = withTarget(before, sample.get("change"));
                importEntry(after)
                        .ifPresent(changed -> TRIALS.add(new Trial(
                                key, sample.get("change"), importEntry(before).orElseThrow(), changed)));
            }
        }
    }

    @Test
    void everyFieldOfTheModelHasASampleThatChangesNothingElse() {
        Set<String> sampled = new TreeSet<>(Set.of(".strategy"));
        TRIALS.stream()
                .map(trial -> ModelFields.findDifferences(
                        trial.before().target(), trial.after().target()))
                .filter(paths -> paths.size() == 1)
                .forEach(sampled::addAll);

        assertThat(sampled)
                .as("add a new key to TargetKeys, target-samples.yaml and docs/reference/inventory-keys.md")
                .containsExactlyInAnyOrderElementsOf(
                        ModelFields.listPaths(MigrationTarget.class, "").toList());
        assertThat(TRIALS.stream().map(Trial::strategy).distinct())
                .containsExactlyInAnyOrderElementsOf(TargetKeys.STRATEGIES);
    }

    @Test
    void everyKeyTakesEffectOrGetsAFinding() {
        SoftAssertions softly = new SoftAssertions();
        for (Trial trial : TRIALS) {
            Optional<ChangePlan> before = plan(trial.before());
            ChangePlan after = plan(trial.after()).orElseThrow();
            boolean hasFinding = new TargetKeys()
                    .checkPlan(trial.after(), after).stream()
                            .map(Finding::subject)
                            .anyMatch(("target." + trial.key().name())::equals);
            boolean hasEffect = before.isEmpty()
                    || !ModelFields.findDifferences(
                                    listEffects(trial, trial.before(), before.get()),
                                    listEffects(trial, trial.after(), after))
                            .isEmpty();
            softly.assertThat(hasFinding || hasEffect)
                    .as("%s has an effect or a finding", trial)
                    .isTrue();
            // K8ssandra's plan checks settings that it does not apply, and any Cassandra plan treats pods differently.
            if (hasFinding
                    && !Set.of("settings", "access.kubernetes")
                            .contains(trial.key().name())) {
                softly.assertThat(listActions(after).equals(listActions(before.orElseThrow())))
                        .as("%s has a finding, so it leaves the steps alone", trial)
                        .isTrue();
            }
        }
        softly.assertAll();
    }

    @Test
    void theManualPrintsTheTable() throws IOException {

        String rows = TargetKeys.KEYS.stream()
                .map(key -> TargetKeys.STRATEGIES.stream()
                        .map(strategy -> describeUse(key, strategy))
                        .collect(Collectors.joining(" | ", "| `" + key.name() + "` | ", " |\n")))
                .collect(Collectors.joining());

        GeneratedPage.inReference("inventory-keys.md")
                .checkRest(
                        TargetKeysTest.class,
                        "\n| key of `target` | Cassandra | K8ssandra | shared cluster | drain-out | MirrorMaker | `pretend` |\n|---|---|---|---|---|---|---|\n"
                                + rows);
    }

    @Test
    void aSketchOfMirrorMakerWarnsOfTheThrottleAndNamesAQuota() throws IOException {
        Cluster cluster = importEntry(readEntry("demo-kafka", "payments", "strategy: kafka-mirror-maker"))
                .orElseThrow();
        ChangePlan sketch = MirrorMakerPlanBuilder.build(
                "fleet", new TwoClusterMigration(MigrationNodes.of(cluster), Optional.empty()));

        assertThat(new TargetKeys().checkPlan(cluster, sketch)).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Finding.Severity.WARNING);
            assertThat(finding.subject()).isEqualTo("target.throttle");
            assertThat(finding.remedy()).contains("consumer_byte_rate");
        });
    }

    @Test
    void everyPlanThatKeepsNoOldDataSaysSo() throws IOException {
        Map<ObjectNode, List<Finding.Severity>> expected = Map.of(
                readEntry("demo", "orders", ""), List.of(),
                readEntry("demo", "orders", "keepOldData: null"), List.of(Finding.Severity.WARNING),
                readEntry("demo", "orders", "keepOldData: null, datacenters: [{replaces: null}]"), List.of(),
                readEntry("demo-kafka", "payments", "strategy: kafka-drain-out"), List.of(Finding.Severity.WARNING),
                readEntry("demo-kafka", "payments", ""), List.of(Finding.Severity.NOTE));

        expected.forEach((entry, severities) -> {
            Cluster cluster = importEntry(entry).orElseThrow();
            assertThat(new OldDataRisk().checkPlan(cluster, plan(cluster).orElseThrow()))
                    .extracting(Finding::severity)
                    .isEqualTo(severities);
        });
    }

    private static String describeUse(TargetKey key, String strategy) {
        boolean isImported = TRIALS.stream()
                .anyMatch(trial -> trial.key().equals(key) && trial.strategy().equals(strategy));
        return key.findUse(strategy)
                .map(use -> switch (use) {
                    case ALWAYS -> "yes";
                    case AFTERWARDS -> "afterwards";
                    case IF_REPLACING -> "with `replaces`";
                    case IF_CONSISTENT_REBUILD -> "consistent rebuild";
                    case IF_ZOOKEEPER -> "with ZooKeeper";
                    case IF_NEW_BROKERS -> "without `existing`";
                    case IF_FROM_MACHINES -> "from machines";
                    case IF_KRAFT -> "with KRaft";
                })
                .orElse(isImported ? "no" : "refused");
    }

    /** Lists the plan without its facts, which only detect changes, and what its steps read from the inventory. */
    private static List<Object> listEffects(Trial trial, Cluster cluster, ChangePlan plan) {
        String key = trial.key().name();
        List<Object> effects = new ArrayList<>(List.of(plan.steps().toString(), plan.findings()));
        if (key.equals("datacenters")) {
            effects.add(plan.overview().toString());
        }
        if (plan.strategy().equals("pretend")) {
            effects.add(TestSimulatedNodes.observeAfterProvisioning(cluster).toString());
        }
        for (Step step : listActions(plan)) {
            if (step instanceof MakeTopics) {
                MigrationNodes nodes = MigrationNodes.of(cluster);
                effects.add(KafkaConnection.forSide(nodes, nodes.destination().name()));
            } else if (step instanceof StopService stop) {
                effects.add(TestServiceApis.findBeforeAndAfterMove(cluster, stop.service()));
            } else if (step instanceof ProvisionNodes order) {
                order.nodes()
                        .forEach(node -> effects.add(
                                NodeOrder.of(cluster, order, node).placement().diskBytes()));
                effects.add(Provisioning.of(cluster).provisioner());
            }
            for (String waiver : trial.after().target().orElseThrow().waivers().keySet()) {
                if (WAIVING_STEPS
                        .getOrDefault(
                                waiver.startsWith("gate:") ? waiver : waiver.substring(0, waiver.indexOf(':')),
                                List.of())
                        .contains(step.getClass())) {
                    effects.add(StepObjections.isWaived(createContext(cluster), waiver));
                }
            }
        }
        // The Kubernetes and Reaper steps connect with target.access, as the stored entry does after the move.
        if (key.startsWith("access.")
                || trial.key().findUse(plan.strategy()).equals(Optional.of(TargetKey.Use.AFTERWARDS))) {
            effects.add(TestCompletedMigrations.complete(cluster).access());
        }
        return effects;
    }

    private static List<Step> listActions(ChangePlan plan) {
        return plan.steps().stream().map(PlannedStep::apply).toList();
    }

    private static StepContext createContext(Cluster cluster) {
        return new StepContext(
                StepDriver.RUN,
                new StepId("step"),
                Direction.FORWARD,
                cluster,
                1,
                Instant.EPOCH,
                Instant.EPOCH,
                Optional.empty(),
                JsonNotes.empty());
    }

    /** Returns the cluster's plan; empty if the planner refuses its target. */
    private static Optional<ChangePlan> plan(Cluster cluster) {
        try {
            return Optional.of(
                    switch (cluster.target().orElseThrow().strategy()) {
                        case "pretend" ->
                            new PretendPlanner(SandboxMode.OFF, new SandboxPlans(List.of()))
                                    .createPlan("fleet", cluster);
                        case "k8ssandra-new-cluster" -> TestK8ssandraPlans.plan(cluster, RING);
                        case "cassandra-add-datacenter" ->
                            new AddDatacenterPlanBuilder(TestClusters.POLICY)
                                    .buildPlan("fleet", cluster, Optional.of(RING));
                        default -> TestKafkaPlans.plan(cluster);
                    });
        } catch (Refusal e) {
            return Optional.empty();
        }
    }

    private static ObjectNode readEntry(String inventory, String name, String targetChange) throws IOException {
        Cluster cluster = new InventoryReader(ByteSize.parse("1MiB"))
                        .readFleet(
                                Files.readAllBytes(Path.of("inventory", inventory + ".yaml")),
                                ImportFormat.YAML,
                                "fleet")
                        .clusters()
                        .stream()
                        .filter(candidate -> candidate.name().value().equals(name))
                        .findFirst()
                        .orElseThrow();
        return withTarget(
                (ObjectNode) YAML.readTree(ClusterDocument.of(cluster).json()),
                YAML.readTree("{" + targetChange + "}"));
    }

    private static ObjectNode withTarget(ObjectNode entry, JsonNode change) {
        ObjectNode copy = entry.deepCopy();
        merge((ObjectNode) copy.get("target"), change);
        // A Cassandra target may have an access only together with Kubernetes.
        if (copy.get("kind").asText().equals("cassandra")
                && copy.get("target").get("access") instanceof ObjectNode access
                && !access.has("kubernetes")) {
            access.putObject("kubernetes").put("namespace", "orders").put("cluster", "orders");
        }
        return copy;
    }

    private static void merge(ObjectNode target, JsonNode change) {
        change.properties().forEach(field -> {
            JsonNode value = field.getValue();
            if (value.isNull()) {
                target.remove(field.getKey());
            } else if (value.isObject() && target.get(field.getKey()) instanceof ObjectNode nested) {
                merge(nested, value);
            } else if (value.isArray() && target.path(field.getKey()).get(0) instanceof ObjectNode first) {
                merge(first, value.get(0));
            } else {
                target.set(field.getKey(), value.deepCopy());
            }
        });
    }

    /** Returns the cluster; empty if an import refuses the entry. */
    private static Optional<Cluster> importEntry(ObjectNode entry) {
        try {
            return Optional.of(new ClusterDocument(entry.toString()).toCluster());
        } catch (IllegalStateException e) {
            return Optional.empty();
        }
    }
}
