package io.convoy.lab.files;

import io.convoy.inventory.model.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Assigns loopback addresses to the local test servers (the lab), and checks whether their ports are in use. An address
 * has the form {@code 127.k.d.n}, where {@code k} identifies the cluster, {@code d} the datacenter and {@code n} the
 * node.
 */
public final class LoopbackAddresses {

    private static final int FIRST_CLUSTER_OCTET = 20;
    private static final int MAX_CLUSTERS = 200;
    private static final int MAX_OCTET = 254;
    private static final int FIRST_MAPPED_PORT = 23_000;
    private static final int FIRST_EPHEMERAL_PORT = 32_768;
    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
    private static final Pattern LOOPBACK = Pattern.compile("127(\\.\\d{1,3}){3}");

    private final List<NodeDescription> knownNodes;

    /**
     * Creates an allocator that avoids the addresses of the given nodes, which may belong to any cluster of the lab.
     */
    public LoopbackAddresses(Collection<NodeDescription> knownNodes) {
        this.knownNodes = List.copyOf(knownNodes);
    }

    /** Returns the first free address in the datacenter's address block. The result is deterministic. */
    public String assignAddress(String cluster, String datacenter, Collection<String> contactPoints) {
        List<String> seeds =
                contactPoints.stream().filter(LOOPBACK.asMatchPredicate()).toList();
        int clusterOctet = chooseClusterOctet(cluster, seeds);
        String prefix = "127." + clusterOctet + "." + chooseDatacenterOctet(cluster, datacenter, seeds) + ".";
        Set<String> taken = Stream.concat(knownNodes.stream().map(NodeDescription::address), seeds.stream())
                .collect(Collectors.toSet());
        return findFirstFree(1, MAX_OCTET, n -> !taken.contains(prefix + n))
                .map(n -> prefix + n)
                .orElseThrow(() -> new LabException("No address is free in " + prefix + "0"));
    }

    /**
     * Chooses the second octet of a cluster's loopback addresses. It is the one that the cluster's nodes or seeds
     * already use. A new cluster gets the first free one, and the hash of its name determines where that search starts.
     */
    private int chooseClusterOctet(String cluster, Collection<String> seeds) {
        Optional<Integer> existingOctet = Stream.concat(
                        nodesInCluster(cluster).map(NodeDescription::address), seeds.stream())
                .map(address -> parseOctet(address, 1))
                .findFirst();
        if (existingOctet.isPresent()) {
            return existingOctet.get();
        }
        Set<Integer> taken =
                knownNodes.stream().map(node -> parseOctet(node.address(), 1)).collect(Collectors.toSet());
        int start = Math.floorMod(cluster.hashCode(), MAX_CLUSTERS);
        return findFirstFree(
                        start, start + MAX_CLUSTERS - 1, k -> !taken.contains(FIRST_CLUSTER_OCTET + k % MAX_CLUSTERS))
                .map(k -> FIRST_CLUSTER_OCTET + k % MAX_CLUSTERS)
                .orElseThrow(() -> new LabException("No block of addresses is free for " + cluster));
    }

    private int chooseDatacenterOctet(String cluster, String datacenter, Collection<String> seeds) {
        Optional<Integer> existingOctet = nodesInCluster(cluster)
                .filter(node -> node.datacenter().equals(datacenter))
                .map(node -> parseOctet(node.address(), 2))
                .findFirst();
        if (existingOctet.isPresent()) {
            return existingOctet.get();
        }
        Set<Integer> taken = Stream.concat(nodesInCluster(cluster).map(NodeDescription::address), seeds.stream())
                .map(address -> parseOctet(address, 2))
                .collect(Collectors.toSet());
        return findFirstFree(1, MAX_OCTET, d -> !taken.contains(d))
                .orElseThrow(() -> new LabException("No block of addresses is free for " + datacenter));
    }

    private Stream<NodeDescription> nodesInCluster(String cluster) {
        return knownNodes.stream().filter(node -> node.cluster().equals(cluster));
    }

    private static Optional<Integer> findFirstFree(int from, int to, Predicate<Integer> isFree) {
        return IntStream.rangeClosed(from, to).boxed().filter(isFree).findFirst();
    }

    private static int parseOctet(String address, int index) {
        return Integer.parseInt(address.split("\\.", -1)[index]);
    }

    /** Returns false on systems whose loopback interface has only 127.0.0.1, such as macOS. */
    public static boolean hasWholeRange() {
        return isFree("127.254.254.254", 0);
    }

    /** Returns free ports of 127.0.0.1. They are below the ephemeral range, so no outgoing connection takes them. */
    public static List<Integer> findFreePorts(int count) {
        return IntStream.range(FIRST_MAPPED_PORT, FIRST_EPHEMERAL_PORT)
                .filter(port -> isFree("127.0.0.1", port))
                .limit(count)
                .boxed()
                .toList();
    }

    /** Throws an exception that names the address and port if another process uses one of the ports. */
    public static void requireFree(String node, String address, List<Integer> ports) {
        for (int port : ports) {
            if (!isFree(address, port)) {
                throw new LabException(
                        "%s cannot start: another process uses %s:%d; end it or give the node another address"
                                .formatted(node, address, port));
            }
        }
    }

    /** Returns whether the endpoint accepts TCP connections. */
    public static boolean isListening(Endpoint endpoint) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns a status message while the endpoint does not accept connections, and empty once it does. */
    public static Optional<String> describeIfNotListening(Endpoint endpoint) {
        return isListening(endpoint)
                ? Optional.empty()
                : Optional.of("The process is running, but its port " + endpoint.port() + " does not answer yet");
    }

    private static boolean isFree(String address, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(address), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns an address on which all given ports are free, for a server that belongs to no lab cluster. */
    public static String findFreeAddress(List<Integer> ports) {
        return IntStream.rangeClosed(1, MAX_OCTET)
                .mapToObj(n -> "127.254.254." + n)
                .filter(address -> ports.stream().allMatch(port -> isFree(address, port)))
                .findFirst()
                .orElseThrow(() -> new LabException("No address is free in 127.254.254.0"));
    }
}
