package io.convoy.api.http;

import static java.util.stream.Collectors.toMap;

import io.convoy.base.ClusterName;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.program.model.ProgramMember;
import io.convoy.wave.people.ProgramService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Resolves the scopes that a cluster belongs to: its tenant, environment and wave. Roles are bound to these scopes. */
@ApplicationScoped
public class ClusterPlaces {

    /** The inventory label that names a cluster's tenant. */
    private static final String CUSTOMER = "customer";

    private final InventoryStore inventory;
    private final ProgramService programs;

    ClusterPlaces(InventoryStore inventory, ProgramService programs) {
        this.inventory = inventory;
        this.programs = programs;
    }

    /** Returns the scopes of a cluster, or empty if the cluster is not in the inventory. */
    public Optional<FleetLocation> of(ClusterName name) {
        return inventory.find(name).map(cluster -> place(cluster, waves()));
    }

    Map<ClusterName, FleetLocation> all() {
        Map<ClusterName, String> waves = waves();
        return inventory.listClusters().stream().collect(toMap(Cluster::name, cluster -> place(cluster, waves)));
    }

    private Map<ClusterName, String> waves() {
        return programs.listMembers().stream()
                .collect(toMap(ProgramMember::cluster, member -> member.wave().name()));
    }

    private static FleetLocation place(Cluster cluster, Map<ClusterName, String> waves) {
        Set<String> parts = new HashSet<>();
        parts.add("environment:" + cluster.environment().word());
        Optional.ofNullable(cluster.labels().get(CUSTOMER)).ifPresent(tenant -> parts.add("tenant:" + tenant));
        Optional.ofNullable(waves.get(cluster.name())).ifPresent(wave -> parts.add("wave:" + wave));
        return new FleetLocation(parts);
    }
}
