package io.convoy.engine.k8ssandra.planning;

import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.engine.k8ssandra.model.ClusterManifestBuilder;
import io.convoy.engine.k8ssandra.model.DatacenterSpecBuilder;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.MergePatch;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceDiff;
import io.convoy.engine.k8ssandra.model.SecretMask;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.DatacenterSnapshot;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.review.RingDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The input of a K8ssandra plan. A new K8ssandraCluster joins the ring of an old one or of machines, and replaces them.
 *
 * @param snapshot the state of the source and target Kubernetes clusters, or empty if an API server could not be read
 * @param template the user's overrides for the new K8ssandraCluster resource
 */
record KubernetesMigration(Cluster cluster, Optional<KubernetesSnapshot> snapshot, Resource template) {

    static final String STRATEGY = MigrationTarget.K8SSANDRA;

    /** Rejects a cluster whose target has no datacenters, or has one that replaces no source datacenter. */
    KubernetesMigration {
        List<TargetDatacenter> targets =
                cluster.target().map(MigrationTarget::datacenters).orElse(List.of());
        if (targets.isEmpty()
                || targets.stream().anyMatch(datacenter -> datacenter.replaces().isEmpty())) {
            String problem = "name the datacenters that it gets, each with 'replaces' for the one that goes";
            throw Refusal.invalid(
                    "Cluster " + cluster.name() + " cannot be planned with " + STRATEGY + ": " + problem,
                    List.of(Problem.at("/target/datacenters", problem)));
        }
    }

    List<TargetDatacenter> targetDatacenters() {
        return cluster.target().map(MigrationTarget::datacenters).orElse(List.of());
    }

    /** Returns the Cassandra names of the datacenters that are replaced. */
    List<String> sourceDatacenterNames() {
        return targetDatacenters().stream()
                .flatMap(datacenter -> datacenter.replaces().stream())
                .toList();
    }

    boolean isFromMachines() {
        return cluster.movesFromMachinesToKubernetes();
    }

    Optional<RingDescription> ring() {
        return snapshot.flatMap(KubernetesSnapshot::ring);
    }

    /** Returns the old cluster's location, which machines do not have. */
    KubernetesAccess sourceAccess() {
        return cluster.access().flatMap(access -> access.kubernetes()).orElseThrow();
    }

    KubernetesAccess targetAccess() {
        return cluster.target()
                .flatMap(MigrationTarget::access)
                .flatMap(access -> access.kubernetes())
                .orElseThrow();
    }

    Optional<K8ssandraCluster> sourceCluster() {
        return snapshot.flatMap(observed -> observed.source().cluster())
                .or(() -> ring().map(ring -> RingConverter.convert(ring, targetAccess())));
    }

    List<DatacenterSnapshot> sourceDatacenters() {
        return snapshot.map(observed -> observed.source().datacenters()).orElse(List.of());
    }

    /** Returns the old datacenter that a new one replaces. */
    Optional<DatacenterSnapshot> findReplaced(K8ssandraDatacenter newDatacenter) {
        return targetDatacenters().stream()
                .filter(target -> target.datacenter().name().equals(newDatacenter.cassandraName()))
                .flatMap(target -> target.replaces().stream())
                .flatMap(name -> sourceDatacenters().stream()
                        .filter(old -> old.spec().cassandraName().equals(name)))
                .findFirst();
    }

    /**
     * Derives a new datacenter's MedusaBackupSchedules from those of the datacenter that it replaces. The result maps
     * each schedule's name to its {@code spec}.
     */
    Map<String, Object> backupSchedules(K8ssandraDatacenter newDatacenter) {
        Map<String, Object> schedules = new TreeMap<>();
        findReplaced(newDatacenter).stream()
                .flatMap(old -> old.backupSchedules().stream())
                .forEach(schedule -> {
                    Map<String, Object> backup =
                            new TreeMap<>(schedule.childAt("spec", "backupSpec").tree());
                    backup.put("cassandraDatacenter", newDatacenter.resourceName());
                    Map<String, Object> spec =
                            new TreeMap<>(schedule.childAt("spec").tree());
                    spec.put("backupSpec", backup);
                    // Backups are named after their schedule, and a name must be unique among the datacenters that
                    // share a bucket.
                    schedules.put(schedule.name() + "-" + newDatacenter.resourceName(), spec);
                });
        return schedules;
    }

    /**
     * Returns the Cassandra names of all datacenters that the source's k8ssandra-operator knows, including external
     * ones.
     */
    List<String> knownDatacenters() {
        TreeSet<String> names = new TreeSet<>();
        sourceCluster().ifPresent(source -> {
            source.datacenters().forEach(datacenter -> names.add(datacenter.cassandraName()));
            names.addAll(source.resource().textsAt("spec", "externalDatacenters"));
        });
        return List.copyOf(names);
    }

    /** Returns the nodes of each replaced datacenter. A node is named after its pod. */
    Map<String, List<PlannedNode>> sourceNodesByDatacenter() {
        return sourceDatacenters().stream()
                .filter(datacenter ->
                        sourceDatacenterNames().contains(datacenter.spec().cassandraName()))
                .collect(Collectors.toMap(
                        datacenter -> datacenter.spec().cassandraName(), KubernetesMigration::toPlannedNodes));
    }

    private static List<PlannedNode> toPlannedNodes(DatacenterSnapshot datacenter) {
        return datacenter.nodes().stream()
                .map(node -> new PlannedNode(
                        node.pod(), node.rack(), Optional.of(node.address()), Optional.empty(), Optional.empty()))
                .toList();
    }

    /**
     * Chooses several seed addresses from every old datacenter, because an address becomes invalid when its pod
     * restarts.
     */
    List<String> chooseSeeds() {
        return ring().map(RingDescription::seeds).orElseGet(() -> sourceDatacenters().stream()
                .flatMap(datacenter -> PodSeeds.choose(datacenter.nodes()))
                .toList());
    }

    /**
     * Builds the new K8ssandraCluster resource. The result is empty if the source resource could not be read or lacks a
     * datacenter that is to be replaced. Its secrets are not masked.
     */
    Optional<Resource> manifest() {
        return sourceCluster().flatMap(this::deriveManifest);
    }

    Optional<Resource> deriveManifest(K8ssandraCluster oldCluster) {
        return Optional.of(oldCluster)
                .filter(source -> sourceDatacenterNames().stream()
                        .allMatch(name -> source.findDatacenter(name).isPresent()))
                .map(source -> new ClusterManifestBuilder(source, pairReplacements(source), targetAccess())
                        .buildManifest(knownDatacenters(), chooseSeeds(), template));
    }

    private List<DatacenterSpecBuilder> pairReplacements(K8ssandraCluster source) {
        return targetDatacenters().stream()
                .flatMap(target -> target.replaces().flatMap(source::findDatacenter).stream()
                        .map(replaced -> new DatacenterSpecBuilder(replaced, target.datacenter())))
                .toList();
    }

    /** Describes for reviewers how the new K8ssandraCluster differs from the source. */
    List<String> manifestChanges() {
        return manifest()
                .map(manifest -> ResourceDiff.listDifferences(
                        SecretMask.mask(alignSourceSpec()), SecretMask.mask(manifest.childAt("spec"))))
                .orElse(List.of());
    }

    /** Returns the old specification with each datacenter at the position of its replacement. */
    private Resource alignSourceSpec() {
        K8ssandraCluster source = sourceCluster().orElseThrow();
        List<Map<String, Object>> datacenters = pairReplacements(source).stream()
                .map(pair -> pair.replaced().datacenterSpec().tree())
                .toList();
        return new Resource(MergePatch.apply(
                source.resource().childAt("spec").tree(), Map.of("cassandra", Map.of("datacenters", datacenters))));
    }
}
