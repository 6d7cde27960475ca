package io.convoy.engine.cassandra.access;

import io.convoy.common.base.HostResolver;
import io.convoy.common.jmx.HostSockets;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Access.Jmx;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.inventory.model.NodeRoute;
import io.convoy.inventory.model.NodeRoute.Tls;
import io.convoy.inventory.tls.TlsContexts;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The settings for connecting to the nodes of one cluster, as the inventory specifies them.
 *
 * @param jumpCommands the tunnel commands, such as {@code ssh -W}, from the server's configuration, keyed by the names
 *     that inventories use
 * @param portForwarder given a node's address, returns sockets that use the port forwarding of the node's platform,
 *     such as Kubernetes
 */
public record NodeConnectionSettings(
        Cluster cluster,
        TlsContexts tlsContexts,
        Map<String, JumpCommand> jumpCommands,
        Function<String, HostSockets> portForwarder,
        Duration connectTimeout) {

    /**
     * The value of {@code access.jmx.command} in an inventory that selects the port forwarding of the node's platform,
     * such as Kubernetes. Unlike other tunnel commands, it needs no server configuration.
     */
    private static final String PORT_FORWARD = "port-forward";

    /** Returns the socket factory for a node's CQL port, given the endpoint that the ring advertises. */
    public NodeSockets createCqlSockets(Endpoint endpoint) {
        Endpoint routedEndpoint = new Endpoint(route().translateAddress(endpoint.host()), endpoint.port());
        return new NodeSockets(
                NodeListener.forCql(routedEndpoint, route().tls()),
                HostSockets.directTo(routedEndpoint.host(), connectTimeout),
                tlsContexts,
                () -> findInventoryAddress(routedEndpoint.host(), endpoint.host()));
    }

    /** Returns the socket factory for a node's JMX port, given the address by which its peers know it. */
    public NodeSockets createJmxSockets(String address, Optional<Jmx> jmx) {
        Endpoint routedEndpoint = new Endpoint(
                route().translateAddress(address), jmx.map(Jmx::port).orElse(Jmx.DEFAULT_PORT));
        Optional<Tls> tls = jmx.flatMap(Jmx::tls).map(jmxTls -> jmxTls.withFallbackStores(route().tls()));
        HostSockets transport = jmx.flatMap(Jmx::command)
                .map(name -> name.equals(PORT_FORWARD)
                        ? portForwarder.apply(address)
                        : createTunnel(name, routedEndpoint.host()))
                .orElseGet(() -> HostSockets.directTo(routedEndpoint.host(), connectTimeout));
        return new NodeSockets(
                NodeListener.forJmx(routedEndpoint, tls),
                transport,
                tlsContexts,
                () -> findInventoryAddress(routedEndpoint.host(), address));
    }

    private HostSockets createTunnel(String name, String address) {
        JumpCommand command = jumpCommands.get(name);
        return command != null
                ? command.createTunnel(cluster.name().value(), address)
                : port -> {
                    throw new IOException("access.jmx.command names '" + name
                            + "', which is not set in the server's configuration: convoy.cassandra.nodes.jmx-commands."
                            + name);
                };
    }

    private String findInventoryAddress(String... hosts) {
        return new NodeDirectory(cluster, HostResolver.SYSTEM).toInventoryAddress(hosts);
    }

    private NodeRoute route() {
        return cluster.access().map(Access::route).orElse(NodeRoute.DIRECT);
    }
}
