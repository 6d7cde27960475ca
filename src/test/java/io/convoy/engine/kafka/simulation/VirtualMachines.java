package io.convoy.engine.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Creates or deletes one broker's machine a minute, as plans assume, and reboots machines. */
final class VirtualMachines implements Provisioner {

    private static final Duration TIME_PER_ORDER = Duration.ofMinutes(1);
    private static final Duration REBOOT_TIME = Duration.ofMinutes(4);
    private static final Duration CATCH_UP_TIME = Duration.ofMinutes(1);

    private final VirtualKafka kafka;
    private final Set<Integer> underway = new HashSet<>();
    private final Set<Integer> stopped = new HashSet<>();

    VirtualMachines(VirtualKafka kafka) {
        this.kafka = kafka;
    }

    @Override
    public ProvisionState readState(NodeOrder order) {
        int id = toId(order);
        String address = order.address().orElseThrow();
        if (underway.contains(id)) {
            return new ProvisionState.Underway("ordered");
        }
        if (!kafka.brokerFiles.containsKey(id)) {
            return new ProvisionState.Absent();
        }
        return kafka.live.contains(id) ? new ProvisionState.Present(address) : new ProvisionState.Stopped(address);
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        if (!kafka.brokerFiles.containsKey(toId(order))) {
            enqueue(
                    toId(order),
                    () -> kafka.addBroker(
                            toId(order),
                            order.address().orElseThrow(),
                            order.placement().rack(),
                            order.settings()));
        }
        return readState(order);
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        stopped.add(toId(order));
        kafka.stopBroker(toId(order));
        return readState(order);
    }

    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        int id = toId(order);
        stop(order);
        enqueue(id, () -> {
            assertThat(kafka.listPartitions()
                            .filter(partition -> partition.replicas.contains(id))
                            .map(partition -> partition.id))
                    .as("the replicas on the deleted broker %d", id)
                    .isEmpty();
            assertThat(kafka.voters).doesNotContain(id);
            kafka.brokerFiles.remove(id);
        });
        return readState(order);
    }

    void reboot(int id) {
        kafka.stopBroker(id);
        VirtualTime.after(REBOOT_TIME, () -> {
            kafka.replication.advance();
            if (!stopped.contains(id)) {
                kafka.live.add(id);
                VirtualTime.after(
                        CATCH_UP_TIME, () -> kafka.listPartitions().forEach(partition -> partition.joinInSync(id)));
            }
        });
    }

    private void enqueue(int id, Runnable action) {
        if (underway.add(id)) {
            VirtualTime.after(TIME_PER_ORDER.multipliedBy(underway.size()), () -> {
                underway.remove(id);
                action.run();
            });
        }
    }

    private static int toId(NodeOrder order) {
        return Integer.parseInt(Objects.requireNonNull(order.settings().get(NodeOrder.NODE_ID_KEY)));
    }
}
