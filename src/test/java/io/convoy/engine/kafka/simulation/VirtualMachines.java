package io.convoy.engine.kafka.simulation;

import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Creates or deletes one machine a minute, as plans assume. It does whatever it is told to. */
final class VirtualMachines implements Provisioner {

    private static final Duration TIME_PER_ORDER = Duration.ofMinutes(1);
    private static final ProvisionState UNREACHABLE = new ProvisionState.Failed("The machine does not answer");

    Consumer<Machine> beforeStop = machine -> {};
    Consumer<Machine> beforeDeletion = machine -> {};

    /** Whether a machine that does not answer is reported as stopped, as the manual provisioner does. */
    boolean probesOnlyPorts;

    boolean supportsMarks = true;

    private final VirtualKafka kafka;
    private final ConvoyLink link;

    private final Map<String, Optional<String>> marks = new HashMap<>();

    VirtualMachines(VirtualKafka kafka, ConvoyLink link) {
        this.kafka = kafka;
        this.link = link;
    }

    @Override
    public ProvisionState readState(NodeOrder order) {
        ProvisionState state = inspect(order);
        return probesOnlyPorts && state.equals(UNREACHABLE)
                ? new ProvisionState.Stopped(order.address().orElse(""))
                : state;
    }

    @Override
    public boolean probesOnlyPorts() {
        return probesOnlyPorts;
    }

    private ProvisionState inspect(NodeOrder order) {
        String address = order.address().orElse("");
        Machine machine = kafka.network.machines.get(address);
        if (!link.isOpen() || (machine != null && !machine.isReachable())) {
            return UNREACHABLE;
        }
        if (kafka.network.pendingOrders.containsKey(address)) {
            return new ProvisionState.Underway("ordered");
        }
        if (machine == null) {
            return new ProvisionState.Absent();
        }
        return machine.isEnabled
                ? new ProvisionState.Present(address)
                : new ProvisionState.Stopped(address, "", marks.getOrDefault(address, Optional.empty()));
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        ProvisionState state = inspect(order);
        if (state instanceof ProvisionState.Absent) {
            Machine machine = new Machine(
                    Integer.parseInt(Objects.requireNonNull(order.settings().get(NodeOrder.NODE_ID_KEY))),
                    order.address().orElseThrow(),
                    true,
                    order.settings());
            if (kafka.hasRacks) {
                machine.settings.put("broker.rack", order.placement().rack());
            }
            enqueue(machine, () -> kafka.addMachine(machine));
            return acknowledge("orders", order);
        }
        return state instanceof ProvisionState.Stopped
                ? change("starts", order, machine -> kafka.change(() -> machine.isEnabled = true))
                : state;
    }

    @Override
    public ProvisionState reconfigure(NodeOrder order) {
        return inspect(order) instanceof ProvisionState.Stopped
                ? change(
                        "reconfigures",
                        order,
                        machine -> kafka.change(() -> {
                            machine.settings = order.settings();
                            machine.isEnabled = true;
                        }))
                : provide(order);
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        return change("stops", order, machine -> {
            marks.put(machine.address, order.mark().filter(mark -> supportsMarks));
            disable(machine);
        });
    }

    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        return change("deletes", order, machine -> {
            disable(machine);
            enqueue(machine, () -> {
                beforeDeletion.accept(machine);
                kafka.deleteMachine(machine);
            });
        });
    }

    Optional<Instant> findNextCompletion() {
        return kafka.network.pendingOrders.values().stream().min(Comparator.naturalOrder());
    }

    private void disable(Machine machine) {
        if (machine.isEnabled) {
            kafka.change(() -> {
                beforeStop.accept(machine);
                machine.isEnabled = false;
            });
        }
    }

    private ProvisionState change(String verb, NodeOrder order, Consumer<Machine> action) {
        Machine machine = kafka.network.machines.get(order.address().orElse(""));
        if (machine == null
                || kafka.network.pendingOrders.containsKey(machine.address)
                || inspect(order).equals(UNREACHABLE)) {
            return inspect(order);
        }
        action.accept(machine);
        return acknowledge(verb, order);
    }

    private ProvisionState acknowledge(String verb, NodeOrder order) {
        return link.acknowledge(verb + " " + order.node()) ? inspect(order) : UNREACHABLE;
    }

    private void enqueue(Machine machine, Runnable action) {
        Instant end = VirtualTime.now().plus(TIME_PER_ORDER.multipliedBy(kafka.network.pendingOrders.size() + 1L));
        kafka.network.pendingOrders.put(machine.address, end);
        VirtualTime.schedule(end, () -> {
            kafka.network.pendingOrders.remove(machine.address);
            action.run();
        });
    }
}
