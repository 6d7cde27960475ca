package io.convoy.engine.kafka.simulation;

import static io.convoy.simulation.search.Fault.DURATION;

import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** What can happen to the machines and the network of a shared cluster. */
record KafkaMachineFaults(VirtualKafka kafka, RandomClients clients, KafkaOperator operator) {

    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(9);
    private static final Choice SIDE = Choice.of("side", "old", "new");
    private static final Choice NODE = Choice.of("node", 0, 1, 2);
    private static final Choice ROLE = Choice.of("role", "broker", "metadata");
    private static final Choice ID = Choice.of("id", "same", "new");

    List<Fault> list() {
        return List.of(
                onMachine("reboot", (machine, chosen) -> kafka.reboot(machine, chosen.duration(DURATION)), ROLE),
                onMachine("crash", (machine, chosen) -> cutPower(List.of(machine), chosen.duration(DURATION)), ROLE),
                onMachine(
                        "isolate",
                        (machine, chosen) -> {
                            keepSession(machine);
                            disturb(change -> machine.isolations += change, chosen);
                        },
                        ROLE),
                Fault.of(
                        "power-failure",
                        chosen -> cutPower(listSide(chosen), chosen.duration(DURATION)),
                        SIDE,
                        DURATION),
                Fault.of(
                        "partition",
                        chosen -> disturb(change -> kafka.network.linkFailures += change, chosen),
                        DURATION),
                onMachine("slow-follower", this::delayReplicas),
                onMachine(
                        "lose-node",
                        (machine, chosen) -> destroy(machine, chosen, () -> operator.declareLost(machine))),
                onMachine(
                        "replace-node",
                        (machine, chosen) -> destroy(
                                machine,
                                chosen,
                                () -> operator.replace(machine, chosen.is(ID, "same") || !machine.isBroker())),
                        ID,
                        ROLE));
    }

    private Fault onMachine(String name, BiConsumer<Machine, Chosen> action, Choice... parameters) {
        return Fault.of(
                name,
                chosen -> listSide(chosen).stream()
                        .filter(machine -> chosen.is(ROLE, "broker")
                                ? machine.isBroker()
                                : !machine.isBroker() || kafka.metadata.isVoter(machine))
                        .skip(chosen.number(NODE))
                        .findFirst()
                        .ifPresent(machine -> action.accept(machine, chosen)),
                Stream.concat(Stream.of(SIDE, NODE, DURATION), Stream.of(parameters))
                        .toArray(Choice[]::new));
    }

    private List<Machine> listSide(Chosen chosen) {
        kafka.advance();
        return kafka.network.machines.values().stream()
                .filter(machine -> machine.isNew == chosen.is(SIDE, "new"))
                .toList();
    }

    private void disturb(IntConsumer counter, Chosen chosen) {
        kafka.change(() -> counter.accept(1));
        VirtualTime.after(chosen.duration(DURATION), () -> kafka.change(() -> counter.accept(-1)));
    }

    private void keepSession(Machine machine) {
        machine.sessionEnd = VirtualTime.now().plus(SESSION_TIMEOUT);
        VirtualTime.after(SESSION_TIMEOUT, () -> kafka.change(() -> {}));
    }

    private void cutPower(List<Machine> machines, Duration downtime) {
        long lastSyncedMillis = VirtualTime.currentTimeMillis() - ReplicaLogs.WRITEBACK_MILLIS;
        machines.forEach(this::keepSession);
        kafka.change(() -> machines.forEach(machine -> machine.outages++));
        VirtualTime.after(
                downtime,
                () -> kafka.change(() -> machines.forEach(machine -> {
                    machine.outages--;
                    if (machine.equals(kafka.brokers.get(machine.id))) {
                        recoverLogs(machine.id, lastSyncedMillis);
                    }
                })));
    }

    /** A broker that restarts loses its old session. Its unsynced records are lost if it was the last replica in sync. */
    private void recoverLogs(int broker, long lastSyncedMillis) {
        kafka.fence(broker);
        kafka.listPartitionsOn(broker).forEach(partition -> {
            partition.logs.truncate(broker, lastSyncedMillis);
            if (partition.inSync.contains(broker)) {
                partition.logs.excuseLossOn(broker);
                clients.excuseTruncation(partition);
            }
        });
    }

    private void delayReplicas(Machine broker, Chosen chosen) {
        kafka.listPartitionsOn(broker.id)
                .filter(partition -> kafka.hasController() && partition.leader != broker.id)
                .forEach(partition -> partition.delayFollower(broker.id, chosen.duration(DURATION)));
    }

    /** Only a machine that the cluster can spare is destroyed, because the operator never accepts a loss. */
    private void destroy(Machine machine, Chosen chosen, Runnable response) {
        boolean canBeSpared = kafka.hasController()
                && kafka.lostMachines.isEmpty()
                && kafka.quorum.lostVoters.isEmpty()
                && kafka.network.linkFailures == 0
                && kafka.network.machines.values().stream()
                        .allMatch(other -> other.isReachable() && (other.isEnabled || !kafka.metadata.isVoter(other)))
                && kafka.listPartitionsOn(machine.id)
                        .noneMatch(partition -> partition.inSync.equals(Set.of(machine.id)));
        if (machine.isEnabled && canBeSpared) {
            kafka.lostMachines.add(machine.id);
            if (kafka.quorum.isVoter(machine) && !kafka.quorum.isStatic) {
                kafka.quorum.lostVoters.add(machine.id);
            }
            kafka.deleteMachine(machine);
            VirtualTime.after(chosen.duration(DURATION), response);
        }
    }
}
