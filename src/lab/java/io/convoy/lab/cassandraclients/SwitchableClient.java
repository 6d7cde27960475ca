package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import java.util.function.Function;

/**
 * A Cassandra client that can switch to another datacenter while it is in use. State derived from the session, such as
 * prepared statements, is replaced together with the session between two requests.
 */
final class SwitchableClient<T> implements AutoCloseable {

    private final Function<CqlSession, T> prepare;
    private CqlSession session;
    private T prepared;

    SwitchableClient(ClientRoute route, Function<CqlSession, T> prepare) {
        this.prepare = prepare;
        this.session = route.connect();
        this.prepared = prepare.apply(session);
    }

    /** Applies a request to the current session's prepared state. No cutover can happen during the call. */
    synchronized <R> R use(Function<T, R> request) {
        return request.apply(prepared);
    }

    /** Sends further requests through a new session. Requests in flight complete on the old session. */
    void cutOver(ClientRoute route) {
        CqlSession next = route.connect();
        T preparedNext = prepare.apply(next);
        CqlSession last = replace(next, preparedNext);
        last.closeAsync();
    }

    private synchronized CqlSession replace(CqlSession next, T preparedNext) {
        CqlSession last = session;
        session = next;
        prepared = preparedNext;
        return last;
    }

    @Override
    public synchronized void close() {
        session.close();
    }
}
