package io.convoy.web.api.http;

import static java.util.stream.Collectors.toMap;

import io.convoy.common.base.ClusterName;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.roles.Grant;
import io.convoy.identity.roles.Grants;
import io.convoy.identity.roles.Scope;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.scheduling.service.ProgramService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Resolves the scopes that a cluster belongs to: its tenant, environment and wave (the group of clusters with which it
 * migrates). Roles are bound to these scopes. A {@code FleetLocation} holds the scopes of one cluster.
 */
@ApplicationScoped
public class ClusterScopeResolver {

    /** The inventory label that names a cluster's tenant. */
    private static final String TENANT_LABEL = "customer";

    private final InventoryStore inventory;
    private final ProgramService programs;

    ClusterScopeResolver(InventoryStore inventory, ProgramService programs) {
        this.inventory = inventory;
        this.programs = programs;
    }

    /** Returns the tenant, environment and wave for which a role on this cluster can be granted; empty for an unknown cluster. */
    public Optional<FleetLocation> findScopes(ClusterName name) {
        return inventory.find(name).map(this::scopesOf);
    }

    FleetLocation scopesOf(Cluster cluster) {
        return toScopes(cluster, loadWaveNames());
    }

    /** Returns a warning for each role whose scope contains no cluster, which is usually a typing error. */
    public List<String> describeEmptyScopes(Grants grants) {
        List<Grant> scoped = grants.all().stream()
                .filter(grant -> !grant.scope().equals(Scope.EVERYTHING))
                .filter(grant -> !grant.scope().value().startsWith("application:"))
                .toList();
        Collection<FleetLocation> clusters =
                scoped.isEmpty() ? List.of() : loadAllScopes().values();
        return scoped.stream()
                .filter(grant -> clusters.stream().noneMatch(new Grants(List.of(grant))::canSee))
                .map(Grant::scope)
                .distinct()
                .map(scope -> "No cluster is in " + scope
                        + " now. Check its spelling; a tenant is the value of the label customer.")
                .toList();
    }

    Map<ClusterName, FleetLocation> loadAllScopes() {
        return mapScopes(inventory.listClusters());
    }

    Map<ClusterName, FleetLocation> mapScopes(List<Cluster> clusters) {
        Map<ClusterName, String> waves = loadWaveNames();
        return clusters.stream().collect(toMap(Cluster::name, cluster -> toScopes(cluster, waves)));
    }

    private Map<ClusterName, String> loadWaveNames() {
        return programs.listMembers().stream()
                .collect(toMap(ProgramMember::cluster, member -> member.wave().name()));
    }

    private static FleetLocation toScopes(Cluster cluster, Map<ClusterName, String> waves) {
        Set<String> scopes = new HashSet<>();
        scopes.add("environment:" + cluster.environment().word());
        Optional.ofNullable(cluster.labels().get(TENANT_LABEL)).ifPresent(tenant -> scopes.add("tenant:" + tenant));
        Optional.ofNullable(waves.get(cluster.name())).ifPresent(wave -> scopes.add("wave:" + wave));
        return new FleetLocation(scopes);
    }
}
