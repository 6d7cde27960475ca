package io.convoy.lab.software;

import java.net.InetAddress;

/**
 * Translates the endpoints of a {@link PortMapping}. The JDK's socket code calls this class from the boot class path, so
 * it must use only the JDK and have no nested classes.
 */
public final class MappedPorts {

    /** Each system property {@code PREFIX + "address:port"} holds a port of 127.0.0.1. The server refuses unknown keys below {@code convoy.lab}. */
    static final String PREFIX = "lab.port.";

    private MappedPorts() {}

    public static InetAddress mapAddress(InetAddress address, int port) {
        return System.getProperty(propertyOf(address, port)) == null ? address : InetAddress.getLoopbackAddress();
    }

    public static int mapPort(InetAddress address, int port) {
        return Integer.getInteger(propertyOf(address, port), port);
    }

    private static String propertyOf(InetAddress address, int port) {
        return PREFIX + address.getHostAddress() + ":" + port;
    }
}
