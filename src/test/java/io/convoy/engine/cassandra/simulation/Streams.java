package io.convoy.engine.cassandra.simulation;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rebuilds of a simulated cluster. Each source shares its streaming limit equally among its sessions. */
final class Streams {

    static final String LIMIT = "InterDCStreamThroughputMebibytesPerSec";
    static final String STILL_REBUILDING = "Node is still rebuilding. Check nodetool netstats.";

    /** A real node lists streams for three days. Convoy needs only those since its call. */
    private static final int LISTED_REBUILDS = 2;

    record Rebuild(
            UUID id,
            Server target,
            String keyspace,
            Instant startedAt,
            List<Session> sessions,
            Operation<Optional<String>> call) {

        String status() {
            return !call.isDone() ? "start" : call.join().isEmpty() ? "success" : "failure";
        }
    }

    /** What one source sends in a rebuild. */
    static final class Session {
        final Rebuild rebuild;
        final Server source;
        final List<Span> spans;
        final double bytes;

        /** What the source had when the session began. The target gets it at the end. */
        final Map<SampleRow, Cell> snapshot = new LinkedHashMap<>();

        double sent;
        Instant endsAt = Instant.MAX;
        boolean hasEnded;
        boolean hasFailed;

        Session(Rebuild rebuild, Server source, List<Span> spans, double keyspaceBytes) {
            this.rebuild = rebuild;
            this.source = source;
            this.spans = spans;
            this.bytes = keyspaceBytes * spans.stream().mapToDouble(Span::share).sum();
        }
    }

    double bytesSent;
    final Set<String> datacentersWithRebuild = new TreeSet<>();

    private final ServerRing ring;
    private final SampleRows rows;
    private final Divergence divergence;
    private final Map<Server, List<Session>> bySource = new LinkedHashMap<>();
    private Instant settledAt = VirtualTime.now();
    private Instant wakesAt = Instant.MAX;

    Streams(ServerRing ring, SampleRows rows, Divergence divergence) {
        this.divergence = divergence;
        this.ring = ring;
        this.rows = rows;
    }

    Operation<Optional<String>> rebuild(Server target, String keyspace, List<Span> spans, List<String> sources) {
        Rebuild rebuild =
                new Rebuild(ring.createId(), target, keyspace, VirtualTime.now(), new ArrayList<>(), new Operation<>());
        datacentersWithRebuild.add(target.datacenter);
        Map<Server, List<Span>> spansBySource = new LinkedHashMap<>();
        if (target.isRebuilding()) {
            rebuild.call().complete(Optional.of(STILL_REBUILDING));
        }
        if (!ring.keyspaces.containsKey(keyspace)) {
            rebuild.call().complete(Optional.of("Unknown keyspace " + keyspace));
            return rebuild.call();
        }
        Set<Server> usable = ring.members.stream()
                .filter(member -> ring.canReach(target, member) && sources.contains(member.address))
                .collect(Collectors.toSet());
        Set<String> datacenters = new TreeSet<>(Set.of(target.datacenter));
        usable.forEach(source -> datacenters.add(source.datacenter));
        for (Span span : spans) {
            List<Server> replicas = ring.listReplicas(keyspace, span.right(), datacenters);
            boolean isOwned = replicas.contains(target);
            replicas.retainAll(usable);
            if (isOwned && !replicas.isEmpty()) {
                spansBySource
                        .computeIfAbsent(replicas.get(0), key -> new ArrayList<>())
                        .add(span);
            } else {
                rebuild.call().complete(Optional.of("Unable to find sufficient sources for streaming range " + span));
            }
        }
        if (!rebuild.call().isDone()) {
            settle();
            spansBySource.forEach(
                    (source, own) -> rebuild.sessions().add(new Session(rebuild, source, own, ring.sizeOf(keyspace))));
            rebuild.sessions().forEach(session -> bySource.computeIfAbsent(session.source, key -> new ArrayList<>())
                    .add(session));
            rebuild.sessions().forEach(this::takeSnapshot);
            target.rebuilds.add(rebuild);
            if (target.rebuilds.size() > LISTED_REBUILDS) {
                target.rebuilds.remove();
            }
            schedule();
        }
        return rebuild.call();
    }

    private void takeSnapshot(Session session) {
        session.spans.stream()
                .flatMap(span -> rows.listIn(session.rebuild.keyspace(), span))
                .forEach(row -> session.snapshot.put(row, row.readOn(session.source)));
    }

    /** Lets no stream advance until then. */
    void stallUntil(Instant end) {
        settle();
        settledAt = end;
        schedule();
    }

    /** Adds what has been sent since the last call. */
    void settle() {
        if (VirtualTime.now().isAfter(settledAt)) {
            double seconds = Duration.between(settledAt, VirtualTime.now()).toNanos() / 1e9;
            settledAt = VirtualTime.now();
            bySource.forEach((source, sessions) -> {
                double budget = seconds * rateOf(source);
                for (int index = 0; index < sessions.size(); index++) {
                    Session session = sessions.get(index);
                    double sent = Math.min(session.bytes - session.sent, budget / (sessions.size() - index));
                    session.sent += sent;
                    bytesSent += sent;
                    budget -= sent;
                }
            });
        }
    }

    /** Sorts each source's sessions by their end, and wakes up at the first. */
    void schedule() {
        Instant first = Instant.MAX;
        for (List<Session> sessions : bySource.values()) {
            sessions.sort(Comparator.comparingDouble(session -> session.bytes - session.sent));
            double earlierBytes = 0;
            for (int index = 0; index < sessions.size(); index++) {
                Session session = sessions.get(index);
                double left = session.bytes - session.sent;
                session.endsAt = settledAt.plusMillis(
                        1 + (long) (1e3 * (earlierBytes + left * (sessions.size() - index)) / rateOf(session.source)));
                earlierBytes += left;
                first = session.endsAt.isBefore(first) ? session.endsAt : first;
            }
        }
        if (first.isBefore(wakesAt)) {
            wakesAt = first;
            VirtualTime.schedule(first, () -> {
                if (!VirtualTime.now().isBefore(wakesAt)) {
                    wakesAt = Instant.MAX;
                    end(session -> session.bytes - session.sent < 1, false);
                }
            });
        }
    }

    void failDisconnected() {
        end(session -> !ring.canReach(session.source, session.rebuild.target()), true);
    }

    void failSessionsOf(ServerRing.Table dropped) {
        end(session -> session.rebuild.keyspace().equals(dropped.keyspace()), true);
    }

    boolean isStreaming() {
        return !bySource.isEmpty();
    }

    private void end(Predicate<Session> selection, boolean hasFailed) {
        settle();
        listSessions().filter(selection).toList().forEach(session -> end(session, hasFailed));
        bySource.values().forEach(sessions -> sessions.removeIf(session -> session.hasEnded));
        bySource.values().removeIf(List::isEmpty);
        schedule();
    }

    private void end(Session session, boolean hasFailed) {
        Rebuild rebuild = session.rebuild;
        session.hasEnded = true;
        session.hasFailed = hasFailed;
        if (!hasFailed) {
            rebuild.target()
                    .availableRanges
                    .computeIfAbsent(rebuild.keyspace(), key -> new HashSet<>())
                    .addAll(session.spans.stream().map(Span::toBlob).toList());
            if (session.bytes > 0) {
                divergence.recordCopy(session.source, rebuild.target(), rebuild.keyspace(), session.spans);
            }
            session.snapshot.forEach((row, cell) -> rows.store(row, rebuild.target(), cell));
        }
        if (rebuild.sessions().stream().allMatch(each -> each.hasEnded)) {
            rebuild.call()
                    .complete(rebuild.sessions().stream()
                            .filter(each -> each.hasFailed)
                            .findAny()
                            .map(failed -> "Error while rebuilding node: Stream failed"));
        }
    }

    /** Returns when the next whole call ends. */
    Optional<Instant> findNextCompletion() {
        return listSessions()
                .collect(Collectors.toMap(
                        session -> session.rebuild.target(),
                        session -> session.endsAt,
                        BinaryOperator.<Instant>maxBy(Comparator.naturalOrder())))
                .values()
                .stream()
                .min(Comparator.naturalOrder())
                .map(end -> end.truncatedTo(ChronoUnit.SECONDS));
    }

    Stream<Session> listSessions() {
        return bySource.values().stream().flatMap(List::stream);
    }

    /** Returns the bytes a second that a repair's stream gets beside a source's rebuilds. */
    double rateOfNextSession(Server source) {
        return rateOf(source) / (1 + bySource.getOrDefault(source, List.of()).size());
    }

    private static double rateOf(Server source) {
        return source.readLimit(LIMIT) * (1 << 20);
    }
}
