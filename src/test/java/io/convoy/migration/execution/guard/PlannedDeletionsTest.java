package io.convoy.migration.execution.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.convoy.CompiledClasses;
import io.convoy.common.base.Deletable;
import io.convoy.common.base.Deletable.Side;
import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.TestProofs;
import io.convoy.engine.kafka.existing.LedgerInventory;
import io.convoy.engine.kafka.existing.TenantCluster;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.model.ZooKeeperServerState.ServerMode;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.planning.TestKafkaPlans;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.engine.kafka.sharedcluster.ZooKeeperPlanTest;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.DestroysData;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.KubernetesStep;
import io.convoy.migration.plan.model.PlannedServer;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares what the real guards cover with what the steps delete, in the sample plans and in those that earlier releases
 * have stored. Every loss is accepted, so no guard reads a cluster.
 */
class PlannedDeletionsTest {

    private static final DeletionGuards GUARDS =
            new DeletionGuards(TestChecks.of(CompiledClasses.listMentioning("classes", DeletionGuard.class).stream()
                    .filter(type -> DeletionGuard.class.isAssignableFrom(type) && !type.isInterface())
                    .map(TestChecks::createWithoutConnections)
                    .map(Check.class::cast)
                    .toList()));
    private static final Cluster CLUSTER = PaymentsClusterFixture.cluster();
    private static final List<Position> POSITIONS =
            loadPlans().flatMap(PlannedDeletionsTest::listPositions).toList();

    @Test
    void everyStepThatDeletesIsMarkedForTheCheckAtStartUp() {
        assertThat(POSITIONS)
                .filteredOn(position -> listDeleted(position).findAny().isPresent())
                .extracting(PlannedDeletionsTest::stepAt)
                .allMatch(step -> step.getClass().isAnnotationPresent(DestroysData.class));
    }

    @Test
    void everyPlannedDeletionGetsItsProofInBothDirections() {
        assertThat(POSITIONS.stream()
                        .filter(position -> listDeleted(position).findAny().isPresent())
                        .map(position -> stepAt(position).tag())
                        .distinct())
                .contains(
                        "set-replication",
                        "decommission-node",
                        "leave-datacenter",
                        "retire-nodes",
                        "drop-topics",
                        "clear-destination",
                        "clean-metadata",
                        "delete-cluster",
                        "retire-cluster",
                        "clear-cluster");
        POSITIONS.forEach(position -> assertThatCode(
                        () -> poll(position, proof -> listDeleted(position).forEach(proof::require)))
                .as("%s of %s", stepAt(position), position.plan().cluster())
                .doesNotThrowAnyException());
    }

    /** A rebuild, for example, cannot withdraw replicas, and a rollback's deletion cannot hit the old side. */
    @Test
    void noStepGetsAProofForWhatOnlyOtherStepsDelete() {
        List<Deletable> subjects = POSITIONS.stream()
                .flatMap(PlannedDeletionsTest::listDeleted)
                .distinct()
                .toList();
        POSITIONS.forEach(position -> poll(
                position, proof -> assertThat(subjects.stream().filter(subject -> TestProofs.covers(proof, subject)))
                        .as("%s", stepAt(position))
                        .isSubsetOf(listDeleted(position).toList())));
    }

    @Test
    void aProofEndsWithItsPollEvenIfThatFails() {
        Position position = POSITIONS.stream()
                .filter(candidate -> stepAt(candidate) instanceof CassandraStep.DecommissionNode)
                .findFirst()
                .orElseThrow();
        List<DeletionProof> kept = new ArrayList<>();

        poll(position, kept::add);
        assertThatIllegalStateException()
                .isThrownBy(() -> poll(position, proof -> {
                    kept.add(proof);
                    throw new IllegalStateException("timeout");
                }));

        assertThat(kept).hasSize(2).noneMatch(proof -> listDeleted(position)
                .anyMatch(subject -> TestProofs.covers(proof, subject)));
    }

    private static Stream<Deletable> listDeleted(Position position) {
        Step step = stepAt(position);
        if (step instanceof CassandraStep.SetReplication change) {
            return Stream.of(new Deletable.Replicas(change.keyspace(), "any"));
        } else if (step instanceof CassandraStep.DecommissionNode node) {
            return Stream.of(memberOf(node.datacenter()));
        } else if (step instanceof CassandraStep.LeaveDatacenter leave) {
            return Stream.of(memberOf(leave.datacenter()));
        } else if (step instanceof RetireNodes retire && retire.software().equals("cassandra")) {
            return Stream.of(memberOf(retire.datacenter()));
        } else if (step instanceof RetireNodes retire
                && retire.software().equals("kafka")
                && !position.plan().strategy().equals(SharedClusterPlanBuilder.STRATEGY)) {
            return Stream.of(new Deletable.Topics(retire.datacenter()));
        } else if (step instanceof TwoClusterStep.DropTopics drop) {
            return Stream.of(new Deletable.Topics(drop.destination()));
        } else if (step instanceof TwoClusterStep.ClearDestination clear) {
            return Stream.of(new Deletable.Topics(clear.datacenter()));
        } else if (step instanceof KafkaStep.CleanMetadata clean) {
            return Stream.of(new Deletable.Znode(
                    clean.servers().stream().map(PlannedServer::endpoint).toList(), "/other"));
        } else if (step instanceof KubernetesStep.DeleteCluster delete) {
            return listResources(Side.TARGET, delete.name(), delete.locations());
        } else if (step instanceof KubernetesStep.RetireCluster retire) {
            return Stream.concat(
                    listResources(Side.SOURCE, retire.name(), retire.locations()),
                    retire.nodes().keySet().stream().map(PlannedDeletionsTest::memberOf));
        } else if (step instanceof KubernetesStep.ClearCluster clear
                && clear.keepData().isEmpty()) {
            return clear.datacenters().stream().map(name -> new Deletable.KubernetesDatacenter(Side.SOURCE, name));
        }
        return Stream.empty();
    }

    private static Stream<Deletable> listResources(
            Side side, String name, Optional<List<KubernetesStep.DatacenterLocation>> locations) {
        List<Deletable> resources = new ArrayList<>(List.of(new Deletable.KubernetesCluster(side, name)));
        locations
                .orElse(List.of())
                .forEach(location -> resources.add(new Deletable.KubernetesDatacenter(side, location.name())));
        return resources.stream();
    }

    private static Deletable memberOf(String datacenter) {
        return new Deletable.RingMember("127.0.0.1", datacenter);
    }

    private static void poll(Position position, Consumer<DeletionProof> handler) {
        RunNotes notes = JsonNotes.empty();
        GUARDS.listUnacceptedLosses(stepAt(position), position, notes)
                .forEach(loss -> Waiver.save(notes, new Waiver(loss, "test", "ann", Instant.EPOCH)));
        StepContext context = new StepContext(
                StepDriver.RUN,
                StepDriver.STEP,
                position.direction(),
                CLUSTER,
                1,
                Instant.EPOCH,
                Instant.EPOCH,
                Optional.empty(),
                notes);
        assertThat(GUARDS.runIfSafe(stepAt(position), position, context, provenContext -> {
                    handler.accept(provenContext.proof());
                    return Outcome.done();
                }))
                .isInstanceOf(Outcome.Done.class);
    }

    private static Step stepAt(Position position) {
        return position.findCurrentStep().orElseThrow();
    }

    private static Stream<Position> listPositions(ChangePlan plan) {
        return IntStream.range(0, plan.steps().size())
                .boxed()
                .flatMap(index -> Stream.of(Direction.values()).map(direction -> new Position(plan, index, direction)))
                .filter(position -> position.findCurrentStep().isPresent());
    }

    private static Stream<ChangePlan> loadPlans() {
        Stream<String> stored = readFiles("src/test/resources/compatibility/releases", "database.sql")
                .flatMap(dump -> Stream.of(dump.split("[\t\n]")))
                .filter(column -> column.startsWith("apiVersion: convoy/v1\\nkind: ChangePlan"))
                .map(String::translateEscapes);
        return Stream.concat(
                Stream.concat(stored, readFiles("changeplans", ".yaml")).map(PlanSerializer::fromYaml),
                Stream.of(
                        DrainOutPlanBuilder.build("fleet", TwoClustersTest.move()),
                        MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move()),
                        SharedClusterPlanBuilder.build("fleet", ZooKeeperPlanTest.move(ServerMode.LEADER)),
                        planExistingTarget("kafka-drain-out"),
                        planExistingTarget("kafka-mirror-maker")));
    }

    private static ChangePlan planExistingTarget(String strategy) {
        return TestKafkaPlans.plan(LedgerInventory.withTarget(TenantCluster.targetYaml() + "strategy: " + strategy));
    }

    private static Stream<String> readFiles(String directory, String suffix) {
        try (Stream<Path> files = Files.walk(Path.of(directory))) {
            List<String> texts = new ArrayList<>();
            for (Path file :
                    files.filter(path -> path.toString().endsWith(suffix)).toList()) {
                texts.add(Files.readString(file));
            }
            return texts.stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
