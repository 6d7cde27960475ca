package io.convoy.engine.cassandra.simulation;

import io.convoy.simulation.VirtualTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The hints of all writes beyond the sample rows, as amounts that change at constant rates between updates. Each of a
 * holder's two threads serves one target, at the throttle divided by the number of peers.
 */
final class HintBacklogs {

    static final String THROTTLE = "HintedHandoffThrottleInKB";
    static final int DEFAULT_THROTTLE = 1_024;

    private static final int THREADS = 2;
    private static final long PERIOD_SECONDS = Hints.PERIOD.toSeconds();

    private record Route(Server holder, UUID target) {}

    private static final class Backlog {
        final Server holder;

        /** The share of all writes that the target replicates. */
        final double share;

        Server target;
        double written;
        double sent;
        double writtenPerSecond;
        double sentPerSecond;
        boolean isBeyondWindow;

        Backlog(Server holder, Server target, double share) {
            this.holder = holder;
            this.target = target;
            this.share = share;
        }

        double countLeft() {
            return written - sent;
        }

        void advance(long seconds) {
            double hints = seconds * writtenPerSecond;
            if (hints > 0 && isBeyondWindow) {
                holder.count(Hints.nameMetric("not_stored", target), (long) Math.ceil(hints));
                target.missedWrites += hints / share;
            } else if (hints > 0) {
                long whole = (long) (written + hints) - (long) written;
                holder.count(Hints.TOTAL, whole);
                holder.count(Hints.nameMetric("created", target), whole);
                written += hints;
            } else if (sentPerSecond > 0) {
                long before = (long) sent;
                sent = Math.min(written, sent + seconds * sentPerSecond);
                holder.count(Hints.SUCCEEDED, (long) sent - before);
            }
        }
    }

    private final SimulatedCluster cluster;
    private final ServerRing ring;
    private final Map<Route, Backlog> backlogs = new LinkedHashMap<>();
    private long settledSecond;
    private long wakeSecond = Long.MAX_VALUE;

    HintBacklogs(SimulatedCluster cluster, ServerRing ring) {
        this.cluster = cluster;
        this.ring = ring;
    }

    /** Adds what has been written and sent since the last call. */
    void settle() {
        long seconds = VirtualTime.now().getEpochSecond() - settledSecond;
        if (seconds > 0) {
            settledSecond += seconds;
            backlogs.values().forEach(backlog -> backlog.advance(seconds));
        }
    }

    /** Must be called whenever members, connections or clients have changed. */
    void update() {
        settle();
        for (Backlog backlog : backlogs.values()) {
            backlog.writtenPerSecond = 0;
            if (backlog.target.isLost) {
                backlog.target = ring.findMember(backlog.target.hostId).orElse(backlog.target);
            }
            if (backlog.holder.isLost
                    || ring.departed.contains(backlog.holder)
                    || ring.departed.contains(backlog.target)) {
                backlog.target.missedWrites += backlog.countLeft() / backlog.share;
                backlog.sent = backlog.written;
            }
        }
        backlogs.values().removeIf(backlog -> backlog.countLeft() <= 0);
        startWriting();
        startSending();
    }

    private void startWriting() {
        List<Server> coordinators = ring.members.stream()
                .filter(server -> server.isUp && server.hasClients())
                .toList();
        for (Server target : ring.members) {
            double share = target.isUp && ring.partitionedSince.equals(Instant.MAX) ? 0 : measureShare(target);
            for (Server holder : share > 0 ? coordinators : List.<Server>of()) {
                if (!ring.canReach(holder, target)) {
                    Backlog backlog = findOrAdd(holder, target, share);
                    long windowEnd = ring.findUnreachableSince(holder, target)
                            .plus(Hints.WINDOW)
                            .getEpochSecond();
                    backlog.writtenPerSecond = share * cluster.writesPerSecond() / coordinators.size();
                    backlog.isBeyondWindow = windowEnd <= settledSecond;
                    if (!backlog.isBeyondWindow) {
                        wakeAt(windowEnd);
                    }
                }
            }
        }
    }

    private Backlog findOrAdd(Server holder, Server target, double share) {
        return backlogs.computeIfAbsent(new Route(holder, target.hostId), key -> new Backlog(holder, target, share));
    }

    private double measureShare(Server server) {
        double own = 0;
        double all = 0;
        for (String keyspace : ring.keyspaces.keySet()) {
            own += ring.sizeOf(keyspace) * ring.shareOf(server, keyspace);
            all += ring.sizeOf(keyspace);
        }
        return own / Math.max(1, all);
    }

    /** A delivery keeps the throttle with which it has begun. */
    private void startSending() {
        Map<Server, Integer> threads = new HashMap<>();
        for (Backlog backlog : backlogs.values()) {
            if (!ring.canReach(backlog.holder, backlog.target)
                    || threads.merge(backlog.holder, 1, Integer::sum) > THREADS) {
                backlog.sentPerSecond = 0;
                continue;
            }
            if (backlog.sentPerSecond == 0) {
                int kibibytes = (Integer) backlog.holder.attributes.getOrDefault(THROTTLE, DEFAULT_THROTTLE);
                backlog.sentPerSecond = 1_024.0
                        * (kibibytes == 0 ? Integer.MAX_VALUE : kibibytes)
                        / (ring.members.size() - 1)
                        / Divergence.BYTES_PER_WRITE;
            }
            wakeAt(settledSecond + (long) (backlog.countLeft() / backlog.sentPerSecond));
        }
    }

    /** Wakes up at the first dispatch after a time. */
    private void wakeAt(long second) {
        long dispatch = (second / PERIOD_SECONDS + 1) * PERIOD_SECONDS;
        if (dispatch < wakeSecond) {
            wakeSecond = dispatch;
            VirtualTime.schedule(Instant.ofEpochSecond(dispatch), () -> {
                if (wakeSecond == dispatch) {
                    wakeSecond = Long.MAX_VALUE;
                    update();
                    cluster.hints.deliverFlushed();
                }
            });
        }
    }

    void transfer(Server from, Server to) {
        settle();
        for (Backlog backlog : new ArrayList<>(backlogs.values())) {
            if (backlog.holder.equals(from)) {
                findOrAdd(to, backlog.target, backlog.share).written += backlog.countLeft();
                backlog.sent = backlog.written;
            }
        }
    }

    boolean exists(Server holder, UUID target) {
        return backlogs.containsKey(new Route(holder, target));
    }

    Stream<UUID> listTargetsOf(Server holder) {
        settle();
        return backlogs.values().stream()
                .filter(backlog -> backlog.holder.equals(holder) && backlog.countLeft() > 0)
                .map(backlog -> backlog.target.hostId);
    }

    /** Counts what a node still awaits, in the unit of {@link Server#missedWrites}. */
    double countPendingWrites(Server target) {
        settle();
        return backlogs.values().stream()
                .filter(backlog -> backlog.target.equals(target))
                .mapToDouble(backlog -> backlog.countLeft() / backlog.share)
                .sum();
    }
}
