package io.convoy.lab.kubernetes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The first process in a {@link PodSandbox}. It relays connections between the sandbox's private network and two Unix
 * sockets, and runs the pod's program. It uses only the JDK.
 */
final class SandboxInit {

    static final String OUTBOUND_SOCKET = "outbound";
    static final String INBOUND_SOCKET = "inbound";

    /** An outbound connection begins with its IPv4 address and port. */
    static final int HEADER_BYTES = Integer.BYTES + Short.BYTES;

    private SandboxInit() {}

    /** The arguments are the sockets' directory, the inbound port, the comma-separated outbound ports, and the command. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path directory = Path.of(arguments[0]);
        for (String port : arguments[2].split(",", -1)) {
            // The only device here is the sandbox's own loopback, so this accepts connections to all of 127.0.0.0/8.
            SocketRelay.open(
                    new InetSocketAddress(Integer.parseInt(port)), accepted -> connectOutside(directory, accepted));
        }
        Process program = new ProcessBuilder(List.of(arguments).subList(3, arguments.length))
                .inheritIO()
                .start();
        InetSocketAddress served =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[1]));
        while (!isListening(served)) {
            if (program.waitFor(200, TimeUnit.MILLISECONDS)) {
                System.exit(program.exitValue());
            }
        }
        SocketRelay.open(
                UnixDomainSocketAddress.of(directory.resolve(INBOUND_SOCKET)), accepted -> SocketChannel.open(served));
        System.exit(program.waitFor());
    }

    private static SocketChannel connectOutside(Path directory, SocketChannel accepted) throws IOException {
        InetSocketAddress target = (InetSocketAddress) accepted.getLocalAddress();
        SocketChannel outside = SocketChannel.open(UnixDomainSocketAddress.of(directory.resolve(OUTBOUND_SOCKET)));
        outside.write(ByteBuffer.allocate(HEADER_BYTES)
                .put(target.getAddress().getAddress())
                .putShort((short) target.getPort())
                .flip());
        return outside;
    }

    private static boolean isListening(InetSocketAddress address) {
        try (SocketChannel probe = SocketChannel.open(address)) {
            return probe.isConnected();
        } catch (IOException e) {
            return false;
        }
    }
}
