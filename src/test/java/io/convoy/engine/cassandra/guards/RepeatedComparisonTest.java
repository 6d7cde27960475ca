package io.convoy.engine.cassandra.guards;

import static io.convoy.engine.cassandra.connection.FakeRing.NEW;
import static io.convoy.engine.cassandra.connection.FakeRing.OLD;
import static io.convoy.engine.cassandra.model.TestClusters.perDatacenter;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.engine.cassandra.baseline.ComparisonBaselines;
import io.convoy.engine.cassandra.baseline.InMemoryComparisonBaselines;
import io.convoy.engine.cassandra.connection.FakeCassandraConnections;
import io.convoy.engine.cassandra.connection.FakeRing;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.engine.cassandra.verify.VerifyDatacenterHandler;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.GuardedStep;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what the production handler and guard compare again after events on a large fake ring of three datacenters. */
class RepeatedComparisonTest {
    private static final Cluster CLUSTER = TestClusters.orders();
    private static final String EVERY_TABLE = "*";
    private static final VerifyDatacenter FIRST = new VerifyDatacenter(NEW, OLD, List.of("shop"));
    private static final VerifyDatacenter AGAIN =
            new VerifyDatacenter(NEW, OLD, List.of("shop"), Optional.empty(), Optional.of(true));
    private static final VerifyDatacenter STANDSTILL =
            new VerifyDatacenter(NEW, OLD, List.of("shop"), Optional.empty(), Optional.of(true), Optional.of(true));
    private static final ChangePlan PLAN = new ChangePlan(
            "lab",
            CLUSTER.name(),
            "cassandra-add-datacenter",
            "",
            List.of(),
            List.of(),
            StepDraft.assignIds(List.of(
                    draft("replicate", new SetReplication("shop", perDatacenter(OLD, 3, NEW, 3)))
                            .undoneBy(new SetReplication("shop", perDatacenter(OLD, 3)), ""),
                    draft("verify", FIRST),
                    draft("commit", new PointOfNoReturn("")),
                    draft("withdraw", new SetReplication("shop", perDatacenter(NEW, 3))))));

    @AutoClose
    private final FakeCassandraConnections connections = new FakeCassandraConnections(CLUSTER);

    private final FakeRing ring = new FakeRing();
    private final ComparisonBaselines baselines = new InMemoryComparisonBaselines();
    private final VerifyDatacenterHandler handler = new VerifyDatacenterHandler(connections, baselines);
    private final GuardClusterAccess access = new LiveGuardClusterAccess(
            connections, handler, new RepairKeyspaceHandler(connections), id -> Integer.MAX_VALUE);
    private final List<DeletionGuard> guards = List.of(new ReplicaComparisonGuard(access, baselines));
    private GuardedStep run = new GuardedStep(PLAN, CLUSTER, "withdraw", Direction.FORWARD, Duration.ofMinutes(5));

    @BeforeEach
    void compareOnce() {
        ring.addNode("127.0.1.2", OLD);
        ring.addNode("127.0.2.2", NEW);
        ring.addNode("127.0.3.1", "dc_other");
        ring.furtherTables.put("locks", 864_000);
        ring.mebibytesOfRows = 1 << 20;
        ring.repairStatus = List.of("COMPLETED", "Previewed data was in sync");
        connections.reconnect(ring, ring.newNode, ReadFaults.none());
        assertThat(compare(FIRST)).containsExactly(EVERY_TABLE);
    }

    @Test
    void aNewNodesRestartAndAnotherDatacentersDepartureInvalidateNothing() {
        ring.newNode.startMillis++;
        ring.nodes.removeIf(node -> node.datacenter.equals("dc_other"));

        assertThat(compare(AGAIN)).isEmpty();
        assertThat(withdraw()).isEmpty();
    }

    @Test
    void aRollbackStillNoticesTheRestartOfANewNode() {
        ring.newNode.startMillis++;
        compare(AGAIN);
        run = new GuardedStep(PLAN, CLUSTER, "replicate", Direction.BACK, Duration.ofMinutes(5));

        assertThat(withdraw()).containsExactly(EVERY_TABLE);
    }

    @Test
    void newNodesThatFailedTogetherMayHaveLostWrites() {
        ring.nodes.stream().filter(node -> node.datacenter.equals(NEW)).forEach(node -> node.startMillis++);

        assertThat(withdraw()).containsExactly("repair of dc_new,dc_old", EVERY_TABLE);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "3, 1, 0", "3, 2, 2", "5, 2, 0"})
    void theRangesOfNewNodesAreProvenAgainIfAQuorumOfTheReplicasRestartedTogether(
            int replicas, int restarts, int passes) {
        IntStream.rangeClosed(3, 6).forEach(number -> ring.addNode("127.0.2." + number, NEW));
        ring.keyspaces.put("shop", perDatacenter(OLD, 3, NEW, replicas));
        compare(FIRST);
        ring.nodes.stream()
                .filter(node -> node.datacenter.equals(NEW))
                .limit(restarts)
                .forEach(node -> node.startMillis++);

        assertThat(withdraw()).hasSize(passes);
    }

    @Test
    void restartsOfOldNodesCostOnePassImmediatelyBeforeTheWithdrawal() {
        for (FakeRing.Node node : ring.nodes) {
            node.startMillis++;
            assertThat(compare(AGAIN)).isEmpty();
        }

        assertThat(withdraw()).containsExactly(EVERY_TABLE);
    }

    @ParameterizedTest
    @CsvSource({"127.0.2.2, 1, 1", "127.0.1.2, 0, 1", "127.0.1.2, 1, 2"})
    void onlyARestartAmongOldNodesWithClientsRepeatsTheGuardsPass(String address, int writes, int passes) {
        ring.oldNode.startMillis++;
        assertThat(run.isAllowedWithin(1, guards)).isFalse();
        ring.oldNode.writes += writes;
        ring.nodes.stream().filter(node -> node.address.equals(address)).forEach(node -> node.startMillis++);

        assertThat(withdraw()).hasSize(passes);
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void restartsOfNewNodesAreHarmlessOnlyIfAReadingShowedThemApart(boolean isReadBetween, int passes) {
        ring.newNode.startMillis += Duration.ofHours(1).toMillis();
        if (isReadBetween) {
            compare(AGAIN);
        }
        ring.nodes.get(3).startMillis += Duration.ofHours(2).toMillis();

        assertThat(withdraw()).hasSize(passes);
    }

    @ParameterizedTest
    @CsvSource({"65, 100, true", "85, 100, false", "50, 55, false", "100, 200, false"})
    void aNewNodeIsRepairedIfItIsFarSmallerThanTheOldAndTheOtherNewOnes(
            long gibibytes, long ofOther, boolean isRepaired) {
        ring.nodes.forEach(node -> node.bytesOfShop = (node.datacenter.equals(NEW) ? ofOther : 100) << 30);
        ring.newNode.bytesOfShop = gibibytes << 30;
        access.pollComparison(FIRST, run.nextContext());

        assertThat(takePreviews()).containsOnly(isRepaired ? "repair of " + NEW : EVERY_TABLE);
    }

    @Test
    void aReplacementWithItsPredecessorsHostIdIsRepairedWithTheOldReplicas() {
        ring.newNode.startMillis++;
        ring.newNode.storageId = Optional.of(2L);

        assertThat(compare(AGAIN)).containsExactly("repair of " + NEW + "," + OLD);
        assertThat(compare(AGAIN)).isEmpty();
        assertThat(withdraw()).containsExactly(EVERY_TABLE);
    }

    @ParameterizedTest
    @CsvSource({"1024, true", "1048576, false"})
    void aDowntimeComparesARepairWithTheOldReplicasIfAPassIsShort(int mebibytes, boolean isCompared) {
        run = new GuardedStep(PLAN, CLUSTER, "withdraw", Direction.FORWARD, Duration.ofMinutes(5));
        ring.mebibytesOfRows = mebibytes;
        ring.keyspaces.put("shop", perDatacenter(OLD, 2, NEW, 2));
        compare(FIRST);
        ring.newNode.startMillis++;
        ring.newNode.storageId = Optional.of(2L);
        compare(AGAIN);
        ring.oldNode.lostHints = 1;

        List<String> commands = compare(STANDSTILL);

        assertThat(commands).startsWith("repair of " + NEW + "," + OLD);
        assertThat(commands.contains(EVERY_TABLE)).isEqualTo(isCompared);
    }

    @Test
    void aNodeThatDoesNotTellItsStorageIsRepairedAndCannotRepeatThePass() {
        ring.newNode.storageId = Optional.empty();
        ring.newNode.startMillis++;
        assertThat(run.isAllowedWithin(1, guards)).isFalse();
        ring.newNode.startMillis++;

        assertThat(withdraw()).startsWith("repair of " + NEW + "," + OLD).containsOnlyOnce(EVERY_TABLE);
        assertThat(withdraw()).isEmpty();
    }

    @Test
    void oldNodesThatCrashedTogetherUnderClientsAreRepairedWithTheNewOnes() {
        ring.nodes.stream().filter(node -> node.datacenter.equals(OLD)).forEach(node -> node.startMillis++);
        ring.oldNode.writes++;

        assertThat(withdraw()).containsExactly("repair of " + NEW + "," + OLD, EVERY_TABLE);
    }

    @Test
    void aRepairLeavesOutWaivedTablesAndNamesThoseWithShortLivedTombstones() {
        ring.furtherTables.put("sessions", 3_600);
        ring.oldNode.lostHints = 1;
        Waiver.save(
                run.nextContext().notes(),
                new Waiver(StepObjection.waivable("table", "shop.locks", ""), "damaged", "ann", Instant.EPOCH));

        assertThat(access.pollComparison(AGAIN, run.nextContext()).toString())
                .contains("deleted rows of shop.sessions");
        assertThat(ring.repairs).isNotEmpty().allSatisfy(options -> assertThat(
                        String.valueOf(options.get("columnFamilies")).split(","))
                .containsExactlyInAnyOrder("rows", "sessions"));
    }

    @Test
    void aCountedLossIsComparedOnceEvenIfItsCounterIsReset() {
        ring.oldNode.lostHints = 1;
        handler.estimateRemaining(AGAIN, run.nextContext());
        ring.oldNode.lostHints = 0;
        ring.oldNode.startMillis++;

        assertThat(compare(AGAIN)).containsExactly("repair of " + NEW, EVERY_TABLE);
        assertThat(compare(AGAIN)).isEmpty();
    }

    @Test
    void aTableWithShortLivedHintsIsComparedAloneAndInTheDowntimeOnlyWithTransactions() {
        ring.furtherTables.put("sessions", 3_600);
        assertThat(compare(AGAIN)).containsExactly("sessions");
        assertThat(compare(STANDSTILL)).isEmpty();

        ring.transactionTables.add("sessions");
        assertThat(compare(STANDSTILL)).containsExactly("sessions");
    }

    @Test
    void afterARestartTheDowntimeComparesTheTablesThatEverHadTransactions() {
        ring.transactionTables.add("locks");
        assertThat(handler.estimateRemaining(STANDSTILL, run.nextContext())).isZero();
        ring.transactionTables.clear();
        ring.oldNode.startMillis++;
        compare(AGAIN);

        assertThat(handler.estimateRemaining(STANDSTILL, run.nextContext())).isPositive();
        assertThat(compare(STANDSTILL)).containsExactly("locks");
        assertThat(handler.estimateRemaining(STANDSTILL, run.nextContext())).isZero();
        assertThat(withdraw()).containsExactly(EVERY_TABLE);
    }

    @Test
    void aLimitOnStoredHintsCostsOnePassOutsideTheDowntime() {
        ring.transactionTables.add("locks");
        ring.oldNode.settings.put("max_hints_size_per_host", "1GiB");
        compare(FIRST);

        assertThat(compare(STANDSTILL)).containsExactly("locks");
        assertThat(compare(AGAIN)).isEmpty();
        assertThat(withdraw()).containsExactly(EVERY_TABLE);
    }

    @Test
    void aSilentOldNodeDelaysTheComparisonInsteadOfWideningIt() {
        ring.nodes.get(2).answersJmx = false;
        assertThat(access.pollComparison(STANDSTILL, run.nextContext()).toString())
                .contains("hint counters of 127.0.1.2");
        ring.nodes.get(2).answersJmx = true;
        connections.reconnect(ring, ring.newNode, ReadFaults.none());

        assertThat(compare(STANDSTILL)).isEmpty();
    }

    @Test
    void aSmallTableInALargeRingIsReadInsteadOfValidatedAndReportedEarlyIfUnreadable() {
        ring.tokensPerNode = 256;
        ring.repairStatus = List.of("IN_PROGRESS");
        Outcome outcome = Outcome.done();
        for (int poll = 0; poll < 100 && StepObjections.listIn(outcome).isEmpty(); poll++) {
            outcome = access.pollComparison(FIRST, run.nextContext());
        }

        assertThat(StepObjections.listIn(outcome))
                .extracting(StepObjection::name)
                .containsExactly("table:shop.locks");
        assertThat(takePreviews()).containsExactly("rows");
    }

    private List<String> compare(VerifyDatacenter step) {
        assertThat(IntStream.range(0, 5)
                        .anyMatch(poll -> access.pollComparison(step, run.nextContext()) instanceof Outcome.Done))
                .isTrue();
        return takePreviews();
    }

    private List<String> withdraw() {
        assertThat(run.isAllowedWithin(5, guards)).isTrue();
        return takePreviews();
    }

    /** Returns the tables of each preview repair since the last call. One preview covers the fake's whole ring. */
    private List<String> takePreviews() {
        List<String> tables = ring.repairs.stream()
                .map(options -> "NONE".equals(options.get("previewKind"))
                        ? "repair of " + options.get("dataCenters")
                        : Objects.toString(options.get("columnFamilies"), EVERY_TABLE))
                .toList();
        ring.repairs.clear();
        return tables;
    }

    private static StepDraft draft(String name, Step step) {
        return StepDraft.of("test", name, name, step, Duration.ofSeconds(1));
    }
}
