package io.convoy.lab.servers;

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.RMIServerSocketFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnectorServer;
import javax.management.remote.rmi.RMIJRMPServerImpl;

/**
 * The main class of a Kafka process in a local test cluster. It formats the node's storage if necessary and then runs
 * the server. Only this one class file is copied to the server's class path, so it must use only the JDK and have no
 * nested classes.
 */
public final class KafkaStarter {

    private KafkaStarter() {}

    /**
     * Starts Kafka. The arguments are the path of a file that exists only if the storage is already formatted, the
     * server's properties file, and further arguments for Kafka's storage tool.
     */
    public static void main(String[] arguments) throws Exception {
        String jmxEndpoint = System.getProperty("convoy.jmx");
        if (jmxEndpoint != null) {
            openJmx(jmxEndpoint.replaceFirst(":.*", ""), Integer.parseInt(jmxEndpoint.replaceFirst(".*:", "")));
        }
        try {
            // The first argument is the path of meta.properties. The storage tool writes that file last, so an
            // interrupted format is repeated.
            if (Files.notExists(Path.of(arguments[0]))) {
                formatStorage(arguments[1], Arrays.asList(arguments).subList(2, arguments.length));
            }
            Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object)
                    new String[] {arguments[1]});
        } catch (InvocationTargetException e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    /**
     * Opens JMX only on the node's own address, because several nodes share this machine and the JDK's agent would open
     * a port on every address.
     */
    @SuppressWarnings("BanJNDI")
    private static void openJmx(String address, int port) throws Exception {
        System.setProperty("java.rmi.server.hostname", address);
        RMIServerSocketFactory sockets = listenPort -> new ServerSocket(listenPort, 0, InetAddress.getByName(address));
        Registry registry = LocateRegistry.createRegistry(port, null, sockets);
        RMIJRMPServerImpl server = new RMIJRMPServerImpl(port, null, sockets, Map.of());
        JMXServiceURL url = new JMXServiceURL("rmi", address, port);
        new RMIConnectorServer(url, Map.of(), server, ManagementFactory.getPlatformMBeanServer()).start();
        registry.bind("jmxrmi", server.toStub());
    }

    private static void formatStorage(String propertiesFile, List<String> extraArguments)
            throws ReflectiveOperationException {
        List<String> toolArguments =
                new ArrayList<>(List.of("format", "--ignore-formatted", "--config", propertiesFile));
        toolArguments.addAll(extraArguments);
        Object status = Class.forName("kafka.tools.StorageTool")
                .getMethod("execute", String[].class, PrintStream.class)
                .invoke(null, toolArguments.toArray(new String[0]), System.out);
        if (!Integer.valueOf(0).equals(status)) {
            System.exit(1);
        }
    }
}
