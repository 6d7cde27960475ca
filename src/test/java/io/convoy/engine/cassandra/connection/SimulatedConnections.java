package io.convoy.engine.cassandra.connection;

import io.convoy.common.base.ClusterName;
import io.convoy.common.jmx.HostSockets;
import io.convoy.engine.cassandra.access.NodeListener;
import io.convoy.engine.cassandra.access.NodeSockets;
import io.convoy.engine.cassandra.model.Login;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.model.Timeouts;
import io.convoy.engine.cassandra.simulation.SimulatedCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.tls.TlsContexts;
import io.convoy.migration.provision.PortProbe;
import io.convoy.simulation.VirtualTime;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.management.JMException;
import javax.management.MBeanServerConnection;

/** Connects Convoy's adapters to a {@link SimulatedCluster} instead of the driver's sessions and the JMX connectors. */
public final class SimulatedConnections extends CassandraConnections {

    private static final String LOGIN = "operator:simulated";

    private final SimulatedCluster simulated;
    private final Function<ClusterName, List<Endpoint>> storedMembers;
    private final PlatformDirectories platforms;
    private final IdentityHashMap<Cluster, ClusterConnections> byEntry = new IdentityHashMap<>();

    public SimulatedConnections(SimulatedCluster simulated) {
        this(simulated, cluster -> List.of(), PlatformDirectories.NONE);
    }

    public SimulatedConnections(
            SimulatedCluster simulated,
            Function<ClusterName, List<Endpoint>> storedMembers,
            PlatformDirectories platforms) {
        super(
                new CassandraLogins(
                        new CredentialResolver(name -> LOGIN, Set.of(TestClusters.POLICY.password())),
                        new CassandraLogins.OwnRole(TestClusters.POLICY.superuser(), TestClusters.POLICY.password()),
                        cluster -> true,
                        platforms),
                Timeouts.DEFAULT);
        this.simulated = simulated;
        this.storedMembers = storedMembers;
        this.platforms = platforms;
        // This frees the driver's selectors and timer, which are never used. A search creates thousands of connections.
        close();
    }

    @Override
    public ClusterConnections forCluster(Cluster cluster) {
        return byEntry.computeIfAbsent(cluster, this::openForDiscovery);
    }

    @Override
    public ClusterConnections openForDiscovery(Cluster entry) {
        return new ClusterConnections(
                entry,
                this::openCql,
                (address, jmx) -> openJmx(address, isNew -> jmx.equals(entry.findJmx(isNew))),
                () -> platforms.listEndpoints(entry),
                () -> storedMembers.apply(entry.name()));
    }

    @Override
    public ExecutorService executor() {
        return VirtualTime.EXECUTOR;
    }

    @Override
    public boolean requiresLogin(Cluster cluster, Endpoint node) {
        return true;
    }

    @Override
    public boolean refusesClients(Cluster cluster, String address) {
        return simulated.probe(address) == PortProbe.PortState.REFUSED;
    }

    private CqlNode openCql(Endpoint endpoint) {
        return new CqlNode(
                endpoint,
                new RecordingAuthProvider(Login.parse(LOGIN)),
                simulated.openSession(endpoint.host()),
                Timeouts.DEFAULT,
                login -> openCql(endpoint));
    }

    private JmxNode openJmx(String address, Predicate<Boolean> fitsSide) {
        MBeanServerConnection beans = simulated.openBeans(address);
        HostSockets noSockets = port -> {
            throw new ConnectException("Connection refused");
        };
        NodeSockets sockets = new NodeSockets(
                NodeListener.forJmx(new Endpoint(address, 7199), Optional.empty()),
                noSockets,
                new TlsContexts(reference -> Optional.empty()));
        return new JmxNode(new JmxNode.JmxTarget(address, sockets, Optional::empty), executor(), Timeouts.DEFAULT) {
            @Override
            public <T> T call(JmxCall<T> jmxCall) {
                try {
                    // Machines and pods accept JMX only in their own ways.
                    if (!simulated.findIsNew(address).map(fitsSide::test).orElse(true)) {
                        throw new ConnectException("Connection refused");
                    }
                    return jmxCall.invoke(beans);
                } catch (IOException | JMException e) {
                    throw new UnreachableException("JMX of " + address, e);
                }
            }

            @Override
            <T> List<T> callAll(List<JmxCall<T>> calls, int parallelism) {
                long start = VirtualTime.nanoTime();
                List<T> results = calls.stream().map(this::call).toList();
                // The calls have taken their time one after another, although they overlap.
                VirtualTime.spend(Duration.ofNanos((start - VirtualTime.nanoTime()) * (parallelism - 1) / parallelism));
                return results;
            }

            @Override
            Future<Optional<String>> startOperation(JmxCall<?> jmxCall) {
                try {
                    call(jmxCall);
                } catch (UnreachableException e) {
                    // Like the real method, this reports a lost connection as an end without an error.
                    return CompletableFuture.completedFuture(Optional.empty());
                }
                return simulated.latestOperation().exceptionally(lostConnection -> Optional.empty());
            }

            @Override
            <T> Future<T> startOperationForResult(JmxCall<T> jmxCall) {
                try {
                    T result = call(jmxCall);
                    return simulated.latestOperation().thenApply(ended -> result);
                } catch (UnreachableException e) {
                    return CompletableFuture.failedFuture(e);
                }
            }
        };
    }
}
