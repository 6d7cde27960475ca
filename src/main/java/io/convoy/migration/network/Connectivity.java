package io.convoy.migration.network;

import io.convoy.inventory.model.NodeDirectory;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.migration.provision.PortProbe;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What Convoy and the servers that should be running can reach at one moment.
 *
 * @param symptoms what the servers show besides, without a diagnosis
 * @param isComplete whether every read has succeeded, so that the absence of faults means something
 */
public record Connectivity(
        List<Server> servers, List<BrokenLink> brokenLinks, List<NetworkFault> symptoms, boolean isComplete) {

    public static final Connectivity HEALTHY = new Connectivity(List.of(), List.of());
    public static final Connectivity UNKNOWN = new Connectivity(List.of(), List.of(), List.of(), false);

    public Connectivity(List<Server> servers, List<BrokenLink> brokenLinks) {
        this(servers, brokenLinks, List.of(), true);
    }

    public static Connectivity ofSymptoms(List<NetworkFault> symptoms) {
        return new Connectivity(List.of(), List.of(), symptoms, true);
    }

    public Connectivity plus(Connectivity other) {
        return new Connectivity(
                Stream.concat(servers.stream(), other.servers.stream()).toList(),
                Stream.concat(brokenLinks.stream(), other.brokenLinks.stream()).toList(),
                Stream.concat(symptoms.stream(), other.symptoms.stream()).toList(),
                isComplete && other.isComplete);
    }

    /**
     * A server, or a group of them such as the controllers.
     *
     * @param name its name in the inventory, or else its address
     */
    public record Host(String name, String address, String datacenter) {
        public static Host of(NodeDirectory.Entry node) {
            return new Host(node.name(), node.address(), node.datacenter());
        }

        @Override
        public String toString() {
            return address.isEmpty() || name.equals(address) ? name : name + " (" + address + ")";
        }
    }

    /**
     * One server, as Convoy and its peers see it.
     *
     * @param access the result of Convoy's connection to {@code port}
     * @param isUpForPeers empty if no peer could be asked
     */
    public record Server(Host host, int port, PortProbe.PortState access, Optional<Boolean> isUpForPeers) {}

    /**
     * A connection that a running server does not get to another.
     *
     * @param progress see {@link NetworkFault#progress()}
     */
    public record BrokenLink(Host from, Host to, int port, String progress) {}
}
