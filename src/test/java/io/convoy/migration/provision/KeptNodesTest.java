package io.convoy.migration.provision;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.Stubs;
import io.convoy.common.base.FakeHosts;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.program.aftercare.InMemoryItemContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Stops an old node with its data, changes the world, and then asks for the deletion. */
class KeptNodesTest {

    private static final String HOST = "old.invalid";
    private static final String ADDRESS = "127.0.0.9";
    private static final Cluster CLUSTER = InMemoryItemContext.createCluster(Map.of());
    private static final RetireNodes STEP = new RetireNodes(
                    "old",
                    "cassandra",
                    "5.0.9",
                    List.of(new PlannedNode("o1", "r1", Optional.of(HOST), Optional.empty(), Optional.empty())))
            .withKeepData(Optional.of(Duration.ofDays(7)));

    private final RunId run = RunId.random();
    private final RunNotes notes = JsonNotes.empty();
    private final FakeHosts hosts = new FakeHosts().define(HOST, ADDRESS);
    private final Machine machine = new Machine();
    private final List<Cluster> inventory = new ArrayList<>(List.of(CLUSTER));
    private final ItemContext item = new InMemoryItemContext(run, CLUSTER, CLUSTER, List.of(STEP));
    private PortProbe.PortState ports = PortProbe.PortState.REFUSED;

    @Test
    void theRunKeepsTheDataAndAftercareDeletesIt() {
        assertThat(retire(Optional.empty())).isInstanceOf(Outcome.Done.class);
        assertThat(machine.state).isInstanceOf(ProvisionState.Stopped.class);

        assertThat(delete()).isInstanceOf(CheckResult.Done.class);
        assertThat(machine.state).isInstanceOf(ProvisionState.Absent.class);
        assertThat(delete()).as("once more").isInstanceOf(CheckResult.Done.class);
    }

    @Test
    void aProvisionerWithoutMarksLeavesTheRebootAndTheDeletionToTheOperator() {
        machine.supportsMarks = false;

        assertThat(retire(Optional.empty())).isInstanceOfSatisfying(Outcome.NeedsOperator.class, outcome -> assertThat(
                        outcome.request().toString())
                .contains("boot")
                .doesNotContainIgnoringCase("delete"));
        assertThat(retire(Optional.of("disabled"))).isInstanceOf(Outcome.Done.class);
        assertDeletionIsRefused();
    }

    @Test
    void aNodeThatItsClusterUsesAgainIsNotDeleted() {
        retire(Optional.empty());
        NodeMembershipCheck inUse = Stubs.create(
                NodeMembershipCheck.class,
                (method, arguments) -> method.equals("supportsSoftware") ? true : Optional.of("it has replicas"));

        assertThat(delete(inUse)).isInstanceOf(CheckResult.Failed.class);
        assertThat(machine.state).isInstanceOf(ProvisionState.Stopped.class);
    }

    @Test
    void aNodeThatTheRunDidNotStopIsNotDeleted() {
        machine.state = new ProvisionState.Stopped(HOST);
        assertDeletionIsRefused();
    }

    @Test
    void aNameThatLeadsElsewhereOrNowhereIsNotDeleted() {
        retire(Optional.empty());
        hosts.define(HOST, "127.0.0.10");
        assertDeletionIsRefused();
        hosts.define(HOST);
        assertDeletionIsRefused();
    }

    @Test
    void anAddressThatTheInventoryHasAgainIsNotDeleted() {
        retire(Optional.empty());
        inventory.add(CLUSTER.withMove(
                List.of(new Datacenter(
                        "other",
                        "lab",
                        "here",
                        new NamedNodes(List.of(new Node("x1", Optional.of(ADDRESS), "r1", Optional.empty()))))),
                Optional.empty()));
        assertDeletionIsRefused();
    }

    @Test
    void aMachineWithARunningServerIsNotDeleted() {
        retire(Optional.empty());
        ports = PortProbe.PortState.OPEN;
        assertDeletionIsRefused();
    }

    @Test
    void aMachineWithAnotherMarkOrAnUnknownStateIsNotDeleted() {
        retire(Optional.empty());
        machine.state = new ProvisionState.Stopped(HOST, "", Optional.of("another"));
        assertDeletionIsRefused();
        machine.state = new ProvisionState.Failed("unreachable");
        assertDeletionIsRefused();
    }

    @Test
    void aFailedDeletionCanBeRepeated() {
        retire(Optional.empty());
        machine.deletionResult = new ProvisionState.Failed("unreachable");
        assertThat(delete()).isInstanceOf(CheckResult.Failed.class);

        machine.deletionResult = new ProvisionState.Absent();
        assertThat(delete()).isInstanceOf(CheckResult.Done.class);
    }

    private void assertDeletionIsRefused() {
        assertThat(delete()).isInstanceOf(CheckResult.Failed.class);
        assertThat(machine.state).isNotInstanceOf(ProvisionState.Absent.class);
    }

    private Outcome retire(Optional<String> confirmation) {
        return RetireHandlerFactory.create(
                        machine, new DepartedNodes(), id -> List.of(), hosts, (address, port) -> ports)
                .advance(
                        STEP,
                        new StepContext(
                                run,
                                new StepId("retire"),
                                RunState.Direction.FORWARD,
                                CLUSTER,
                                1,
                                Instant.EPOCH,
                                Instant.EPOCH,
                                confirmation,
                                notes));
    }

    private CheckResult delete(NodeMembershipCheck... checks) {
        return new KeptNodeDeleter(
                        new ProvisionerSelector(() -> machine),
                        () -> inventory,
                        hosts,
                        (address, port) -> ports,
                        List.of(checks))
                .delete(item, notes);
    }

    private static final class Machine implements Provisioner {
        ProvisionState state = new ProvisionState.Present(HOST);
        ProvisionState deletionResult = new ProvisionState.Absent();
        boolean supportsMarks = true;

        @Override
        public ProvisionState readState(NodeOrder order) {
            return state;
        }

        @Override
        public ProvisionState provide(NodeOrder order) {
            throw new AssertionError("An old node must not be started");
        }

        @Override
        public ProvisionState stop(NodeOrder order) {
            state = new ProvisionState.Stopped(HOST, "", order.mark().filter(mark -> supportsMarks));
            return state;
        }

        @Override
        public ProvisionState retireUnchecked(NodeOrder order) {
            assertThat(order.mark()).isPresent();
            state = deletionResult;
            return state;
        }
    }

    private static final class DepartedNodes implements NodeMembershipCheck {
        @Override
        public boolean supportsSoftware(String software) {
            return true;
        }

        @Override
        public NodeIdentity identifyNode(StepContext context, RetireNodes step, PlannedNode node, String address) {
            return new NodeIdentity.Confirmed(Optional.empty());
        }

        @Override
        public List<String> listDownMembers(StepContext context, RetireNodes step) {
            return List.of();
        }

        @Override
        public Optional<Outcome> findDeletionObstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
            return Optional.empty();
        }
    }
}
