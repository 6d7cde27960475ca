package io.convoy.engine.kafka.amendment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView.LiveBroker;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Node;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.replan.AmendedRun;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep.MoveControllers;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes the brokers of the sample move from brokers 1 to 3 to brokers 4 to 6. */
class KafkaAmendmentTest {

    private static final ChangePlan PLAN = AmendedRun.readSamplePlan("demo-kafka/payments.yaml");

    private final Map<Integer, LiveBroker> brokers = new TreeMap<>();
    private final AmendedRun run = new AmendedRun(PLAN, edit("", "").orElseThrow(), (plan, entry) -> new BrokerAmender(
                    plan, entry, new LiveBrokers("id", List.copyOf(brokers.values())), AmendedRun.RESOLVER, id -> true)
            .amend());

    @BeforeEach
    void startBrokers() {
        for (int number = 1; number <= 3; number++) {
            start(number, "127.21.1." + number, "dc_old-r" + number);
            start(number + 3, "127.21.2." + number, "dc_new-r" + number);
        }
        run.moveTo("move-partitions");
    }

    @Test
    void aBrokerThatIsMerelyDownNeedsNoAmendmentAtAnyStep() {
        brokers.keySet().removeAll(List.of(1, 5));
        for (String step : run.listNames()) {
            run.moveTo(step);
            assertThat(run.draft(Optional.empty()).changes()).as(step).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.21.1.1", "127.21.1.9"})
    void aReplacedOldBrokerIsDrainedDeletedAndATargetOfTheRollback(String address) {
        brokers.remove(1);
        start(9, address, "dc_old-r1");
        run.amend();

        PlannedStep move = run.findStep("move-partitions");
        assertThat(((MovePartitions) move.apply()).source()).containsExactly(1, 2, 3, 9);
        assertThat(((MovePartitions) move.undo().step().orElseThrow()).destination())
                .containsExactly(1, 2, 3, 9);
        assertThat(LostNode.listBrokerIds(run.notes)).containsExactly(1);
        assertThat(listWiped(run.findStep("retire-dc_old").apply()))
                .containsExactly("127.21.1.2", "127.21.1.3", address);
        assertThat(((MoveControllers) run.findStep("share-votes").apply()).voters())
                .containsExactly(2, 3, 4, 5, 6, 9);
    }

    @Test
    void aReplacedNewBrokerIsCheckedBeforeItGetsPartitionsAndAVote() {
        run.moveTo("cutover");
        brokers.remove(4);
        start(9, "127.21.2.9", "dc_new-r1");
        run.amend();

        assertThat(run.listNames().stream().skip(run.position.step()))
                .startsWith("join-dc_new", "move-partitions", "exchange-votes", "cutover");
        assertThat(listWiped(run.findStep("provision-dc_new").undo().step().orElseThrow()))
                .containsExactly("127.21.2.2", "127.21.2.3", "127.21.2.9");
        assertThat(run.findStep("retire-dc_old")).isIn(PLAN.steps());
        assertThat(run.position.plan().steps().get(run.position.step() + 1).limit())
                .isEqualTo(run.findStep("move-partitions").limit().plusDays(1));
    }

    @Test
    void aReplacedIdCanReturnAndBeReplacedAgain() {
        int previous = 1;
        for (int id : List.of(9, 1, 9, 1)) {
            brokers.remove(previous);
            start(id, "127.21.1.1", "dc_old-r1");

            run.amend();

            assertThat(LostNode.listBrokerIds(run.notes)).containsExactly(previous);
            assertThat(listWiped(run.findStep("retire-dc_old").apply()))
                    .containsExactly("127.21.1.2", "127.21.1.3", "127.21.1.1");
            assertThat(((MoveControllers) run.findStep("share-votes").apply()).voters())
                    .containsExactlyInAnyOrder(2, 3, 4, 5, 6, id);
            previous = id;
        }
        assertThat(LostNode.listIn(run.notes)).hasSize(4);
    }

    @Test
    void aRollbackTakesAnAddedBroker() {
        run.startRollback();
        start(9, "127.21.2.9", "dc_new-r1");
        run.amend();

        assertThat(((MovePartitions) run.position.findCurrentStep().orElseThrow()).source())
                .containsExactly(4, 5, 6, 9);
        assertThat(LostNode.listBrokerIds(run.notes)).isEmpty();
    }

    @Test
    void aBrokerOfUnknownSideIsRefusedUntilTheInventoryListsIt() {
        run.moveTo("retire-dc_old");
        Optional<Cluster> listed = edit(
                "- {name: dc-old-1,",
                "- {name: extra, address: 127.21.1.9, rack: other}\n          - {name: dc-old-1,");
        assertThatThrownBy(() -> run.draft(listed)).hasMessageContaining("differ from its brokers");
        start(9, "127.21.1.9", "other");
        assertThat(run.draft(Optional.empty()).refusals())
                .singleElement()
                .asString()
                .contains("Broker 9");
        assertThat(run.draft(Optional.empty()).changes()).isEmpty();

        run.amend(listed);

        assertThat(listWiped(run.findStep("retire-dc_old").apply())).contains("127.21.1.9");
    }

    @Test
    void anotherAddressDoesNotHoldTheCopy() {
        start(2, "127.21.1.8", "dc_old-r2");

        assertThat(run.amend().heldSteps().get(0).word()).isEqualTo("point-of-no-return");
        assertThat(listWiped(run.findStep("retire-dc_old").apply()))
                .containsExactly("127.21.1.1", "127.21.1.8", "127.21.1.3");
    }

    @Test
    void betweenTwoClustersAnImportChangesOnlyWhatIsDeleted() {
        AmendedRun separate = new AmendedRun(PLAN, run.entry, (plan, entry) -> entry.listDatacenters().stream()
                .filter(entry::hasUncheckedNodes)
                .forEach(datacenter -> KafkaReplanner.amendSeparateCluster(datacenter, plan, entry)));

        assertThat(separate.amend(edit("address: 127.21.1.2", "address: 127.21.1.8"))
                        .steps())
                .hasSize(1);
        assertThat(listWiped(separate.findStep("retire-dc_old").apply()))
                .containsExactly("127.21.1.1", "127.21.1.8", "127.21.1.3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"payments", "clicks"})
    void aPlanOfAnEarlierReleaseTakesABroker(String cluster) {
        brokers.clear();
        AmendedRun old = new AmendedRun(
                AmendedRun.readReleasedPlan(cluster),
                AmendedRun.readReleasedEntry(cluster),
                (plan, entry) -> new BrokerAmender(
                                plan,
                                entry,
                                new LiveBrokers("id", List.copyOf(brokers.values())),
                                AmendedRun.RESOLVER,
                                id -> true)
                        .amend());
        old.moveTo("move-partitions");
        assertThat(old.draft(Optional.empty()).changes()).isEmpty();
        Node node = old.entry.datacenters().get(0).nodes(old.entry.name()).get(0);
        start(99, node.address().orElseThrow(), node.rack());

        old.amend();

        assertThat(((MovePartitions) old.findStep("move-partitions").apply()).source())
                .contains(99);
    }

    private void start(int id, String address, String rack) {
        brokers.put(id, new LiveBroker(new BrokerId(id), address, 9092, Optional.of(rack), Optional.empty()));
    }

    private List<String> listWiped(Step step) {
        return ((RetireNodes) step)
                .nodes().stream()
                        .filter(node -> !LostNode.isLost(run.notes, node))
                        .map(node -> node.address().orElseThrow())
                        .toList();
    }

    private static Optional<Cluster> edit(String from, String to) {
        return Optional.of(AmendedRun.readSampleEntry("demo-kafka.yaml", yaml -> yaml.replace(from, to)));
    }
}
