package io.convoy.migration.plan.model;

import io.convoy.inventory.model.ClusterKind;
import io.convoy.migration.plan.model.StepTrait.Flag;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The steps that migrate a K8ssandra cluster between two Kubernetes installations. The old side is given by the
 * inventory's {@code access}, and the new side by the target's {@code access}. Each side has a control plane, which
 * holds the K8ssandraCluster resource, and can have data planes, which are further Kubernetes clusters that run
 * datacenters.
 */
public sealed interface KubernetesStep extends Step {

    /**
     * Checks that the Kubernetes clusters respond, grant the permissions that the plan needs, and have no blocking
     * findings.
     *
     * @param fromMachines true if only the target is on Kubernetes
     */
    record CheckKubernetes(Optional<Boolean> fromMachines) implements KubernetesStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * A namespace in one of the Kubernetes clusters of a migration's source or target.
     *
     * @param context the kubeconfig context of a data plane; empty for the control plane
     */
    record Place(Optional<String> context, String namespace) {
        @Override
        public String toString() {
            return "namespace " + namespace
                    + context.map(name -> " of context " + name).orElse("");
        }
    }

    /**
     * Identifies a CassandraDatacenter and the pods and volume claims that belong to it.
     *
     * @param clusterLabel the value of their label {@code cassandra.datastax.com/cluster}
     * @param datacenterLabels the possible values of their label {@code cassandra.datastax.com/datacenter}, which
     *     depends on the version of cass-operator that created them
     */
    record DatacenterLocation(Place place, String name, String clusterLabel, List<String> datacenterLabels) {
        public DatacenterLocation {
            datacenterLabels = List.copyOf(datacenterLabels);
        }
    }

    /**
     * Sets whether the volumes of these CassandraDatacenters in the old cluster survive the deletion of the resources.
     *
     * @param datacenters the names of the resources
     * @param kept true to protect the volumes, false to remove the protection
     * @param locations where the resources are; empty in plans made by earlier Convoy releases, in which case they are
     *     in the K8ssandraCluster's namespace
     */
    record KeepVolumes(List<String> datacenters, boolean kept, Optional<List<DatacenterLocation>> locations)
            implements KubernetesStep {
        public KeepVolumes {
            datacenters = List.copyOf(datacenters);
            locations = locations.map(List::copyOf);
        }

        public static KeepVolumes of(List<DatacenterLocation> locations, boolean kept) {
            return new KeepVolumes(
                    locations.stream().map(DatacenterLocation::name).toList(), kept, Optional.of(locations));
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Pauses these Kubernetes operators, so that they do not revert the plan's changes. Their replica counts are stored
     * for {@link ResumeOperators}.
     */
    record PauseOperators(List<Operator> operators) implements KubernetesStep {
        public PauseOperators {
            operators = List.copyOf(operators);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.TAKES_LEASE);
        }
    }

    /** Resumes these Kubernetes operators, unless another run still needs them paused. */
    record ResumeOperators(List<Operator> operators) implements KubernetesStep {
        public ResumeOperators {
            operators = List.copyOf(operators);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Identifies the Deployment of a Kubernetes operator in the migration's source.
     *
     * @param context the kubeconfig context of a data plane; empty for the control plane
     * @param dataPlaneMode true if this k8ssandra-operator is paused by switching it to data-plane mode instead of
     *     scaling it to zero. It then keeps serving its admission webhook, without which no pod can be created.
     */
    record Operator(String namespace, String deployment, Optional<String> context, Optional<Boolean> dataPlaneMode) {
        public Operator(String namespace, String deployment) {
            this(namespace, deployment, Optional.empty(), Optional.empty());
        }

        public boolean keepsRunning() {
            return dataPlaneMode.orElse(false);
        }

        public Place place() {
            return new Place(context, namespace);
        }

        @Override
        public String toString() {
            return namespace + "/" + deployment
                    + context.map(name -> " of context " + name).orElse("");
        }
    }

    /**
     * Copies these secrets to the new namespace. A secret that already exists there is left unchanged. An existing
     * superuser secret must equal the old one, because the old and new datacenters form one Cassandra cluster and share
     * its roles.
     */
    record CopySecrets(String superuser, List<String> others) implements KubernetesStep {
        public CopySecrets {
            others = List.copyOf(others);
        }

        /** Returns the names of all secrets, with the superuser's first. */
        public List<String> all() {
            return Stream.concat(Stream.of(superuser), others.stream()).toList();
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Copies Kubernetes resources that the new cluster needs, such as ConfigMaps. A resource that already exists in the
     * migration's target is left unchanged, unless Convoy copied it there.
     */
    record CopyResources(List<ResourceCopy> resources) implements KubernetesStep {
        public CopyResources {
            resources = List.copyOf(resources);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /** Deletes the copies that {@link CopyResources} made, unless another cluster uses them. */
    record DeleteCopies(List<ResourceCopy> resources) implements KubernetesStep {
        public DeleteCopies {
            resources = List.copyOf(resources);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * A Kubernetes resource that is copied from the migration's source to its target.
     *
     * @param kind its Kubernetes kind, for example {@code ConfigMap}
     */
    record ResourceCopy(String kind, String name, Place from, Place to) {
        @Override
        public String toString() {
            return kind + " " + name + " in " + to;
        }
    }

    /**
     * Deletes the listed secrets from the new namespace, if Convoy copied them there and no other cluster uses them.
     */
    record DeleteSecrets(List<String> secrets) implements KubernetesStep {
        public DeleteSecrets {
            secrets = List.copyOf(secrets);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Applies the manifest of the new K8ssandraCluster and waits until its operator reports it as ready.
     *
     * @param manifest the complete resource, with its plain-text secrets masked
     * @param changes the differences between its {@code spec} and the old one's, one line each
     */
    record ApplyCluster(Map<String, Object> manifest, List<String> changes) implements KubernetesStep {
        public ApplyCluster {
            manifest = sortedTree(manifest);
            changes = List.copyOf(changes);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.of(listDatacenters()
                    .map(datacenter ->
                            new StepTrait.AddsNodes(ClusterKind.CASSANDRA.word(), datacenter, List.of(), false)));
        }

        /** Lists the names that the manifest's datacenters have in Cassandra. */
        private Stream<String> listDatacenters() {
            return findAt(manifest, "spec", "cassandra", "datacenters").stream()
                    .<Object>flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.empty())
                    .flatMap(spec -> findAt(spec, "datacenterName").or(() -> findAt(spec, "metadata", "name")).stream())
                    .map(Object::toString);
        }

        private static Optional<Object> findAt(Object tree, String... path) {
            Optional<Object> found = Optional.of(tree);
            for (String key : path) {
                found = found.map(value -> value instanceof Map<?, ?> map ? map.get(key) : null);
            }
            return found;
        }
    }

    /**
     * Deletes the new K8ssandraCluster with its nodes and volumes. The nodes may remain listed in the ring.
     *
     * @param locations its datacenters; empty in plans made by earlier Convoy releases, in which case they are in the
     *     K8ssandraCluster's namespace
     */
    @DestroysData
    record DeleteCluster(String name, Optional<List<DatacenterLocation>> locations) implements KubernetesStep {
        public DeleteCluster {
            locations = locations.map(List::copyOf);
        }

        public DeleteCluster(String name) {
            this(name, Optional.empty());
        }

        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.CLEARS_DATACENTER);
        }
    }

    /**
     * Removes the references to the old datacenters from the new K8ssandraCluster resource. Otherwise
     * k8ssandra-operator would add the old datacenters back to the replication of the system keyspaces.
     */
    record DetachCluster(String name) implements KubernetesStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /** Gives up Convoy's ownership of the new K8ssandraCluster's fields, so that another tool can change them. */
    record HandOverCluster(String name) implements KubernetesStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /** Waits until k8ssandra-operator has reconciled the new K8ssandraCluster without an error. */
    record AwaitCluster(String name) implements KubernetesStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Marks the old K8ssandraCluster for deletion, after all of its nodes have left the ring. Its Kubernetes operators,
     * which an earlier step paused, remove the nodes once they run again.
     *
     * @param nodes all nodes of the cluster, by Cassandra datacenter name
     * @param locations the CassandraDatacenters, which are also marked for deletion; empty in plans made by earlier
     *     Convoy releases
     */
    @DestroysData
    record RetireCluster(
            String name,
            String version,
            Map<String, List<PlannedNode>> nodes,
            Optional<List<DatacenterLocation>> locations)
            implements KubernetesStep {
        public RetireCluster {
            locations = locations.map(List::copyOf);
            nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
        }

        @Override
        public StepTraits traits() {
            return StepTraits.of(nodes.entrySet().stream()
                    .map(entry -> new StepTrait.RetiresNodes(
                            ClusterKind.CASSANDRA.word(), entry.getKey(), entry.getValue())));
        }
    }

    /**
     * Waits until the old cluster is gone and deletes its volumes, unless they are kept.
     *
     * @param datacenters the resource names of the datacenters whose volumes are deleted
     * @param locations all datacenters of the cluster; empty in plans made by earlier Convoy releases
     * @param keepData if present, the volumes stay, and aftercare deletes them after this time
     */
    @DestroysData
    record ClearCluster(
            String name,
            List<String> datacenters,
            Optional<List<DatacenterLocation>> locations,
            Optional<Duration> keepData)
            implements KubernetesStep {
        public ClearCluster(String name, List<String> datacenters, Optional<List<DatacenterLocation>> locations) {
            this(name, datacenters, locations, Optional.empty());
        }

        public ClearCluster {
            locations = locations.map(List::copyOf);
            datacenters = List.copyOf(datacenters);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE.with(keepData.map(StepTrait.KeepsOldData::new));
        }
    }

    /**
     * Runs a standard rebuild on every pod of a new datacenter through the Management API.
     *
     * @param datacenter the new datacenter's name in Cassandra
     * @param source the source datacenter's name in Cassandra
     */
    record RebuildPods(String datacenter, String source) implements KubernetesStep {
        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.COPIES_DATA, new StepTrait.Rebuilds(datacenter));
        }
    }

    /**
     * Removes the annotations that ask k8ssandra-operator to rebuild this new datacenter, and deletes the CassandraTask
     * of any earlier rebuild. Only plans up to release 0.3.0 have this step.
     */
    record ClearRebuildTask(String datacenter) implements KubernetesStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Asks k8ssandra-operator to rebuild a new datacenter from another new one, and checks that the resulting
     * CassandraTask succeeds on every pod. Only plans up to release 0.3.0 have this step.
     *
     * @param replicas the replication factor of every user keyspace in the datacenter, which is 0 if it has no replicas
     *     there
     */
    record RebuildByOperator(String datacenter, String source, Map<String, Integer> replicas)
            implements KubernetesStep {

        public RebuildByOperator {
            replicas = Collections.unmodifiableMap(new TreeMap<>(replicas));
        }

        @Override
        public StepTraits traits() {
            return StepTraits.of(Flag.COPIES_DATA, new StepTrait.Rebuilds(datacenter));
        }
    }

    /** Backs up a new datacenter with Medusa, and waits until the backup appears in Medusa's storage. */
    record BackUpDatacenter(String datacenter) implements KubernetesStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /**
     * Creates the MedusaBackupSchedules of a new datacenter.
     *
     * @param schedules the {@code spec} of each schedule, by its name
     */
    record ScheduleBackups(String datacenter, Map<String, Object> schedules) implements KubernetesStep {
        public ScheduleBackups {
            schedules = sortedTree(schedules);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /** Waits until the Reaper of the new K8ssandraCluster is running. */
    record AwaitReaper() implements KubernetesStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /** Requests the metrics of every new pod, and lists the pods that return none in the run's report. */
    record ScrapeMetrics() implements KubernetesStep {
        @Override
        public StepTraits traits() {
            return StepTraits.NONE;
        }
    }

    /** Records in the run's report which of these Helm releases remain in the old Kubernetes cluster. */
    record ReportReleases(List<Release> releases) implements KubernetesStep {

        public ReportReleases {
            releases = List.copyOf(releases);
        }

        @Override
        public StepTraits traits() {
            return StepTraits.NONE.withIf(
                    !releases.isEmpty(),
                    new StepTrait.LeavesReleases(
                            releases.stream().map(Release::toString).toList()));
        }
    }

    /**
     * A Helm release in the migration's source.
     *
     * @param context the kubeconfig context of a data plane; empty for the control plane
     */
    record Release(String namespace, String name, Optional<String> context) {
        public Release(String namespace, String name) {
            this(namespace, name, Optional.empty());
        }

        @Override
        public String toString() {
            return namespace + "/" + name
                    + context.map(value -> " of context " + value).orElse("");
        }
    }

    /** Sorts the keys at every level, so that equal manifests serialise to equal text. */
    private static Map<String, Object> sortedTree(Map<String, Object> tree) {
        Map<String, Object> sorted = new TreeMap<>();
        tree.forEach((key, value) -> sorted.put(key, sortedValue(value)));
        return Collections.unmodifiableMap(sorted);
    }

    private static Object sortedValue(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> nested = new TreeMap<>();
            map.forEach((key, element) -> nested.put(String.valueOf(key), element));
            return sortedTree(nested);
        }
        return value instanceof List<?> list
                ? list.stream().map(KubernetesStep::sortedValue).toList()
                : value;
    }
}
