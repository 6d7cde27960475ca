package io.convoy.cassandra.link;

import io.convoy.cassandra.model.Login;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.jmx.HostSockets;
import io.convoy.provision.PlatformNodeDirectory;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/** Queries platforms such as Kubernetes for the nodes and logins of clusters whose inventory lists none. */
public record Platforms(List<PlatformNodeDirectory> directories) {

    public static final Platforms NONE = new Platforms(List.of());

    public Platforms {
        directories = List.copyOf(directories);
    }

    List<Endpoint> endpoints(Cluster cluster) {
        return directories.stream()
                .flatMap(directory -> directory.findEndpoints(cluster).stream())
                .toList();
    }

    Optional<Login> login(Cluster cluster) {
        return directories.stream()
                .flatMap(directory -> directory.findLogin(cluster).stream())
                .map(Login::parse)
                .findFirst();
    }

    /** Returns a socket factory that reaches a node's loopback ports through the platform that runs the node. */
    HostSockets forwarding(Cluster cluster, String address) {
        return port -> {
            for (PlatformNodeDirectory directory : directories) {
                Optional<Socket> forwarded = directory.forwardPort(cluster, address, port);
                if (forwarded.isPresent()) {
                    return forwarded.get();
                }
            }
            throw new IOException("no pod of access.kubernetes has this address, or Kubernetes does not answer");
        };
    }
}
