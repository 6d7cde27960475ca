package io.convoy.lab.software;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.RMIClientSocketFactory;
import java.rmi.server.RMIServerSocketFactory;
import java.util.Collections;
import java.util.HashMap;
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
 * The main class of a Cassandra process in the lab. It opens JMX only on the node's own address and then runs the
 * server. Cassandra's own JMX binds either 127.0.0.1 or every address, and the JDK's agent opens a second, random port
 * on every address.
 *
 * <p>This class runs without Convoy's class path, so it must use only the JDK and have no nested classes. It also
 * runs on Java 8 (see {@link LauncherJar}), so it must not use newer APIs or concatenate strings with {@code +}.
 */
public final class LoopbackDaemon implements RMIServerSocketFactory {

    /** The JMX port of every lab server. */
    public static final int JMX_PORT = 7199;

    /**
     * The system property that names the port of a second, production-like JMX server, which uses TLS with the JVM's
     * key store and requires a password.
     */
    public static final String SECURED_PORT_PROPERTY = "lab.jmx.secured.port";

    /** The system property that holds the secured JMX server's login as {@code user:password}. */
    public static final String SECURED_LOGIN_PROPERTY = "lab.jmx.secured.login";

    /** If this system property is true, the ordinary JMX port asks for the login of a CQL role. */
    public static final String ROLE_LOGIN_PROPERTY = "lab.jmx.roles";

    /**
     * The JMX login of the lab's own probes. It is accepted even if {@link #ROLE_LOGIN_PROPERTY} is set, because the
     * probes must work before any CQL role exists.
     */
    public static final String PROBE_LOGIN = "lab-probe:laboratory";

    private final InetAddress address;
    private final ServerSocketFactory sockets;

    private LoopbackDaemon(String address, ServerSocketFactory sockets) throws IOException {
        this.address = InetAddress.getByName(address);
        this.sockets = sockets;
    }

    /** Starts the server. The arguments are the node's address, the JMX port and the server's main class. */
    public static void main(String[] arguments) throws Exception {
        String address = arguments[0];
        int port = Integer.parseInt(arguments[1]);
        System.setProperty("java.rmi.server.hostname", address);
        openJmx(
                port,
                null,
                new LoopbackDaemon(address, ServerSocketFactory.getDefault()),
                Boolean.getBoolean(ROLE_LOGIN_PROPERTY)
                        ? Collections.singletonMap(
                                JMXConnectorServer.AUTHENTICATOR, (JMXAuthenticator) LoopbackDaemon::authenticateRole)
                        : Collections.emptyMap());
        String securedPort = System.getProperty(SECURED_PORT_PROPERTY);
        if (securedPort != null) {
            openJmx(
                    Integer.parseInt(securedPort),
                    new SslRMIClientSocketFactory(),
                    new LoopbackDaemon(address, SSLServerSocketFactory.getDefault()),
                    Collections.singletonMap(
                            JMXConnectorServer.AUTHENTICATOR, (JMXAuthenticator) LoopbackDaemon::authenticate));
        }
        // This property tells Cassandra that JMX is already open (CASSANDRA-11540). It is set only at run time, because
        // on the command line it would also start the JDK's own JMX agent.
        System.setProperty("com.sun.management.jmxremote.port", arguments[1]);
        try {
            Class.forName(arguments[2]).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
        } catch (ReflectiveOperationException e) {
            // Exit explicitly, because the JMX threads would keep the process alive.
            e.printStackTrace();
            System.exit(1);
        }
    }

    @SuppressWarnings("BanJNDI")
    private static void openJmx(
            int port,
            @Nullable RMIClientSocketFactory clientSockets,
            LoopbackDaemon sockets,
            Map<String, Object> environment)
            throws Exception {
        Registry registry = LocateRegistry.createRegistry(port, clientSockets, sockets);
        RMIJRMPServerImpl server = new RMIJRMPServerImpl(port, clientSockets, sockets, environment);
        JMXServiceURL url = new JMXServiceURL("rmi", sockets.address.getHostAddress(), port);
        new RMIConnectorServer(url, environment, server, ManagementFactory.getPlatformMBeanServer()).start();
        registry.bind("jmxrmi", server.toStub());
    }

    private static Subject authenticate(Object credentials) {
        if (credentials instanceof String[] login
                && String.join(":", login).equals(System.getProperty(SECURED_LOGIN_PROPERTY))) {
            return new Subject();
        }
        throw new SecurityException("Authentication failed! Invalid username or password");
    }

    /** Checks a login against {@code system_auth} with the call that Cassandra's own JMX login module makes. */
    private static @Nullable Subject authenticateRole(Object credentials) {
        if (!(credentials instanceof String[] login) || login.length != 2) {
            throw new SecurityException("Authentication error");
        }
        try {
            if (!String.join(":", login).equals(PROBE_LOGIN)) {
                Map<String, String> loginByKey = new HashMap<>();
                loginByKey.put("username", login[0]);
                loginByKey.put("password", login[1]);
                Object authenticator = Class.forName("org.apache.cassandra.config.DatabaseDescriptor")
                        .getMethod("getAuthenticator")
                        .invoke(null);
                Class.forName("org.apache.cassandra.auth.IAuthenticator")
                        .getMethod("legacyAuthenticate", Map.class)
                        .invoke(authenticator, loginByKey);
            }
            // The login is accepted without a JAAS Subject. None is needed, and threads that inherit one can fail under
            // Cassandra's security manager.
            return null;
        } catch (ReflectiveOperationException e) {
            // The client does not have Cassandra's exception classes, so the cause is left out.
            throw new SecurityException("Authentication error");
        }
    }

    @Override
    public ServerSocket createServerSocket(int port) throws IOException {
        return sockets.createServerSocket(port, 0, address);
    }
}
