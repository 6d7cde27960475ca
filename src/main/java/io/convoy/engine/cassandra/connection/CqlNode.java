package io.convoy.engine.cassandra.connection;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.CoordinatorException;
import com.datastax.oss.protocol.internal.util.Bytes;
import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.model.Cql;
import io.convoy.engine.cassandra.model.Login;
import io.convoy.engine.cassandra.model.Timeouts;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.plan.model.Replication;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A CQL session that is pinned to exactly one node, so that results reflect what this node knows. */
public final class CqlNode {

    private final Endpoint endpoint;
    private final RecordingAuthProvider authProvider;
    private final CqlSession session;
    private final Timeouts timeouts;
    private final Function<Login, CqlNode> sessionOpener;
    private volatile @Nullable Boolean checksPermissions;

    /**
     * Wraps an open session.
     *
     * @param sessionOpener opens another session to the same node with a different login
     */
    CqlNode(
            Endpoint endpoint,
            RecordingAuthProvider authProvider,
            CqlSession session,
            Timeouts timeouts,
            Function<Login, CqlNode> sessionOpener) {
        this.endpoint = endpoint;
        this.authProvider = authProvider;
        this.session = session;
        this.timeouts = timeouts;
        this.sessionOpener = sessionOpener;
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** Returns the login with which this session was opened. */
    public Login login() {
        return authProvider.login();
    }

    /** Returns the class of the node's authenticator, or empty if the node admits clients without a login. */
    Optional<String> authenticator() {
        return authProvider.findAuthenticator(endpoint.host());
    }

    /**
     * Returns whether the node has an authorizer. It is asked once for each session, because Cassandra 3.11 without an
     * authorizer logs the question as an error.
     */
    boolean checksPermissions() {
        Boolean result = checksPermissions;
        if (result == null) {
            result = authenticator().isPresent() && canListPermissions();
            checksPermissions = result;
        }
        return result;
    }

    private boolean canListPermissions() {
        try {
            queryRows("LIST ALL PERMISSIONS OF " + Cql.quoteString(login().user()));
            return true;
        } catch (NodeRefusedException e) {
            if (e.nodeMessage().contains("AllowAllAuthorizer")) {
                return false;
            }
            throw e;
        }
    }

    /** Opens a new session to the same node with a different login. The caller must close it. */
    public CqlNode openSessionAs(Login otherLogin) {
        return sessionOpener.apply(otherLogin);
    }

    /** Runs a query and returns all its rows. Use it only for small results. */
    public List<Row> queryRows(String query, Object... values) {
        // At consistency level ONE, the role tables in system_auth stay readable while any replica is up. The other
        // tables that Convoy queries here are local to the node, so the level does not affect them.
        SimpleStatement statement =
                SimpleStatement.newInstance(query, values).setConsistencyLevel(DefaultConsistencyLevel.ONE);
        return executeStatement(statement, timeouts.response());
    }

    /**
     * Runs a query to which every working node returns at least one row, such as its list of keyspaces.
     *
     * @throws UnreachableException if the result is empty, which would otherwise read as "there is none"
     */
    public List<Row> queryRequiredRows(String query) {
        List<Row> rows = queryRows(query);
        if (rows.isEmpty()) {
            throw new UnreachableException("CQL of " + endpoint + " returned no row for: " + query);
        }
        return rows;
    }

    /** Runs a query of {@code system_auth} whose result must not depend on one replica, and returns all its rows. */
    public List<Row> queryRowsAtLocalQuorum(String query) {
        return executeStatement(
                SimpleStatement.newInstance(query).setConsistencyLevel(DefaultConsistencyLevel.LOCAL_QUORUM),
                timeouts.response());
    }

    /** Returns the number of connections that this session holds to the node with this host id. */
    int countConnectionsTo(String hostId) {
        return isClosed()
                ? 0
                : session.getMetadata().getNodes().values().stream()
                        .filter(node -> hostId.equals(String.valueOf(node.getHostId())))
                        .mapToInt(node -> node.getOpenConnections())
                        .sum();
    }

    /**
     * Executes a schema or role change. It returns when the nodes agree on the schema or the coordinator has stopped
     * waiting for that.
     */
    public void executeSchemaChange(String statement) {
        executeStatement(SimpleStatement.newInstance(statement), timeouts.schemaChange());
    }

    /** Changes a keyspace's replication. The proof must cover each datacenter in which a node stops being a replica. */
    public void alterReplication(String keyspace, Replication current, Replication target, DeletionProof proof) {
        current.factors().forEach((datacenter, replicas) -> {
            if (!current.strategy().equals(target.strategy())
                    || target.factors().getOrDefault(datacenter, 0) < replicas) {
                proof.require(new Deletable.Replicas(keyspace, datacenter));
            }
        });
        executeSchemaChange("ALTER KEYSPACE " + Cql.quoteIdentifier(keyspace) + " WITH replication = "
                + Cql.formatReplication(target));
    }

    /**
     * One page of a query's rows.
     *
     * @param nextPagingState the position of the next page as hexadecimal text; empty after the last page
     */
    public record Page(List<Row> rows, String nextPagingState) {}

    /** Reads the page at a position from {@link Page}, or the first page if the position is empty. */
    public Page queryPage(SimpleStatement statement, String pagingState, Duration timeout) {
        SimpleStatement paged =
                pagingState.isEmpty() ? statement : statement.setPagingState(Bytes.fromHexString(pagingState));
        return executeStatement(paged, timeout, result -> {
            ByteBuffer next = result.getExecutionInfo().getPagingState();
            return new Page(
                    Stream.generate(result::one)
                            .limit(result.getAvailableWithoutFetching())
                            .toList(),
                    next == null ? "" : Bytes.toHexString(next));
        });
    }

    private List<Row> executeStatement(SimpleStatement statement, Duration timeout) {
        return executeStatement(statement, timeout, ResultSet::all);
    }

    @NeedsNoProof("Its callers are queries, and executeSchemaChange, whose callers are checked.")
    private <T> T executeStatement(SimpleStatement statement, Duration timeout, Function<ResultSet, T> reader) {
        try {
            return reader.apply(session.execute(statement.setTimeout(timeout).setIdempotent(false)));
        } catch (NoNodeAvailableException e) {
            // The node is down or was restarted. Close the session, because it would reconnect only after its
            // reconnection delay. The next call opens a new session, which sees at once whether the node is back.
            close();
            throw new UnreachableException("CQL of " + endpoint + " lost its connection", e);
        } catch (AllNodesFailedException e) {
            throw findCoordinatorError(e)
                    .<RuntimeException>map(reason -> new NodeRefusedException(endpoint.host(), reason, e))
                    .orElseGet(() -> new UnreachableException("CQL of " + endpoint + " gave no answer", e));
        } catch (CoordinatorException e) {
            throw new NodeRefusedException(endpoint.host(), UnreachableException.rootCauseMessage(e), e);
        } catch (DriverException e) {
            throw new UnreachableException("CQL of " + endpoint + " gave no answer", e);
        }
    }

    /** Returns the node's own error, which the driver wraps in a generic failure of all nodes. */
    private static Optional<String> findCoordinatorError(AllNodesFailedException e) {
        return e.getAllErrors().values().stream()
                .flatMap(List::stream)
                .filter(CoordinatorException.class::isInstance)
                .map(UnreachableException::rootCauseMessage)
                .findFirst();
    }

    public CqlSession session() {
        return session;
    }

    boolean isClosed() {
        return session.isClosed();
    }

    public void close() {
        session.closeAsync();
    }
}
