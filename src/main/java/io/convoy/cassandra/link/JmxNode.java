package io.convoy.cassandra.link;

import io.convoy.base.DurationText;
import io.convoy.cassandra.access.FailedLayer;
import io.convoy.cassandra.access.NodeSockets;
import io.convoy.cassandra.model.Login;
import io.convoy.cassandra.model.Patience;
import io.convoy.jmx.UntrustedJmx;
import io.convoy.jmx.HostSockets;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import javax.management.JMException;
import javax.management.MBeanException;
import javax.management.MBeanServerConnection;
import javax.management.RuntimeMBeanException;
import javax.management.remote.JMXConnector;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The JMX connection to one node. The connection is reused, and reopened after it breaks. A hung node blocks a caller
 * for at most the response timeout; later calls fail immediately until the hung call has ended.
 */
public final class JmxNode implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(JmxNode.class);

    private final Target target;
    private final ExecutorService threads;
    private final Patience patience;
    private final AtomicReference<@Nullable JMXConnector> connector = new AtomicReference<>();
    private volatile @Nullable Future<?> unanswered;

    /**
     * The JMX endpoint of a node and the login for it.
     *
     * @param address the address by which the node's peers know it
     */
    record Target(String address, NodeSockets sockets, Optional<Login> login) {}

    /** A call to the node's MBean server. */
    @FunctionalInterface
    public interface Question<T> {
        T ask(MBeanServerConnection beans) throws IOException, JMException;
    }

    JmxNode(Target target, ExecutorService threads, Patience patience) {
        this.target = target;
        this.threads = threads;
        this.patience = patience;
    }

    public String address() {
        return target.address();
    }

    /**
     * Runs a call and waits for its result.
     *
     * @throws NodeRefusedException if Cassandra rejects the call
     * @throws UnreachableException for any other failure
     */
    public <T> T ask(Question<T> question) {
        Future<?> earlier = unanswered;
        if (earlier != null && !earlier.isDone()) {
            throw new UnreachableException("JMX of " + address() + " has not answered an earlier request yet");
        }
        Future<T> answer = threads.submit(() -> UntrustedJmx.callFiltered(() -> askNow(question)));
        try {
            return answer.get(patience.answer().toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            unanswered = answer;
            throw new UnreachableException(
                    "JMX of " + address() + " gave no answer within " + DurationText.format(patience.answer()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableException("Interrupted while asking JMX of " + address());
        } catch (ExecutionException e) {
            throw translated(e);
        }
    }

    /**
     * Starts an operation that may take hours, on its own connection and thread. The node continues the operation if
     * this process dies or the connection times out, so a lost connection is not a failure.
     *
     * @return a future with the node's error, or with empty if the operation succeeded or its result is unknown
     */
    Future<Optional<String>> begin(Question<?> question) {
        return threads.submit(() -> {
            try {
                return UntrustedJmx.callFiltered(() -> untilItEnds(question));
            } catch (MBeanException | RuntimeMBeanException e) {
                return Optional.of(UnreachableException.reason(e));
            } catch (IOException | JMException e) {
                LOG.debugf(
                        "Convoy no longer receives notifications about operations on %s: %s", address(), e.toString());
                return Optional.empty();
            }
        });
    }

    private Optional<String> untilItEnds(Question<?> question) throws IOException, JMException {
        try (JMXConnector own = connect()) {
            question.ask(own.getMBeanServerConnection());
            return Optional.empty();
        }
    }

    /**
     * Starts an operation like {@link #startOperation}, but waits without a time limit for its result, because the node
     * keeps no record of it. The future fails if the node rejects the call or the response is lost.
     */
    <T> Future<T> beginAndHear(Question<T> question) {
        return threads.submit(() -> UntrustedJmx.callFiltered(() -> {
            try (JMXConnector own = connect(target.sockets().withLongTimeout())) {
                return question.ask(own.getMBeanServerConnection());
            }
        }));
    }

    private <T> T askNow(Question<T> question) throws IOException, JMException {
        JMXConnector open = connector.get();
        if (open != null) {
            try {
                return question.ask(open.getMBeanServerConnection());
            } catch (IOException e) {
                // The node may have been restarted, so the call is repeated on a new connection.
                close();
            }
        }
        return question.ask(reconnected().getMBeanServerConnection());
    }

    private synchronized JMXConnector reconnected() throws IOException {
        JMXConnector open = connector.get();
        if (open == null) {
            open = connect();
            connector.set(open);
        }
        return open;
    }

    private JMXConnector connect() throws IOException {
        return connect(target.sockets());
    }

    private JMXConnector connect(HostSockets sockets) throws IOException {
        return UntrustedJmx.connect(
                target.address(),
                sockets,
                target.sockets().listener().endpoint().port(),
                target.login().map(login -> new String[] {login.user(), login.password()}));
    }

    private RuntimeException translated(ExecutionException e) {
        Throwable thrown = e.getCause();
        if (thrown instanceof MBeanException || thrown instanceof RuntimeMBeanException) {
            return new NodeRefusedException(address(), UnreachableException.reason(e), e);
        }
        if (thrown instanceof JMException) {
            return new NodeRefusedException(address(), thrown.toString(), e);
        }
        return new UnreachableException("JMX of " + address() + ": "
                + FailedLayer.explain(e, target.sockets()).orElseGet(() -> UnreachableException.reason(e)));
    }

    @Override
    public void close() {
        // This method is not synchronized, so that it never waits for a thread that is connecting to a hung node.
        JMXConnector open = connector.getAndSet(null);
        if (open != null) {
            threads.execute(() -> closeQuietly(open));
        }
    }

    private void closeQuietly(JMXConnector open) {
        try {
            UntrustedJmx.callFiltered(() -> {
                open.close();
                return true;
            });
        } catch (IOException | JMException e) {
            LOG.debugf("A broken JMX connection to %s could not be closed: %s", address(), e.toString());
        }
    }
}
