package io.convoy.lab.kubernetes;

import io.convoy.lab.files.LabFiles;
import io.convoy.lab.software.ServerJava;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Runs a program that expects a pod of its own: it binds fixed ports on every interface, and reads its namespace from
 * the service account's directory. The program gets private Linux namespaces with only a loopback device and an empty {@code /run}. One of its ports is published on a loopback address, and it can connect to chosen ports of the
 * machine's loopback addresses, but to nothing else.
 */
public final class PodSandbox implements AutoCloseable {

    /** Prepares the namespaces. The first argument is the pod's Kubernetes namespace, and the rest is the command. */
    private static final String SETUP_SCRIPT = """
            set -e
            PATH=$PATH:/usr/sbin:/sbin
            ip link set lo up
            mount -t tmpfs none /var/run
            mkdir -p /var/run/secrets/kubernetes.io/serviceaccount
            echo "$1" > /var/run/secrets/kubernetes.io/serviceaccount/namespace
            shift
            exec "$@"
            """;

    /**
     * The network of a sandbox.
     *
     * @param publishedAddress the machine's loopback address on which the program's {@code servedPort} is published
     * @param outboundPorts the ports to which the program may connect
     */
    public record Network(String publishedAddress, int servedPort, List<Integer> outboundPorts) {}

    private final Path sockets;
    private final SocketRelay inbound;
    private final SocketRelay outbound;
    private final OwnedProcess process;

    private PodSandbox(Path log, String namespace, Network network, List<String> command) throws IOException {
        // The path of a Unix socket is limited to about 100 bytes, so the lab's own directory may be too deep.
        this.sockets = Files.createTempDirectory("convoy-pod");
        UnixDomainSocketAddress inboundSocket = UnixDomainSocketAddress.of(sockets.resolve(SandboxInit.INBOUND_SOCKET));
        this.inbound = SocketRelay.open(
                new InetSocketAddress(network.publishedAddress(), 0), accepted -> SocketChannel.open(inboundSocket));
        this.outbound = SocketRelay.open(
                UnixDomainSocketAddress.of(sockets.resolve(SandboxInit.OUTBOUND_SOCKET)),
                PodSandbox::connectToRequestedAddress);
        List<String> line = new ArrayList<>(
                List.of("unshare", "--user", "--map-root-user", "--net", "--mount", "--pid", "--kill-child"));
        line.addAll(List.of("/bin/sh", "-c", SETUP_SCRIPT, "sh", namespace));
        line.addAll(List.of(
                ServerJava.find().toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData"));
        line.addAll(List.of("-Djava.net.preferIPv4Stack=true", "-cp", findClassPath(), SandboxInit.class.getName()));
        line.addAll(List.of(sockets.toString(), Integer.toString(network.servedPort())));
        line.add(network.outboundPorts().stream().map(String::valueOf).collect(Collectors.joining(",")));
        line.addAll(command);
        this.process = OwnedProcess.start(log, line);
    }

    public static PodSandbox start(Path log, String namespace, Network network, List<String> command) {
        try {
            return new PodSandbox(log, namespace, network, command);
        } catch (IOException e) {
            throw new UncheckedIOException("No sandbox can be created for " + command, e);
        }
    }

    private static String findClassPath() {
        try {
            return Path.of(SandboxInit.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static SocketChannel connectToRequestedAddress(SocketChannel accepted) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(SandboxInit.HEADER_BYTES);
        while (header.hasRemaining()) {
            if (accepted.read(header) < 0) {
                throw new EOFException();
            }
        }
        byte[] bytes = new byte[Integer.BYTES];
        header.flip().get(bytes);
        InetAddress address = InetAddress.getByAddress(bytes);
        if (!address.isLoopbackAddress()) {
            throw new IOException(address + " is not a loopback address");
        }
        return SocketChannel.open(new InetSocketAddress(address, Short.toUnsignedInt(header.getShort())));
    }

    public int publishedPort() {
        return inbound.port();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns whether the program has opened its served port. */
    public boolean isServing() {
        return isAlive() && Files.exists(sockets.resolve(SandboxInit.INBOUND_SOCKET));
    }

    @Override
    public void close() {
        process.close();
        inbound.close();
        outbound.close();
        LabFiles.deleteTree(sockets);
    }
}
