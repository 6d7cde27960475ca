package io.convoy.lab.servers;

import io.convoy.lab.files.LabException;
import java.io.IOException;
import java.rmi.NotBoundException;
import java.util.Collections;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.RuntimeMBeanException;
import javax.management.remote.JMXConnector;
import org.jspecify.annotations.Nullable;

/**
 * Invokes JMX operations on a Cassandra node of the lab. Each call blocks until the node has finished the operation.
 */
public record CassandraJmxOperations(String address) {

    private static final String DYNAMIC_SNITCH = "org.apache.cassandra.db:type=DynamicEndpointSnitch";
    private static final int SNITCH_ATTEMPTS = 5;

    /** Streams the node's ranges from a source datacenter, or from any node if the argument is null. */
    public void rebuild(@Nullable String sourceDatacenter) {
        invokeStorageService("rebuild", String.class, sourceDatacenter);
    }

    /** Decommissions the node, even if that leaves a keyspace with fewer nodes than replicas. */
    public void decommission() {
        invokeStorageService("decommission", boolean.class, true);
    }

    /**
     * Runs an action with the node's dynamic snitch disabled, so that the node prefers itself as a replica, then its
     * rack. The dynamic snitch could forward even a {@code LOCAL_ONE} read that is sent to this node to a faster
     * replica, which would hide rows missing from this node's own copy.
     */
    public <T> T withStaticReplicaOrder(Supplier<T> action) {
        try (JMXConnector connector = LabCassandraProbe.connectJmx(address)) {
            MBeanServerConnection connection = connector.getMBeanServerConnection();
            Object snitch = connection.getAttribute(new ObjectName(DYNAMIC_SNITCH), "SubsnitchClassName");
            replaceSnitch(connection, snitch, false);
            try {
                return action.get();
            } finally {
                replaceSnitch(connection, snitch, true);
            }
        } catch (IOException | JMException | NotBoundException e) {
            throw new LabException("The dynamic snitch of " + address + " could not be suspended: " + e, e);
        }
    }

    /**
     * Cassandra opens every keyspace to replace the snitch, and fails halfway if it is dropping one. That call returns when
     * the keyspace is gone, so another one completes the replacement.
     */
    private static void replaceSnitch(MBeanServerConnection connection, Object className, boolean isDynamic)
            throws IOException, JMException {
        String[] signature = Stream.of(String.class, Boolean.class, Integer.class, Integer.class, Double.class)
                .map(Class::getName)
                .toArray(String[]::new);
        @Nullable Object[] arguments = {className, isDynamic, null, null, null};
        for (int attempt = 1; ; attempt++) {
            try {
                connection.invoke(
                        new ObjectName(LabCassandraProbe.STORAGE_SERVICE), "updateSnitch", arguments, signature);
                return;
            } catch (RuntimeMBeanException e) {
                if (attempt == SNITCH_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void invokeStorageService(String operation, Class<?> type, @Nullable Object argument) {
        try (JMXConnector connector = LabCassandraProbe.connectJmx(address)) {
            connector
                    .getMBeanServerConnection()
                    .invoke(
                            new ObjectName(LabCassandraProbe.STORAGE_SERVICE),
                            operation,
                            Collections.singletonList(argument).toArray(),
                            new String[] {type.getName()});
        } catch (MBeanException | RuntimeMBeanException e) {
            throw new LabException(operation + " on " + address + " failed: " + e.getCause(), e);
        } catch (IOException | JMException | NotBoundException e) {
            throw new LabException(operation + " on " + address + " failed: " + e, e);
        }
    }
}
