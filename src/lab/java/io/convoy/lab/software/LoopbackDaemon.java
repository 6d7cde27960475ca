package io.convoy.lab.software;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.RMIClientSocketFactory;
import java.rmi.server.RMIServerSocketFactory;
import java.util.Map;
import javax.management.remote.JMXAuthenticator;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnectorServer;
import javax.management.remote.rmi.RMIJRMPServerImpl;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLServerSocketFactory;
import javax.rmi.ssl.SslRMIClientSocketFactory;
import javax.security.auth.Subject;
import org.jspecify.annotations.Nullable;

/**
 * The first class of a lab's server process: opens JMX on the node's own address and nowhere else, then becomes the server.
 * Cassandra's own JMX binds 127.0.0.1 or every address, and the JDK's agent opens a second, random port on every address.
 * It runs without Convoy's class path, so it uses the JDK only and is one class without inner ones.
 */
public final class LoopbackDaemon implements RMIServerSocketFactory {

    /** Where every server of a lab has its JMX. */
    public static final int JMX_PORT = 7199;

    /** Names the port of a second JMX as production has it: encrypted by the JVM's key store, for one user with a password. */
    public static final String SECURED_PORT = "lab.jmx.secured.port";

    /** The user and the password of that one, with a colon between them. */
    public static final String SECURED_LOGIN = "lab.jmx.secured.login";

    private final InetAddress address;
    private final ServerSocketFactory sockets;

    private LoopbackDaemon(String address, ServerSocketFactory sockets) throws IOException {
        this.address = InetAddress.getByName(address);
        this.sockets = sockets;
    }

    /** Takes the address, the JMX port and the server's main class. */
    public static void main(String[] arguments) throws Exception {
        String address = arguments[0];
        int port = Integer.parseInt(arguments[1]);
        System.setProperty("java.rmi.server.hostname", address);
        openJmx(port, null, new LoopbackDaemon(address, ServerSocketFactory.getDefault()), Map.of());
        String secured = System.getProperty(SECURED_PORT);
        if (secured != null) {
            openJmx(
                    Integer.parseInt(secured),
                    new SslRMIClientSocketFactory(),
                    new LoopbackDaemon(address, SSLServerSocketFactory.getDefault()),
                    Map.of(JMXConnectorServer.AUTHENTICATOR, (JMXAuthenticator) LoopbackDaemon::user));
        }
        // Tells Cassandra that somebody else has opened JMX (CASSANDRA-11540). On the
        // command line it would start the agent.
        System.setProperty("com.sun.management.jmxremote.port", arguments[1]);
        try {
            Class.forName(arguments[2]).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
        } catch (ReflectiveOperationException e) {
            // Nobody else would end the process: JMX keeps it alive.
            e.printStackTrace();
            System.exit(1);
        }
    }

    @SuppressWarnings("BanJNDI")
    private static void openJmx(
            int port, @Nullable RMIClientSocketFactory clients, LoopbackDaemon sockets, Map<String, Object> environment)
            throws Exception {
        Registry registry = LocateRegistry.createRegistry(port, clients, sockets);
        RMIJRMPServerImpl server = new RMIJRMPServerImpl(port, clients, sockets, environment);
        JMXServiceURL url = new JMXServiceURL("rmi", sockets.address.getHostAddress(), port);
        new RMIConnectorServer(url, environment, server, ManagementFactory.getPlatformMBeanServer()).start();
        registry.bind("jmxrmi", server.toStub());
    }

    private static Subject user(Object credentials) {
        if (credentials instanceof String[] login
                && String.join(":", login).equals(System.getProperty(SECURED_LOGIN))) {
            return new Subject();
        }
        throw new SecurityException("Authentication failed! Invalid username or password");
    }

    @Override
    public ServerSocket createServerSocket(int port) throws IOException {
        return sockets.createServerSocket(port, 0, address);
    }
}
