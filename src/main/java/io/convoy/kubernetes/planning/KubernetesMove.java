package io.convoy.kubernetes.planning;

import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.CassandraDatacenter.PodNode;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.NewCluster;
import io.convoy.kubernetes.model.NewDatacenter;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceChanges;
import io.convoy.plan.model.PlannedNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input of a K8ssandra plan. The source K8ssandraCluster is replaced by a new one on another Kubernetes cluster,
 * which joins the same Cassandra ring.
 *
 * @param snapshot the state of both Kubernetes clusters, or empty if either could not be read
 * @param template the user's overrides for the new K8ssandraCluster resource
 */
record KubernetesMove(Cluster cluster, Optional<KubernetesView> view, Resource template) {

    static final String STRATEGY = "k8ssandra-new-cluster";

    private static final int MOST_SEEDS = 3;

    /** Rejects a cluster whose target has no datacenters, or has one that replaces no source datacenter. */
    KubernetesMove {
        List<TargetDatacenter> planned =
                cluster.target().map(MigrationTarget::datacenters).orElse(List.of());
        if (planned.isEmpty()
                || planned.stream().anyMatch(datacenter -> datacenter.replaces().isEmpty())) {
            String why = "name the datacenters that it gets, each with 'replaces' for the one that goes";
            throw Refusal.invalid(
                    "Cluster " + cluster.name() + " cannot be planned with " + STRATEGY + ": " + why,
                    List.of(Problem.at("/target/datacenters", why)));
        }
    }

    List<TargetDatacenter> planned() {
        return cluster.target().map(MigrationTarget::datacenters).orElse(List.of());
    }

    /** Returns the Cassandra names of the datacenters that are replaced. */
    List<String> sources() {
        return planned().stream()
                .flatMap(datacenter -> datacenter.replaces().stream())
                .toList();
    }

    KubernetesAccess oldPlace() {
        return cluster.access().flatMap(access -> access.kubernetes()).orElseThrow();
    }

    KubernetesAccess newPlace() {
        return cluster.target()
                .flatMap(MigrationTarget::access)
                .flatMap(access -> access.kubernetes())
                .orElseThrow();
    }

    Optional<K8ssandraCluster> old() {
        return view.flatMap(seen -> seen.old().cluster());
    }

    List<CassandraDatacenter> datacenters() {
        return view.map(KubernetesView::datacenters).orElse(List.of());
    }

    /**
     * Returns the Cassandra names of all datacenters that the source's k8ssandra-operator knows, including external
     * ones.
     */
    List<String> knownDatacenters() {
        TreeSet<String> names = new TreeSet<>();
        old().ifPresent(found -> {
            found.datacenters().forEach(datacenter -> names.add(datacenter.cassandraName()));
            names.addAll(found.resource().texts("spec", "externalDatacenters"));
        });
        return List.copyOf(names);
    }

    /** Returns the nodes of each replaced datacenter. A node is named after its pod. */
    Map<String, List<PlannedNode>> nodes() {
        return datacenters().stream()
                .filter(datacenter -> sources().contains(datacenter.cassandraName()))
                .collect(Collectors.toMap(CassandraDatacenter::cassandraName, KubernetesMove::nodes));
    }

    private static List<PlannedNode> nodes(CassandraDatacenter datacenter) {
        return datacenter.nodes().stream()
                .map(node -> new PlannedNode(
                        node.pod(), node.rack(), Optional.of(node.address()), Optional.empty(), Optional.empty()))
                .toList();
    }

    /** Chooses seed addresses, preferring nodes in different racks so that a seed survives the loss of one rack. */
    List<String> seeds() {
        List<PodNode> nodes = datacenters().stream()
                .flatMap(datacenter -> datacenter.nodes().stream())
                .toList();
        Set<String> racks = new LinkedHashSet<>();
        List<String> first = new ArrayList<>();
        List<String> others = new ArrayList<>();
        nodes.forEach(node -> (racks.add(node.rack()) ? first : others).add(node.address()));
        return Stream.concat(first.stream(), others.stream()).limit(MOST_SEEDS).toList();
    }

    /**
     * Builds the new K8ssandraCluster resource. The result is empty if the source resource could not be read or lacks a
     * datacenter that is to be replaced.
     */
    Optional<Resource> manifest() {
        return old().filter(found -> sources().stream()
                        .allMatch(name -> found.datacenter(name).isPresent()))
                .map(found -> new NewCluster(found, replacements(found), newPlace())
                        .manifest(knownDatacenters(), seeds(), template));
    }

    private List<NewDatacenter> replacements(K8ssandraCluster found) {
        return planned().stream()
                .flatMap(planned -> planned.replaces().flatMap(found::datacenter).stream()
                        .map(replaced -> new NewDatacenter(replaced, planned.datacenter())))
                .toList();
    }

    /** Describes for reviewers how the new K8ssandraCluster differs from the source. */
    List<String> changes() {
        return manifest()
                .map(manifest ->
                        ResourceChanges.between(old().orElseThrow().resource().at("spec"), manifest.at("spec")))
                .orElse(List.of());
    }
}
