package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import java.util.function.Function;

/**
 * A Cassandra client that can switch to another datacenter while it is in use. State derived from the session, such as
 * prepared statements, is replaced together with the session between two requests.
 */
final class SwitchableClient<T> implements AutoCloseable {

    private final String keyspace;
    private final Function<CqlSession, T> prepare;
    private CqlSession session;
    private T prepared;

    SwitchableClient(CqlClientConfig clientConfig, String keyspace, Function<CqlSession, T> prepare) {
        this.keyspace = keyspace;
        this.prepare = prepare;
        this.session = clientConfig.connectTokenAware(keyspace);
        this.prepared = prepare.apply(session);
    }

    /**
     * Calls the function with the state that belongs to the current session, such as its prepared statements. The
     * session cannot be replaced during the call.
     */
    synchronized <R> R withPrepared(Function<T, R> request) {
        return request.apply(prepared);
    }

    /** Sends further requests through a new session. Requests in flight complete on the old session. */
    void cutOver(CqlClientConfig clientConfig) {
        CqlSession newSession = clientConfig.connectTokenAware(keyspace);
        T newPrepared = prepare.apply(newSession);
        CqlSession oldSession = swapSession(newSession, newPrepared);
        oldSession.closeAsync();
    }

    private synchronized CqlSession swapSession(CqlSession newSession, T newPrepared) {
        CqlSession oldSession = session;
        session = newSession;
        prepared = newPrepared;
        return oldSession;
    }

    @Override
    public synchronized void close() {
        session.close();
    }
}
