package io.convoy.engine.cassandra.simulation;

import static io.convoy.simulation.search.Fault.DURATION;

import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Fault;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** What can happen to a cluster's machines and network. */
final class MachineFaults {

    private static final Choice SIDE = Choice.of("side", "old", "new");
    /** An old machine holds the hints and the only complete data, so more depends on its failure. */
    private static final Choice MOSTLY_OLD = Choice.of(SIDE.name(), "old", "old", "old", "old", "new");

    private static final Choice NODE = Choice.of("node", 1, 2, 3, 4, 5, 6);
    private static final Choice LINK = Choice.of("link", "fast", "slow", "slow");
    private static final Choice START_INTERVAL = Choice.of("starts-every", "10s", "150s", "10m");
    private static final Choice REPAIR = Choice.of("repair", "yes", "no");
    /** Only written scenarios choose {@code no}, because clients that read an empty node miss rows whatever Convoy does. */
    private static final Choice BOOTSTRAP = Choice.of("bootstrap", "yes");

    private static final Choice SURVIVORS = Choice.of("survivors", "fast", "overloaded");
    private static final Duration OVERLOAD_TIME = Duration.ofMinutes(90);
    private static final Duration STARTUP_TIME = Duration.ofMinutes(1);
    private static final Duration REBOOT_TIME = Duration.ofMinutes(3);

    private final SimulatedCluster cluster;
    private final ServerRing ring;
    private final CassandraOperator operator;
    private int partitions;

    MachineFaults(SimulatedCluster cluster, CassandraOperator operator) {
        this.cluster = cluster;
        this.ring = cluster.ring;
        this.operator = operator;
    }

    List<Fault> list() {
        return List.of(
                Fault.of(
                        "isolate",
                        onNode((server, chosen) -> takeDown(server, chosen.duration(DURATION), () -> {})),
                        SIDE,
                        NODE,
                        DURATION),
                Fault.of(
                        "reboot",
                        onNode((server, chosen) -> reboot(server, chosen.duration(DURATION))),
                        SIDE,
                        NODE,
                        DURATION),
                Fault.of("rolling-reboot", this::rebootInTurn, SIDE),
                Fault.of("crash", onNode(this::crash), MOSTLY_OLD, NODE, LINK, DURATION),
                Fault.of("power-failure", this::cutPower, SIDE, LINK, START_INTERVAL, DURATION),
                Fault.of("partition", chosen -> partition(chosen.duration(DURATION)), DURATION),
                Fault.of("lose-node", afterLoss(this::declareLost), SURVIVORS, MOSTLY_OLD, NODE, LINK, DURATION),
                Fault.of(
                        "replace-node",
                        afterLoss((dead, chosen) -> operator.replace(
                                dead, cluster.membership.allocateAddress(), true, chosen.is(REPAIR, "yes"))),
                        SIDE,
                        NODE,
                        LINK,
                        REPAIR,
                        DURATION),
                Fault.of(
                        "replace-at-same-address",
                        afterLoss((dead, chosen) -> operator.replace(
                                dead, dead.address, chosen.is(BOOTSTRAP, "yes"), chosen.is(REPAIR, "yes"))),
                        BOOTSTRAP,
                        SIDE,
                        NODE,
                        LINK,
                        REPAIR,
                        DURATION));
    }

    private List<Server> listSide(Chosen chosen) {
        return ring.members.stream()
                .filter(server -> server.isNew() == chosen.is(SIDE, "new") && !server.isLost)
                .toList();
    }

    private Consumer<Chosen> onNode(BiConsumer<Server, Chosen> fault) {
        return chosen -> {
            List<Server> side = listSide(chosen);
            if (!side.isEmpty()) {
                fault.accept(side.get((chosen.number(NODE) - 1) % side.size()), chosen);
            }
        };
    }

    /** Destroys a machine, unless its datacenter already lacks one: a quorum promises nothing beyond that. */
    private Consumer<Chosen> afterLoss(BiConsumer<Server, Chosen> response) {
        return onNode((server, chosen) -> {
            List<Server> datacenter = ring.listMembers(server.datacenter);
            if (datacenter.size() >= cluster.replicas && datacenter.stream().noneMatch(member -> member.isLost)) {
                writeJustBefore(List.of(server), chosen);
                cluster.membership.destroy(server);
                operator.respondAfter(chosen.duration(DURATION), server, () -> response.accept(server, chosen));
            }
        });
    }

    /** With a slow link, the victims' latest writes are still hints for the other site. */
    private void writeJustBefore(List<Server> victims, Chosen chosen) {
        cluster.clients.writeBurst(ring.members, false);
        cluster.clients.writeBurst(victims, chosen.is(LINK, "slow"));
    }

    private void declareLost(Server dead, Chosen chosen) {
        if (chosen.is(SURVIVORS, "overloaded")) {
            cluster.repairs.overloadedUntil = VirtualTime.now().plus(OVERLOAD_TIME);
        }
        operator.declareLost(dead);
    }

    private void crash(Server server, Chosen chosen) {
        writeJustBefore(List.of(server), chosen);
        switchOff(server, chosen.duration(DURATION));
    }

    private void cutPower(Chosen chosen) {
        List<Server> site = listSide(chosen);
        writeJustBefore(site, chosen);
        for (int index = 0; index < site.size(); index++) {
            switchOff(
                    site.get(index),
                    chosen.duration(DURATION)
                            .plus(chosen.duration(START_INTERVAL).multipliedBy(index)));
        }
    }

    private void switchOff(Server server, Duration time) {
        cluster.rows.loseUnsyncedWrites(server);
        server.missedWrites += cluster.writesPerSecond() * SampleRows.SYNC_PERIOD.toSeconds();
        cluster.hints.loseUnflushed(server);
        restart(server, time);
    }

    private void rebootInTurn(Chosen chosen) {
        Duration delay = Duration.ZERO;
        for (Server server : listSide(chosen)) {
            VirtualTime.after(delay, () -> reboot(server, REBOOT_TIME));
            delay = delay.plus(REBOOT_TIME.multipliedBy(2));
        }
    }

    private void reboot(Server server, Duration time) {
        server.announceShutdown();
        restart(server, time);
    }

    private void restart(Server server, Duration time) {
        takeDown(server, time, server::forgetMemory);
        server.forgetMemory();
        Duration startup = Collections.min(List.of(STARTUP_TIME, time.dividedBy(2)));
        enterModeAfter(time.minus(startup), server, "STARTING");
        enterModeAfter(time.minus(startup.dividedBy(2)), server, "NORMAL");
        VirtualTime.after(time, () -> server.startingMode = Optional.empty());
    }

    private void enterModeAfter(Duration delay, Server server, String mode) {
        VirtualTime.after(delay, () -> {
            server.startingMode = Optional.of(mode);
            operator.convoy.wakeUp();
        });
    }

    private void takeDown(Server server, Duration time, Runnable beforeReturn) {
        cluster.stop(server);
        endAfter(time, () -> {
            if (ring.members.contains(server)) {
                beforeReturn.run();
                cluster.resume(server);
            }
        });
    }

    /** Cuts the link between the old and the new nodes. Convoy still reaches both. */
    private void partition(Duration time) {
        if (partitions++ == 0) {
            ring.partitionedSince = VirtualTime.now();
            cluster.breakConnections();
        }
        endAfter(time, () -> {
            if (--partitions == 0) {
                ring.partitionedSince = Instant.MAX;
                cluster.hints.scheduleDelivery();
            }
        });
    }

    /** Has the clients write at the start and at the end of an outage. */
    private void endAfter(Duration time, Runnable end) {
        VirtualTime.after(Duration.ZERO, () -> cluster.clients.writeBurst(ring.members, false));
        VirtualTime.after(time, () -> {
            cluster.clients.writeBurst(ring.members, false);
            end.run();
        });
    }
}
