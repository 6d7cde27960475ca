package io.convoy.migration.provision;

import io.convoy.ReadFaults;
import io.convoy.common.base.FakeHosts;
import io.convoy.common.base.HostResolver;
import io.convoy.common.base.StepId;
import io.convoy.common.base.TestProofs;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.PollCache;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.execution.run.WindDown;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.PortProbe.PortState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Polls the real handler that deletes nodes, against simulated machines, DNS and a provisioner that finds machines by
 * address, as the example playbook does. Every read passes through {@link ReadFaults}.
 */
public final class RetirementScenario implements Provisioner {

    private static final int POLLS = 3;

    private final ReadFaults faults;
    private final FakeHosts hosts = new FakeHosts();
    private final Map<String, PortState> portsByAddress = new HashMap<>();
    private final List<String> orders = new ArrayList<>();
    private final RunNotes notes = JsonNotes.empty();
    private Optional<ProvisionState> fixedState = Optional.empty();

    public RetirementScenario(ReadFaults faults) {
        this.faults = faults;
    }

    public static PlannedNode node(String name, String address) {
        return new PlannedNode(name, "r1", Optional.of(address), Optional.empty(), Optional.empty());
    }

    /** Makes the name resolve to a machine whose ports are in this state. */
    public RetirementScenario point(String name, String address, PortState ports) {
        hosts.define(name, address);
        portsByAddress.put(address, ports);
        return this;
    }

    /** Makes the provisioner report this state, whatever the ports say. */
    public RetirementScenario reportState(ProvisionState state) {
        fixedState = Optional.of(state);
        return this;
    }

    public FakeHosts hosts() {
        return hosts;
    }

    public HostResolver resolver() {
        return host ->
                !host.matches("[\\d.]+") && faults.nextFault("DNS", host).isPresent() ? Set.of() : hosts.resolve(host);
    }

    public PortProbe portProbe() {
        return (address, port) ->
                faults.nextFault("ports", address + ":" + port).isPresent() ? PortState.NO_ANSWER : findPorts(address);
    }

    /** Returns the orders to stop or retire a node, such as {@code retire new-1}. */
    public List<String> orders() {
        return orders;
    }

    /** Polls several times, because a run repeats a blocked or failed poll, and returns whether an order was sent. */
    public boolean sendsOrder(NodeMembershipCheck check, Cluster cluster, RetireNodes step) {
        for (int poll = 0; poll < POLLS; poll++) {
            poll(check, cluster, step);
        }
        return !orders.isEmpty();
    }

    /** Polls a step that began an hour ago. As in a run, an exception only fails the poll. */
    public Outcome poll(NodeMembershipCheck check, Cluster cluster, RetireNodes step) {
        StepContext context = new StepContext(
                StepDriver.RUN,
                new StepId("retire"),
                RunState.Direction.BACK,
                cluster,
                1,
                Instant.EPOCH.plus(Duration.ofHours(1)),
                Instant.EPOCH,
                Optional.empty(),
                notes,
                TestProofs.EVERYTHING,
                WindDown.notRequested(),
                StreamGate.CLOSED,
                PollCache.NONE);
        try {
            return RetireHandlerFactory.create(this, check, run -> List.of(), resolver(), portProbe())
                    .advance(step, context);
        } catch (RuntimeException e) {
            return new Outcome.PollFailed(e.toString());
        }
    }

    public void waive(Outcome outcome) {
        StepObjections.listIn(outcome)
                .forEach(objection -> Waiver.save(notes, new Waiver(objection, "verified", "ann", Instant.EPOCH)));
    }

    @Override
    public ProvisionState readState(NodeOrder order) {
        if (faults.nextFault("provisioner", order.node()).isPresent()) {
            return new ProvisionState.Failed("no usable answer");
        }
        String address = order.address().orElseThrow();
        return fixedState.orElseGet(() -> findPorts(address) == PortState.OPEN
                ? new ProvisionState.Present(address)
                : new ProvisionState.Stopped(address));
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        throw new AssertionError("No node is started");
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        orders.add("stop " + order.node());
        return new ProvisionState.Underway("stopping");
    }

    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        orders.add("retire " + order.node());
        return new ProvisionState.Absent();
    }

    private PortState findPorts(String host) {
        return hosts.resolve(host).stream().findFirst().map(portsByAddress::get).orElse(PortState.NO_ANSWER);
    }
}
