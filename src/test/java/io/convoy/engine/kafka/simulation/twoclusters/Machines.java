package io.convoy.engine.kafka.simulation.twoclusters;

import static java.util.Objects.requireNonNull;

import io.convoy.engine.kafka.twoclusters.MirrorSettings;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.simulation.ConvoyLink;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The provisioner of both clusters' brokers and of MirrorMaker's worker. */
final class Machines implements Provisioner {

    static final Duration STARTUP_TIME = Duration.ofSeconds(10);

    private static final ProvisionState NO_ANSWER = new ProvisionState.Failed("The provisioner does not answer");

    private final RecordCluster source;
    private final RecordCluster destination;
    private final MirrorWorker worker;
    private final ConvoyLink link;
    private final Map<String, Machine> byName = new TreeMap<>();
    private final Outage shortage = new Outage();

    Machines(RecordCluster source, RecordCluster destination, MirrorWorker worker, ConvoyLink link) {
        this.source = source;
        this.destination = destination;
        this.worker = worker;
        this.link = link;
        source.brokers.forEach((id, broker) -> byName.put(source + "-" + id, broker));
    }

    /** Destroys the worker's machine. No other can be created for some time. */
    void loseWorker(Duration time) {
        worker.findMachine().ifPresent(machine -> {
            worker.crash();
            byName.values().remove(machine);
            shortage.extend(time);
        });
    }

    boolean hasBrokerAt(String address) {
        return Stream.of(source, destination)
                .flatMap(cluster -> cluster.brokers.values().stream())
                .anyMatch(broker -> broker.address.equals(address) && broker.isRunning());
    }

    @Override
    public ProvisionState readState(NodeOrder order) {
        if (!link.isOpen()) {
            return NO_ANSWER;
        }
        Machine machine = byName.get(order.node());
        if (machine == null) {
            return new ProvisionState.Absent();
        }
        if (machine.isStopped || !machine.outage.isOver()) {
            return new ProvisionState.Stopped(machine.address, "", machine.mark);
        }
        return machine.isRunning()
                ? new ProvisionState.Present(machine.address)
                : new ProvisionState.Underway("starting");
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        if (link.isOpen() && !byName.containsKey(order.node())) {
            if (!shortage.isOver()) {
                return new ProvisionState.Failed("No machine is available");
            }
            create(order);
        }
        return change(order, "starts", machine -> machine.isStopped, machine -> start(machine, order));
    }

    @Override
    public ProvisionState reconfigure(NodeOrder order) {
        Machine machine = byName.get(order.node());
        if (link.isOpen() && machine != null && machine.isStopped) {
            machine.settings = order.settings();
        }
        return provide(order);
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        return change(order, "stops", machine -> !machine.isStopped || !machine.mark.equals(order.mark()), machine -> {
            machine.isStopped = true;
            machine.mark = order.mark();
            order.mark().ifPresent(mark -> giveUp(machine));
        });
    }

    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        return change(order, "deletes", machine -> true, machine -> {
            byName.remove(order.node());
            giveUp(machine);
        });
    }

    private void create(NodeOrder order) {
        Map<String, String> settings = new TreeMap<>(order.settings());
        settings.putIfAbsent("log.dirs", "/data");
        Machine machine =
                new Machine(order.address().orElseThrow(), order.placement().rack(), settings);
        machine.isStopped = true;
        byName.put(order.node(), machine);
        if (!order.software().equals(MirrorSettings.SOFTWARE)) {
            if (destination.isRetired()) {
                destination.topics.clear();
                destination.groups.clear();
                destination.authorizer.acls.clear();
            }
            destination.clusterId = requireNonNull(order.settings().get("cluster.id"));
            destination.brokers.put(
                    Integer.valueOf(requireNonNull(order.settings().get(NodeOrder.NODE_ID_KEY))), machine);
        }
    }

    private void start(Machine machine, NodeOrder order) {
        machine.isStopped = false;
        machine.startup.extend(STARTUP_TIME);
        if (order.software().equals(MirrorSettings.SOFTWARE)) {
            worker.startOn(machine);
        }
    }

    private void giveUp(Machine machine) {
        List<RecordCluster> intact = Stream.of(source, destination)
                .filter(cluster -> !cluster.isRetired())
                .toList();
        machine.isStopped = true;
        machine.isRetired = true;
        intact.stream()
                .filter(RecordCluster::isRetired)
                .forEach(cluster -> cluster.topics.values().forEach(cluster.beforeDestruction));
    }

    private ProvisionState change(NodeOrder order, String verb, Predicate<Machine> isNeeded, Consumer<Machine> action) {
        Machine machine = byName.get(order.node());
        if (link.isOpen() && machine != null && isNeeded.test(machine)) {
            action.accept(machine);
            if (!link.acknowledge(verb + " " + order.node())) {
                return NO_ANSWER;
            }
        }
        return readState(order);
    }
}
