package io.convoy.jmx;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/** Opens connections to the ports of one remote machine. */
@FunctionalInterface
public interface HostSockets {

    Socket open(int port) throws IOException;

    /**
     * Returns sockets to the same machine for calls that may take hours. RMI itself has only one response timeout for
     * the whole process.
     */
    default HostSockets withLongTimeout() {
        return new LongTimeoutSockets(this);
    }

    /** Returns sockets that connect directly to the address with a connect timeout, which RMI itself lacks. */
    static HostSockets directTo(String address, Duration connectTimeout) {
        return new DirectSockets(address, connectTimeout);
    }
}
