package io.convoy.cassandra.access;

import io.convoy.inventory.keys.TlsContexts;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Access.Jmx;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Route;
import io.convoy.inventory.model.Route.Tls;
import io.convoy.jmx.ForeignSockets;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * How Convoy gets to the nodes of one cluster, by what the inventory says.
 *
 * @param commands those of the server's configuration, by the names that inventories give them
 * @param forwarding through the platform that runs the node with an address
 * @param limit until a connection stands
 */
public record NodeWays(
        Cluster cluster,
        TlsContexts contexts,
        Map<String, JumpCommand> commands,
        Function<String, ForeignSockets> forwarding,
        Duration limit) {

    /** The one command that needs no configuration. */
    private static final String PORT_FORWARD = "port-forward";

    /** To the CQL of a node, by the endpoint that the nodes name. */
    public NodeSockets cql(Endpoint endpoint) {
        Endpoint reached = new Endpoint(route().to(endpoint.host()), endpoint.port());
        return new NodeSockets(
                Listener.cql(reached, route().tls()), ForeignSockets.to(reached.host(), limit), contexts);
    }

    /** To the JMX of a node, by the address that the other nodes know. */
    public NodeSockets jmx(String address) {
        Optional<Jmx> jmx = cluster.access().flatMap(Access::jmx);
        Endpoint reached = new Endpoint(route().to(address), jmx.map(Jmx::port).orElse(Jmx.DEFAULT_PORT));
        Optional<Tls> tls = jmx.flatMap(Jmx::tls).map(own -> own.orStoresOf(route().tls()));
        ForeignSockets way = jmx.flatMap(Jmx::command)
                .map(name -> name.equals(PORT_FORWARD) ? forwarding.apply(address) : command(name, reached.host()))
                .orElseGet(() -> ForeignSockets.to(reached.host(), limit));
        return new NodeSockets(Listener.jmx(reached, tls), way, contexts);
    }

    private ForeignSockets command(String name, String address) {
        JumpCommand command = commands.get(name);
        return command != null
                ? command.to(cluster.name().value(), address)
                : port -> {
                    throw new IOException("access.jmx.command names '" + name
                            + "', which is not set in the server's configuration: convoy.cassandra.nodes.jmx-commands."
                            + name);
                };
    }

    private Route route() {
        return cluster.access().map(Access::route).orElse(Route.PLAIN);
    }
}
