package io.convoy.engine.cassandra.connection;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.cql.ColumnDefinitions;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.ServerError;
import com.google.common.util.concurrent.MoreExecutors;
import io.convoy.ReadFaults;
import io.convoy.ReadFaults.Fault;
import io.convoy.Stubs;
import io.convoy.common.base.SecretReference;
import io.convoy.common.jmx.HostSockets;
import io.convoy.engine.cassandra.access.NodeListener;
import io.convoy.engine.cassandra.access.NodeSockets;
import io.convoy.engine.cassandra.model.Login;
import io.convoy.engine.cassandra.model.Timeouts;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.tls.TlsContexts;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import javax.management.MBeanServerConnection;
import javax.management.RuntimeMBeanException;
import javax.management.remote.JMXConnector;

/**
 * Connections to a {@link FakeRing}. Only the driver's session and the MBean server are replaced, so all of Convoy's
 * adapters run. Every query and MBean call passes through {@link ReadFaults}, on the caller's thread.
 */
public final class FakeCassandraConnections extends CassandraConnections {

    private static final CassandraLogins LOGINS = new CassandraLogins(
            new CredentialResolver(name -> ""),
            new CassandraLogins.OwnRole("convoy", new SecretReference("env:CONVOY_CASSANDRA_PASSWORD")));

    private final ExecutorService executor = MoreExecutors.newDirectExecutorService();
    private final Cluster cluster;
    private ClusterConnections connections;

    public FakeCassandraConnections(Cluster cluster) {
        super(LOGINS, Timeouts.DEFAULT);
        this.cluster = cluster;
        this.connections = super.forCluster(cluster);
    }

    /**
     * Replaces all connections and forgets what they have cached.
     *
     * @param firstNode the node that Convoy asks first when any node will do
     */
    public CassandraConnections reconnect(FakeRing ring, FakeRing.Node firstNode, ReadFaults faults) {
        connections = new ClusterConnections(
                cluster,
                endpoint -> openCql(ring, endpoint, faults),
                (address, jmx) -> openJmx(ring, address, faults),
                List::of,
                List::of);
        connections.readFromAnyNode(node -> Optional.of(node)
                .filter(candidate -> candidate.endpoint().host().equals(firstNode.address))
                .orElseThrow(() -> new UnreachableException("Skipped")));
        return this;
    }

    @Override
    public ClusterConnections forCluster(Cluster ignored) {
        return connections;
    }

    @Override
    public ExecutorService executor() {
        return executor;
    }

    private static CqlNode openCql(FakeRing ring, Endpoint endpoint, ReadFaults faults) {
        FakeRing.Node node = ring.getNode(endpoint.host());
        CqlSession session = Stubs.create(CqlSession.class, (method, arguments) -> switch (method) {
            case "execute" -> execute(new FakeSystemTables(ring, node), (SimpleStatement) arguments[0], faults);
            case "isClosed" -> false;
            case "closeAsync" -> null;
            default -> throw new DriverTimeoutException("The fake returns no rows of applications");
        });
        return new CqlNode(
                endpoint, new RecordingAuthProvider(Login.parse("convoy:word")), session, Timeouts.DEFAULT, login -> {
                    throw new UnreachableException("The fake has no other login");
                });
    }

    private static ResultSet execute(FakeSystemTables tables, SimpleStatement statement, ReadFaults faults) {
        String query = statement.getQuery().strip().replaceAll("\\s+", " ");
        List<Object> values = statement.getPositionalValues();
        List<Row> rows = faults
                .read(
                        "CQL of " + tables.node().address,
                        query + values,
                        () -> tables.execute(query, values),
                        FakeCassandraConnections::createCqlError)
                .stream()
                .map(FakeCassandraConnections::toRow)
                .toList();
        return Stubs.create(ResultSet.class, (method, arguments) -> rows);
    }

    private static DriverException createCqlError(Fault fault) {
        return fault == Fault.TIMEOUT
                ? new DriverTimeoutException("Injected timeout")
                : new ServerError(Stubs.create(Node.class, (method, arguments) -> "node"), "Injected failure");
    }

    private static Row toRow(Map<String, Object> columns) {
        return Stubs.create(Row.class, (method, arguments) -> switch (method) {
            case "getColumnDefinitions" ->
                Stubs.create(ColumnDefinitions.class, (contains, names) -> columns.containsKey((String) names[0]));
            case "isNull" -> !columns.containsKey((String) arguments[0]);
            default -> columns.get((String) arguments[0]);
        });
    }

    private JmxNode openJmx(FakeRing ring, String address, ReadFaults faults) {
        MBeanServerConnection beans = faults.wrap(
                "JMX of " + address,
                MBeanServerConnection.class,
                Stubs.create(MBeanServerConnection.class, new FakeMBeans(ring, ring.getNode(address))),
                fault -> fault == Fault.TIMEOUT
                        ? new SocketTimeoutException("Injected timeout")
                        : new RuntimeMBeanException(new IllegalStateException("Injected failure")));
        return openJmx(address, beans, executor);
    }

    static JmxNode openJmx(String address, MBeanServerConnection beans, ExecutorService executor) {
        HostSockets noSockets = port -> {
            throw new IOException("The fake has no sockets");
        };
        NodeSockets sockets = new NodeSockets(
                NodeListener.forJmx(new Endpoint(address, 7199), Optional.empty()),
                noSockets,
                new TlsContexts(reference -> Optional.empty()));
        return new JmxNode(new JmxNode.JmxTarget(address, sockets, Optional::empty), executor, Timeouts.DEFAULT) {
            @Override
            JMXConnector openConnector(HostSockets ignored) {
                return Stubs.create(JMXConnector.class, (method, arguments) -> beans);
            }
        };
    }
}
