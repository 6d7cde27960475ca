package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.files.Pause;
import io.convoy.lab.software.LoopbackDaemon;
import java.io.IOException;
import java.rmi.NotBoundException;
import java.rmi.registry.LocateRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.rmi.RMIConnector;
import javax.management.remote.rmi.RMIServer;

/** Reads the state of a Cassandra node in the lab through JMX. Every read times out after a few seconds. */
public final class CassandraLook implements ServerLook {

    private static final int JMX_LIMIT_SECONDS = 4;
    /**
     * The operation modes of a node that is starting. They include draining, because a node drains before it exits if
     * its start fails, for example when no seed responds.
     */
    private static final Set<String> COMING_UP = Set.of("STARTING", "JOINING", "DRAINING", "DRAINED");

    static final String STORAGE_SERVICE = "org.apache.cassandra.db:type=StorageService";

    // JMX has no timeout, and a suspended node accepts connections without responding, so reads run on other threads.
    private static final ExecutorService PATIENCE = Executors.newCachedThreadPool(CassandraLook::daemon);

    private final String address;

    public CassandraLook(String address) {
        this.address = address;
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "lab-look");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public boolean isReady() {
        return operationMode().filter("NORMAL"::equals).isPresent()
                && storageService("NativeTransportRunning").equals(Optional.of(true));
    }

    @Override
    public Optional<String> comingUp() {
        Optional<String> mode = operationMode();
        if (mode.isEmpty()) {
            return Optional.of("Process runs, its JMX does not answer yet");
        }
        return mode.filter(word -> COMING_UP.contains(word) || (word.equals("NORMAL") && !isReady()))
                .map(word -> "Its mode is " + word);
    }

    /** Returns the operation mode, such as {@code STARTING} or {@code NORMAL}, or empty if JMX does not respond. */
    public Optional<String> operationMode() {
        return storageService("OperationMode").map(Object::toString);
    }

    /** Returns an attribute of the StorageService MBean, or empty if JMX does not respond. */
    public Optional<Object> storageService(String attribute) {
        if (!answers(LoopbackDaemon.JMX_PORT)) {
            return Optional.empty();
        }
        Future<Object> answer = PATIENCE.submit(() -> ask(attribute));
        try {
            return Optional.of(answer.get(JMX_LIMIT_SECONDS, TimeUnit.SECONDS));
        } catch (ExecutionException | TimeoutException e) {
            answer.cancel(true);
            return Optional.empty();
        } catch (InterruptedException e) {
            throw Pause.interrupted(e);
        }
    }

    private Object ask(String attribute) throws IOException, JMException, NotBoundException {
        try (JMXConnector connector = connect(address)) {
            return connector.getMBeanServerConnection().getAttribute(new ObjectName(STORAGE_SERVICE), attribute);
        }
    }

    // This uses the RMI registry directly, because Quarkus disables the JNDI lookup that a JMX URL needs.
    static JMXConnector connect(String address) throws IOException, NotBoundException {
        RMIServer server = (RMIServer)
                LocateRegistry.getRegistry(address, LoopbackDaemon.JMX_PORT).lookup("jmxrmi");
        JMXConnector connector = new RMIConnector(server, Map.of());
        connector.connect();
        return connector;
    }

    private boolean answers(int port) {
        return LoopbackAddresses.answers(new Endpoint(address, port));
    }
}
