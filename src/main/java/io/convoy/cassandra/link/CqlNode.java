package io.convoy.cassandra.link;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.CoordinatorException;
import io.convoy.cassandra.model.Login;
import io.convoy.cassandra.model.Patience;
import io.convoy.inventory.model.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** CQL on exactly one node: what it answers is what this node knows. */
public final class CqlNode {

    private final Endpoint endpoint;
    private final Login login;
    private final CqlSession session;
    private final Patience patience;
    private final Function<Login, CqlNode> others;

    /** @param others opens a session of somebody else's on the same node */
    CqlNode(Endpoint endpoint, Login login, CqlSession session, Patience patience, Function<Login, CqlNode> others) {
        this.endpoint = endpoint;
        this.login = login;
        this.session = session;
        this.patience = patience;
        this.others = others;
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** Whom this node takes Convoy for. */
    public Login login() {
        return login;
    }

    /** The same node for somebody else, in a session that the caller closes. */
    public CqlNode as(Login other) {
        return others.apply(other);
    }

    /** All rows of a table that is small. */
    public List<Row> rows(String query, Object... values) {
        // Role tables are read by whichever replica is left; all else is the node's own.
        SimpleStatement statement =
                SimpleStatement.newInstance(query, values).setConsistencyLevel(DefaultConsistencyLevel.ONE);
        return run(statement, patience.answer());
    }

    /** A change of the schema or of roles, answered when the nodes agree or the coordinator gave up waiting for that. */
    public void change(String statement) {
        run(SimpleStatement.newInstance(statement), patience.schemaChange());
    }

    private List<Row> run(SimpleStatement statement, Duration limit) {
        try {
            return session.execute(statement.setTimeout(limit).setIdempotent(false))
                    .all();
        } catch (NoNodeAvailableException e) {
            // Its process is gone, or was: a session that is opened anew finds out,
            // and does not wait as a broken one does.
            close();
            throw new UnreachableException("CQL of " + endpoint + " lost its connection", e);
        } catch (AllNodesFailedException e) {
            throw objection(e)
                    .<RuntimeException>map(why -> new NodeRefusedException(endpoint.host(), why, e))
                    .orElseGet(() -> new UnreachableException("CQL of " + endpoint + " gave no answer", e));
        } catch (CoordinatorException e) {
            throw new NodeRefusedException(endpoint.host(), UnreachableException.reason(e), e);
        } catch (DriverException e) {
            throw new UnreachableException("CQL of " + endpoint + " gave no answer", e);
        }
    }

    /** What the node said, where the driver only says that it has no other node to ask. */
    private static Optional<String> objection(AllNodesFailedException e) {
        return e.getAllErrors().values().stream()
                .flatMap(List::stream)
                .filter(CoordinatorException.class::isInstance)
                .map(UnreachableException::reason)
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
