package io.convoy.inventory.store;

import io.convoy.inventory.binding.Origin;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.Owner;
import io.convoy.inventory.model.Ownership;
import io.convoy.inventory.model.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Preserves the values of a stored cluster that an imported source does not provide. It performs no I/O.
 *
 * <p>For example, {@code nodetool} knows the nodes but neither the owner nor the target, and a table without an
 * environment column must not reset a cluster to production.
 */
final class KeptFacts {

    private final Cluster stored;
    private final Origin origin;
    private final Set<String> said;
    private final boolean saysEnvironment;

    private KeptFacts(Cluster stored, Origin origin, Set<String> said, boolean saysEnvironment) {
        this.stored = stored;
        this.origin = origin;
        this.said = said;
        this.saysEnvironment = saysEnvironment;
    }

    /**
     * Returns the imported cluster, completed with stored values.
     *
     * @param providedColumns the columns for which the source has any value
     * @param hasExplicitEnvironment whether the source states this cluster's environment, rather than Convoy guessing
     *     it or using the default
     * @throws IllegalArgumentException if the stored target does not fit the imported datacenters
     */
    static Cluster complete(Cluster found, Cluster stored, Origin origin, Set<String> said, boolean saysEnvironment) {
        if (origin == Origin.INVENTORY || found.kind() != stored.kind()) {
            return found;
        }
        KeptFacts kept = new KeptFacts(stored, origin, said, saysEnvironment);
        return kept.cluster(found, kept.profile(found.profile()));
    }

    private Cluster cluster(Cluster found, ClusterProfile profile) {
        Optional<Target> target = found.target().or(stored::target);
        // Prefer the stored access as a whole, so that the contact points stay with their credentials.
        Optional<Access> access = stored.access().or(found::access);
        List<Datacenter> datacenters = KeptNodes.complete(found, stored);
        return found.match(
                cassandra -> new CassandraCluster(profile, datacenters, access, target),
                kafka -> new KafkaCluster(
                        profile,
                        datacenters,
                        access,
                        target,
                        kafka.metadata().or(() -> stored.match(any -> Optional.empty(), KafkaCluster::metadata))));
    }

    private ClusterProfile profile(ClusterProfile found) {
        return new ClusterProfile(
                found.name(),
                found.version(),
                ownership(found.standing()),
                found.dataSize().or(() -> isSaid("data_size") ? Optional.empty() : stored.dataSize()));
    }

    /**
     * Returns whether the source is a table with this column, so that an empty cell clears the stored value. A tool may
     * report a value for one cluster and omit it for the next.
     */
    private boolean isSaid(String column) {
        return origin == Origin.TABLE && said.contains(column);
    }

    /**
     * Merges the ownership. An imported tier or environment that may be just a default does not replace the stored one.
     */
    private Ownership ownership(Ownership found) {
        boolean isUsual = found.tier().equals(Ownership.DEFAULT_TIER) && !isSaid("tier");
        Owner owner = new Owner(
                found.owner()
                        .team()
                        .or(() -> isSaid("team")
                                ? Optional.empty()
                                : stored.owner().team()),
                found.owner()
                        .contact()
                        .or(() -> isSaid("contact")
                                ? Optional.empty()
                                : stored.owner().contact()));
        // Tools report "production" when no other environment was chosen.
        boolean isDefault = origin == Origin.TOOL && found.environment() == Environment.PRODUCTION;
        return new Ownership(
                saysEnvironment && !isDefault ? found.environment() : stored.environment(),
                isUsual ? stored.tier() : found.tier(),
                owner,
                labels(found));
    }

    private Map<String, String> labels(Ownership found) {
        Map<String, String> labels = new TreeMap<>(stored.labels());
        labels.keySet().removeIf(label -> isSaid("label:" + label));
        labels.putAll(found.labels());
        return labels;
    }
}
