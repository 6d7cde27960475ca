package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter.PodNode;
import io.convoy.engine.k8ssandra.model.InstalledOperator;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import io.convoy.migration.plan.model.KubernetesStep.ResourceCopy;
import io.convoy.migration.plan.review.RingDescription;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of the Kubernetes clusters of a migration's source (old side) and target (new side) at one moment.
 *
 * @param ring the old nodes if they are machines that could be read; {@code source} is then empty
 */
record KubernetesSnapshot(
        SideSnapshot source, Optional<RingDescription> ring, SideSnapshot target, Prerequisites prerequisites) {

    /**
     * The Kubernetes state of a migration's source or target: its control plane, which holds the K8ssandraCluster, and
     * its datacenters.
     *
     * @param version the version of the control plane's API server
     * @param cluster the cluster that the inventory names, if it exists
     * @param operators the control plane's k8ssandra-operators that watch the cluster's namespace
     * @param otherClusters the other K8ssandraClusters that these operators manage
     * @param datacenters the existing or planned datacenters whose {@code k8sContext} the inventory maps
     * @param missingPermissions descriptions of the permissions that Convoy lacks
     */
    record SideSnapshot(
            String version,
            Optional<K8ssandraCluster> cluster,
            List<InstalledOperator> operators,
            List<K8ssandraCluster> otherClusters,
            List<DatacenterSnapshot> datacenters,
            List<String> missingPermissions) {

        static final SideSnapshot UNREAD =
                new SideSnapshot("", Optional.empty(), List.of(), List.of(), List.of(), List.of());

        /**
         * Returns the control plane's k8ssandra-operators, each with the way to pause it. An operator is normally
         * scaled to zero. If Cassandra pods run in the same Kubernetes cluster, they cannot be replaced without its
         * webhook, so it is switched to data-plane mode instead, provided that its Deployment sets
         * {@code K8SSANDRA_CONTROL_PLANE}.
         */
        List<Operator> listOperatorsToPause() {
            return operators.stream()
                    .map(installed -> {
                        Operator operator = installed.operator();
                        return hostsDatacenters()
                                        && InstalledOperator.findControlPlaneSetting(installed.deployment())
                                                .isPresent()
                                ? new Operator(
                                        operator.namespace(),
                                        operator.deployment(),
                                        operator.context(),
                                        Optional.of(true))
                                : operator;
                    })
                    .toList();
        }

        /**
         * Returns whether a datacenter of this or another cluster runs in the control plane's own Kubernetes cluster.
         */
        boolean hostsDatacenters() {
            return datacenters.stream()
                            .anyMatch(datacenter ->
                                    datacenter.location().place().context().isEmpty())
                    || otherClusters.stream()
                            .flatMap(other -> other.datacenters().stream())
                            .anyMatch(datacenter -> datacenter.context().isEmpty());
        }

        /** Returns the operators of the control plane and the cass-operators of the data planes. */
        List<InstalledOperator> allOperators() {
            return Stream.concat(
                            operators.stream(),
                            datacenters.stream().flatMap(datacenter -> datacenter.cassOperators().stream()))
                    .collect(Collectors.toMap(
                            operator -> operator.operator().toString(),
                            operator -> operator,
                            (first, second) -> first,
                            TreeMap::new))
                    .values()
                    .stream()
                    .toList();
        }
    }

    /**
     * The state of one datacenter in its data plane.
     *
     * @param resource the CassandraDatacenter at this location, even if it belongs to another cluster
     * @param cassOperators the cass-operators that watch the datacenter's namespace
     * @param storageClasses the data plane's storage classes; read on the new side only
     * @param hasVolumeClaims whether volume claims with the datacenter's labels exist; read on the new side only
     * @param backupSchedules the user's MedusaBackupSchedules for the datacenter; read on the old side only
     */
    record DatacenterSnapshot(
            K8ssandraDatacenter spec,
            DatacenterLocation location,
            Optional<CassandraDatacenter> resource,
            List<PodNode> nodes,
            List<InstalledOperator> cassOperators,
            List<String> storageClasses,
            boolean hasVolumeClaims,
            List<Resource> backupSchedules) {

        boolean keepsVolumes() {
            return resource.filter(CassandraDatacenter::keepsVolumes).isPresent();
        }

        /** Returns whether its cass-operator knows the annotation that keeps volumes, which came with version 1.25. */
        boolean canKeepVolumes() {
            return cassOperators.stream().noneMatch(operator -> operator.isOlderThan(25));
        }
    }

    /**
     * The resources that the new K8ssandraCluster depends on.
     *
     * @param copies the resources that exist on the old side and are copied
     * @param findings the problems found, such as a resource that neither side has, or a failed dry run of the manifest
     */
    record Prerequisites(List<ResourceCopy> copies, List<Finding> findings) {
        static final Prerequisites NONE = new Prerequisites(List.of(), List.of());
    }
}
