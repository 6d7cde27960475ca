package io.convoy.lab.cassandraclients;

import java.io.IOException;
import java.rmi.NotBoundException;
import java.rmi.registry.LocateRegistry;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.rmi.RMIConnector;
import javax.management.remote.rmi.RMIServer;

/** Sets attributes and invokes operations on the lab's Cassandra nodes over JMX, as an operator would. */
public final class TestJmx {

    private TestJmx() {}

    /** Limits what the given nodes stream to other datacenters, in MiB/s. A value of 0 removes the limit. */
    public static void throttleStreams(List<String> addresses, int mebibytesPerSecond) {
        for (String address : addresses) {
            setAttribute(address, "StorageService", "InterDCStreamThroughputMebibytesPerSec", mebibytesPerSecond);
            setAttribute(
                    address,
                    "StorageService",
                    "EntireSSTableInterDCStreamThroughputMebibytesPerSec",
                    mebibytesPerSecond);
        }
    }

    /** Limits the same on Cassandra 4.0 and 3.11, in megabits per second. */
    public static void throttleStreamsInMegabits(List<String> addresses, int megabitsPerSecond) {
        addresses.forEach(address ->
                setAttribute(address, "StorageService", "InterDCStreamThroughputMbPerSec", megabitsPerSecond));
    }

    /** Calls an operation of the storage service whose parameters have exactly the arguments' classes. */
    public static void invokeOperation(String address, String operation, Object... arguments) {
        String[] signature = Stream.of(arguments)
                .map(argument -> argument.getClass().getName())
                .toArray(String[]::new);
        try (RMIConnector connector = connect(address)) {
            connector
                    .getMBeanServerConnection()
                    .invoke(
                            new ObjectName("org.apache.cassandra.db:type=StorageService"),
                            operation,
                            arguments,
                            signature);
        } catch (IOException | NotBoundException | JMException e) {
            throw new AssertionError("Could not call " + operation + " on " + address, e);
        }
    }

    /**
     * Writes the node's schema to disk. A node with {@code LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS} needs this before it is
     * killed or stopped, because the lab also kills a node whose shutdown is slow.
     */
    public static void flushSchema(String address) {
        invokeOperation(address, "forceKeyspaceFlush", "system_schema", new String[0]);
    }

    /** Returns the output of {@code nodetool gossipinfo}. */
    public static String readGossip(String address) {
        try (RMIConnector connector = connect(address)) {
            return (String) connector
                    .getMBeanServerConnection()
                    .getAttribute(new ObjectName("org.apache.cassandra.net:type=FailureDetector"), "AllEndpointStates");
        } catch (IOException | NotBoundException | JMException e) {
            throw new AssertionError("Could not read the gossip state of " + address, e);
        }
    }

    /** Returns the bytes that these nodes have received in streams since they started. */
    public static long countStreamedBytes(List<String> receivers) {
        long bytes = 0;
        for (String address : receivers) {
            try (RMIConnector connector = connect(address)) {
                ObjectName metric =
                        new ObjectName("org.apache.cassandra.metrics:type=Streaming,name=TotalIncomingBytes");
                // The metric appears with the node's first stream.
                if (connector.getMBeanServerConnection().isRegistered(metric)) {
                    bytes += (Long) connector.getMBeanServerConnection().getAttribute(metric, "Count");
                }
            } catch (IOException | NotBoundException | JMException e) {
                throw new AssertionError("Could not read the streamed bytes of " + address, e);
            }
        }
        return bytes;
    }

    /** Connects without JNDI, which Quarkus disables in any JVM in which it has run. */
    @SuppressWarnings("BanJNDI")
    public static RMIConnector connect(String address) throws IOException, NotBoundException {
        RMIConnector connector = new RMIConnector(
                (RMIServer) LocateRegistry.getRegistry(address, 7199).lookup("jmxrmi"), Map.of());
        connector.connect();
        return connector;
    }

    public static void setAttribute(String address, String type, String attribute, Object value) {
        try (RMIConnector connector = connect(address)) {
            connector
                    .getMBeanServerConnection()
                    .setAttribute(
                            new ObjectName("org.apache.cassandra.db:type=" + type), new Attribute(attribute, value));
        } catch (IOException | NotBoundException | JMException e) {
            throw new AssertionError("Could not set " + attribute + " of " + address, e);
        }
    }
}
