package io.convoy.engine.cassandra.simulation;

import com.datastax.oss.driver.api.core.CqlSession;
import io.convoy.Stubs;
import io.convoy.engine.cassandra.reaper.SimulatedReaper;
import io.convoy.engine.cassandra.simulation.ServerRing.Table;
import io.convoy.migration.provision.PortProbe;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.MBeanServerConnection;

/** A Cassandra 4.1 or 5.0 cluster on virtual time, as its CQL sessions and MBean servers show it. It checks nothing for Convoy. */
public final class SimulatedCluster {

    static final Duration DEFAULT_GC_GRACE = Duration.ofDays(10);

    private static final int COARSE_SECONDS = 300;

    final ClusterShape shape;
    final ServerRing ring;
    final SampleRows rows;
    final Streams streams;
    final PassAllowance allowance = new PassAllowance(this);

    /** The tables whose deleted rows the operator has accepted by name, as {@code keyspace.table}. */
    final Set<String> acceptedRevivals = new HashSet<>();

    final Repairs repairs;
    final Hints hints;
    final HintBacklogs backlogs;
    final Divergence divergence;
    final Clients clients;
    final Membership membership;
    final OpenTransactions transactions = new OpenTransactions(this);
    final LimitedRoles roles = new LimitedRoles();
    final SimulatedReaper reaper;
    final ConvoyLink link;

    String version = "5.0.9";

    /** The replication factor that the owners give a keyspace in each datacenter. */
    int replicas = ClusterShape.REPLICAS;

    /** Whether Convoy has read rows since the last call of {@link #findNextCompletion}, so that it is not idle. */
    boolean wasRead;

    /** When the latest repair, file check or decommission began. */
    Instant startedWorkAt = Instant.EPOCH;

    Runnable onOutageChange = () -> {};

    private final PriorityQueue<Instant> completions = new PriorityQueue<>();
    private Operation<Optional<String>> latestOperation = new Operation<>();

    /** How long the next decommission stands still. */
    Duration decommissionDelay = Duration.ZERO;

    SimulatedCluster(ClusterShape shape, Random random) {
        this(shape, random, random, new ConvoyLink());
    }

    SimulatedCluster(ClusterShape shape, Random random, Random requests, ConvoyLink link) {
        this.link = link;
        this.reaper = new SimulatedReaper(link);
        this.shape = shape;
        this.ring = new ServerRing(random);
        this.rows = new SampleRows(ring);
        this.divergence = new Divergence(this);
        this.backlogs = new HintBacklogs(this, ring);
        this.streams = new Streams(ring, rows, divergence);
        this.repairs = new Repairs(this, ring);
        this.hints = new Hints(ring, rows, backlogs);
        this.clients = new Clients(this, ring, requests);
        this.membership = new Membership(this, ring);
    }

    public CqlSession openSession(String address) {
        return Stubs.create(CqlSession.class, new SimulatedSession(this, address));
    }

    /** Returns whether the machine or pod at an address belongs to a new datacenter, or empty if there is none. */
    public Optional<Boolean> findIsNew(String address) {
        return Optional.ofNullable(ring.machines.get(address)).map(Server::isNew);
    }

    public MBeanServerConnection openBeans(String address) {
        return Stubs.create(MBeanServerConnection.class, new SimulatedMBeans(this, address));
    }

    public boolean isRunning(String address) {
        return findRunning(address).isPresent();
    }

    /** Returns what Convoy finds when it connects to a node's port. */
    public PortProbe.PortState probe(String address) {
        if (!link.isOpen()) {
            return PortProbe.PortState.NO_ANSWER;
        }
        return isRunning(address) ? PortProbe.PortState.OPEN : PortProbe.PortState.REFUSED;
    }

    Optional<Server> findRunning(String address) {
        return Optional.ofNullable(ring.machines.get(address)).filter(server -> server.isUp);
    }

    /** Returns the end of the latest JMX operation that would have blocked its caller. */
    public Operation<Optional<String>> latestOperation() {
        return latestOperation;
    }

    void block(Operation<Optional<String>> operation) {
        latestOperation = operation;
    }

    /** Begins an operation that fails if its node restarts. */
    void block(Server server, Duration time, Runnable effect) {
        Operation<Optional<String>> operation = new Operation<>();
        Instant startedAt = server.startedAt;
        block(operation);
        startedWorkAt = VirtualTime.now();
        Instant end = startedWorkAt.plus(time);
        completeAt(time.toSeconds() > COARSE_SECONDS ? coarsen(end) : end, () -> {
            if (server.startedAt.equals(startedAt) && !server.isLost) {
                effect.run();
                operation.complete(Optional.empty());
            } else {
                operation.completeExceptionally(new IOException("Connection reset"));
            }
        });
    }

    /** Rounds a time to the coarse clock without bias, so that one poll sees many operations end. */
    Instant coarsen(Instant time) {
        return shape.hasCoarseClock()
                ? Instant.ofEpochSecond(
                        (time.getEpochSecond() + ring.random.nextInt(COARSE_SECONDS)) / COARSE_SECONDS * COARSE_SECONDS)
                : time;
    }

    void completeAt(Instant end, Runnable completion) {
        completions.add(end);
        VirtualTime.schedule(end, () -> {
            completions.remove(end);
            completion.run();
        });
    }

    Optional<Instant> findNextCompletion() {
        Optional<Instant> next = Stream.concat(
                        Stream.ofNullable(completions.peek()), repairs.findNextCompletion().stream())
                .min(Comparator.naturalOrder())
                .or(() -> Optional.of(VirtualTime.now()).filter(now -> wasRead));
        wasRead = false;
        return Stream.concat(
                        next.stream(),
                        streams
                                .findNextCompletion()
                                .map(end -> shape.hasCoarseClock()
                                        ? end.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60)
                                        : end)
                                .stream())
                .min(Comparator.naturalOrder());
    }

    double writesPerSecond() {
        return (double) shape.writesPerSecond()
                * clients.listUsedDatacenters().size()
                / Math.max(1, clients.listApplications().size());
    }

    List<Table> listUserTables() {
        return ring.bySchema.get("user tables", () -> ring.listTables().stream()
                .filter(table -> table.bytes() > 0)
                .toList());
    }

    void dropTable(Table table) {
        ring.dropTable(table);
        rows.drop(table);
        repairs.failCommandsOf(table);
        streams.failSessionsOf(table);
    }

    void truncate(Table table) {
        rows.truncate(table);
        ring.members.forEach(server -> server.truncatedAt.put(table.id(), VirtualTime.now()));
    }

    void stop(Server server) {
        if (server.outages++ == 0) {
            server.isUp = false;
            server.downSince = VirtualTime.now();
            onOutageChange.run();
            breakConnections();
        }
    }

    /** Ends one of the causes that keep a node down. */
    void resume(Server server) {
        if (--server.outages == 0) {
            server.isUp = true;
            server.shutDownProcess = Optional.empty();
            server.downSince = Instant.MAX;
            onOutageChange.run();
            hints.scheduleDelivery();
        }
    }

    /** Fails the streams and repairs of nodes that can no longer reach each other. */
    void breakConnections() {
        streams.failDisconnected();
        repairs.failDisconnected();
        backlogs.update();
    }
}
