package io.convoy.provision;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/**
 * Knows the nodes of clusters that a platform runs, whose addresses change with every restart, and how to log in to them. Asked where
 * the inventory names neither; a platform that does not answer is no error, and nothing is known then.
 */
public interface NodeDirectory {

    /** Where clients reach the cluster's nodes at the moment. */
    List<Endpoint> endpoints(Cluster cluster);

    /** {@code user:password} of its superuser, looked up each time. */
    Optional<String> login(Cluster cluster);

    /** A connection to a port on a node's own loopback; empty where the platform knows no node with this address. */
    Optional<Socket> forward(Cluster cluster, String address, int port) throws IOException;
}
