package io.convoy.engine.cassandra.simulation;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** What happens to a production cluster without any fault of note. At most one node is away at a time. */
final class OrdinaryLife {

    static final Duration WEEK = Duration.ofDays(7);
    private static final Duration REBOOT_TIME = Duration.ofMinutes(3);
    private static final Duration TIME_BETWEEN_REBOOTS = Duration.ofMinutes(4);

    /** How often each kind of event has happened. */
    final Map<String, Integer> events = new TreeMap<>();

    private final SimulatedCluster cluster;
    private final ServerRing ring;

    /** Has its own sequence, so that a change to Convoy does not change which nodes a seed takes away. */
    private final Random random;

    OrdinaryLife(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.ring = cluster.ring;
        this.random = new Random(ring.members.get(0).hostId.getMostSignificantBits());
    }

    void begin() {
        cluster.clients.keepWriting(Duration.ofMinutes(20));
        repeat(WEEK, () -> rebootInTurn(new ArrayDeque<>(ring.members)));
        repeat(Duration.ofHours(19), () -> takeAway("flap", pick(ring.members), Duration.ofSeconds(40), () -> {}));
        repeat(Duration.ofHours(53), this::reschedulePod);
    }

    /** Repeats an event, with the first at a random time. */
    void repeat(Duration interval, Runnable event) {
        VirtualTime.after(Duration.ofSeconds(ring.random.nextLong(interval.toSeconds())), () -> {
            VirtualTime.every(interval, event);
            event.run();
        });
    }

    void rebootInTurn(Deque<Server> servers) {
        Server server = servers.remove();
        reboot("reboot", server, server::forgetMemory);
        if (!servers.isEmpty()) {
            VirtualTime.after(REBOOT_TIME.plus(TIME_BETWEEN_REBOOTS), () -> rebootInTurn(servers));
        }
    }

    private void reschedulePod() {
        List<Server> pods = ring.members.stream()
                .filter(server -> server.datacenter.startsWith("new")
                        && ring.replicationOf("system_auth").replicasIn(server.datacenter) > 0)
                .toList();
        if (!pods.isEmpty()) {
            Server pod = pick(pods);
            reboot("new address", pod, () -> {
                pod.forgetMemory();
                ring.changeAddress(pod, cluster.membership.allocateAddress());
            });
        }
    }

    Server pick(List<Server> servers) {
        return servers.get(random.nextInt(servers.size()));
    }

    private void reboot(String event, Server server, Runnable beforeReturn) {
        if (canTakeAway(server)) {
            server.announceShutdown();
            takeAway(event, server, REBOOT_TIME, beforeReturn);
        }
    }

    private boolean canTakeAway(Server server) {
        return server.mode.equals("NORMAL") && ring.members.stream().allMatch(member -> member.isUp);
    }

    /** Makes a node unreachable for a time, in which it misses writes. */
    void takeAway(String event, Server server, Duration time, Runnable beforeReturn) {
        if (!canTakeAway(server)) {
            return;
        }
        events.merge(event, 1, Integer::sum);
        cluster.stop(server);
        cluster.clients.writeBurst(ring.members, false);
        VirtualTime.after(time, () -> {
            if (ring.members.contains(server)) {
                beforeReturn.run();
                cluster.resume(server);
            }
        });
    }
}
