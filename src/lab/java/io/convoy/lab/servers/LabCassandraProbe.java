package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.files.LoopbackAddresses;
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
public final class LabCassandraProbe implements ServerProbe {

    private static final int JMX_TIMEOUT_SECONDS = 4;
    /**
     * The operation modes that a node may report during startup. They include the draining modes, because a node whose
     * start fails drains before it exits, for example when no seed responds.
     */
    private static final Set<String> STARTUP_MODES = Set.of("STARTING", "JOINING", "DRAINING", "DRAINED");

    static final String STORAGE_SERVICE = "org.apache.cassandra.db:type=StorageService";

    // JMX has no timeout, and a suspended node accepts connections without responding, so reads run on other threads.
    private static final ExecutorService JMX_EXECUTOR =
            Executors.newCachedThreadPool(LabCassandraProbe::newDaemonThread);

    private final String address;

    public LabCassandraProbe(String address) {
        this.address = address;
    }

    private static Thread newDaemonThread(Runnable task) {
        Thread thread = new Thread(task, "lab-jmx-probe");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public boolean isReady() {
        return readOperationMode().filter("NORMAL"::equals).isPresent()
                && readStorageServiceAttribute("NativeTransportRunning").equals(Optional.of(true));
    }

    @Override
    public Optional<String> describeStartup() {
        Optional<String> mode = readOperationMode();
        if (mode.isEmpty()) {
            return Optional.of("The process is running, but JMX does not answer yet");
        }
        return mode.filter(modeName -> STARTUP_MODES.contains(modeName) || (modeName.equals("NORMAL") && !isReady()))
                .map(modeName -> "Its mode is " + modeName);
    }

    /** Returns the operation mode, such as {@code STARTING} or {@code NORMAL}, or empty if JMX does not respond. */
    public Optional<String> readOperationMode() {
        return readStorageServiceAttribute("OperationMode").map(Object::toString);
    }

    /** Returns an attribute of the StorageService MBean, or empty if JMX does not respond. */
    public Optional<Object> readStorageServiceAttribute(String attribute) {
        if (!isListening(LoopbackDaemon.JMX_PORT)) {
            return Optional.empty();
        }
        Future<Object> result = JMX_EXECUTOR.submit(() -> readAttribute(attribute));
        try {
            return Optional.of(result.get(JMX_TIMEOUT_SECONDS, TimeUnit.SECONDS));
        } catch (ExecutionException | TimeoutException e) {
            result.cancel(true);
            return Optional.empty();
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }

    private Object readAttribute(String attribute) throws IOException, JMException, NotBoundException {
        try (JMXConnector connector = connectJmx(address)) {
            return connector.getMBeanServerConnection().getAttribute(new ObjectName(STORAGE_SERVICE), attribute);
        }
    }

    // This uses the RMI registry directly, because Quarkus disables the JNDI lookup that a JMX URL needs.
    static JMXConnector connectJmx(String address) throws IOException, NotBoundException {
        RMIServer server = (RMIServer)
                LocateRegistry.getRegistry(address, LoopbackDaemon.JMX_PORT).lookup("jmxrmi");
        JMXConnector connector =
                new RMIConnector(server, Map.of(JMXConnector.CREDENTIALS, LoopbackDaemon.PROBE_LOGIN.split(":", 2)));
        connector.connect();
        return connector;
    }

    private boolean isListening(int port) {
        return LoopbackAddresses.isListening(new Endpoint(address, port));
    }
}
