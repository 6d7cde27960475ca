package io.convoy.inventory.discovery;

import io.convoy.base.Refusal;
import io.convoy.inventory.binding.AccessReader;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.Kind;
import io.convoy.inventory.store.InventoryStore;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Discovers a running cluster from an address such as {@code cassandra://10.2.0.1:9042}. */
@ApplicationScoped
public class Discoveries {

    private static final String SEPARATOR = "://";

    private final Instance<ClusterDiscovery> known;
    private final Instance<PlatformDiscovery> platforms;
    private final InventoryStore inventory;

    Discoveries(
            @Any Instance<ClusterDiscovery> known,
            @Any Instance<PlatformDiscovery> platforms,
            InventoryStore inventory) {
        this.known = known;
        this.platforms = platforms;
        this.inventory = inventory;
    }

    /**
     * Fails the startup if the configured address ranges are invalid, rather than risk sending credentials to any host.
     */
    void check(@Observes StartupEvent start) {
        CredentialsRoute.configured();
    }

    /**
     * Discovers one cluster, as a fleet with the cluster's name, or all clusters of a platform. Nothing is stored.
     *
     * @param address the address of one node, or the name of a platform such as {@code kubernetes}
     * @param accessSettings the login settings, with the keys of the inventory's {@code access} section
     * @throws Refusal if the address is invalid or unreachable
     */
    public Fleet discover(String address, Map<String, String> way) {
        return platforms.stream()
                .filter(platform -> platform.name().equals(address))
                .findFirst()
                .map(platform -> platform.discover(way))
                .orElseGet(() -> discoverCluster(address, way));
    }

    /** Returns the warnings about a fleet that {@link #discoverFleet} has read from this address. */
    public List<String> warnings(String address, Fleet discovered) {
        return known.stream()
                .filter(discovery -> address.startsWith(discovery.scheme() + SEPARATOR))
                .flatMap(discovery ->
                        discovered.clusters().stream().flatMap(cluster -> discovery.warnings(cluster).stream()))
                .toList();
    }

    private Fleet discoverCluster(String address, Map<String, String> way) {
        int separator = address.indexOf(SEPARATOR);
        String scheme = separator < 0 ? "" : address.substring(0, separator);
        ClusterDiscovery discovery = known.stream()
                .filter(candidate -> candidate.scheme().equals(scheme))
                .findFirst()
                .orElseThrow(() -> Refusal.invalidAt(
                        "/address", "The address begins with one of " + schemes() + ", or is kubernetes"));
        String place = address.substring(scheme.length() + SEPARATOR.length());
        Endpoint endpoint = valid("/address", () -> Endpoint.parse(place));
        if (CredentialsRoute.isOfCloud(endpoint.host())) {
            throw Refusal.invalidAt(
                    "/address",
                    "Convoy does not connect to " + endpoint.host()
                            + ": clouds keep a machine's own credentials there");
        }
        Access access = AccessReader.read(endpoint, Kind.parse(scheme), way);
        access.logins()
                .flatMap(named -> CredentialsRoute.configured().objection(endpoint, named, inventory.all()).stream())
                .findFirst()
                .ifPresent(objection -> {
                    throw Refusal.invalidAt("/address", objection);
                });
        Cluster cluster = discovery.discover(access);
        return new Fleet(cluster.name().value(), List.of(cluster));
    }

    private String schemes() {
        return known.stream()
                .map(discovery -> discovery.scheme() + SEPARATOR)
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static <T> T valid(String pointer, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt(pointer, String.valueOf(e.getMessage()));
        }
    }
}
