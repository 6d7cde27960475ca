package io.convoy.engine.k8ssandra.planning;

import static io.convoy.engine.k8ssandra.model.ResourceKind.CASSANDRA_DATACENTER;
import static io.convoy.engine.k8ssandra.model.ResourceKind.DEPLOYMENT;
import static io.convoy.engine.k8ssandra.model.ResourceKind.K8SSANDRA_CLUSTER;
import static io.convoy.engine.k8ssandra.model.ResourceKind.MEDUSA_BACKUP;
import static io.convoy.engine.k8ssandra.model.ResourceKind.MEDUSA_BACKUP_JOB;
import static io.convoy.engine.k8ssandra.model.ResourceKind.MEDUSA_BACKUP_SCHEDULE;
import static io.convoy.engine.k8ssandra.model.ResourceKind.STORAGE_CLASS;
import static io.convoy.engine.k8ssandra.model.ResourceKind.VOLUME_CLAIM;

import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.InstalledOperator;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.DatacenterSnapshot;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.Prerequisites;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.SideSnapshot;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import io.convoy.migration.plan.review.RingDescription;
import io.convoy.migration.plan.review.RingReader;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Reads the Kubernetes clusters of a migration's source (old side) and target (new side) without changing anything, and
 * checks that Convoy has the permissions that the plan needs there. The roles in {@code k8s/rbac} grant these
 * permissions. Resources that Convoy may not read are omitted.
 */
@Singleton
final class KubernetesStateReader {

    private final KubernetesClients kubernetesClients;
    private final RingReader ringReader;

    KubernetesStateReader(KubernetesClients kubernetesClients, RingReader ringReader) {
        this.ringReader = ringReader;
        this.kubernetesClients = kubernetesClients;
    }

    /**
     * Reads the old side, derives the new cluster's manifest from it, and then reads the namespaces in which the new
     * cluster will run.
     *
     * @throws KubernetesException if an API server does not respond
     */
    KubernetesMigration readMigration(Cluster cluster, Resource template) {
        KubernetesSides sides = KubernetesSides.of(cluster, kubernetesClients);
        Optional<PermissionCheck> source = sides.sourceIfAny().map(PermissionCheck::new);
        PermissionCheck target = new PermissionCheck(sides.target());
        SideSnapshot sourceSnapshot =
                source.map(KubernetesStateReader::readSource).orElse(SideSnapshot.UNREAD);
        Optional<RingDescription> ring = source.isPresent() ? Optional.empty() : ringReader.describeRing(cluster);
        KubernetesMigration draft = new KubernetesMigration(
                cluster,
                Optional.of(new KubernetesSnapshot(sourceSnapshot, ring, SideSnapshot.UNREAD, Prerequisites.NONE)),
                template);
        SideSnapshot targetSnapshot = readTarget(target, draft);
        Prerequisites prerequisites = draft.manifest()
                .map(manifest -> new PrerequisiteReader(source, target, draft, ringReader)
                        .read(new K8ssandraCluster(manifest), targetSnapshot))
                .orElse(Prerequisites.NONE);
        return new KubernetesMigration(
                cluster,
                Optional.of(new KubernetesSnapshot(
                        source.map(access -> withMissingPermissions(sourceSnapshot, access))
                                .orElse(sourceSnapshot),
                        ring,
                        withMissingPermissions(targetSnapshot, target),
                        prerequisites)),
                template);
    }

    private static SideSnapshot readSource(PermissionCheck access) {
        KubernetesSide side = access.side();
        Optional<K8ssandraCluster> cluster = access.require(side.home(), K8SSANDRA_CLUSTER, "get")
                ? side.findClusterOrPlainDatacenters()
                : Optional.empty();
        List<InstalledOperator> operators = List.of();
        if (cluster.map(K8ssandraCluster::existsAsResource).orElse(true)) {
            access.require(side.home(), K8SSANDRA_CLUSTER, "delete");
            List<InstalledOperator> watching = listOperators(access, side.home(), InstalledOperator.K8SSANDRA_OPERATOR);
            List<InstalledOperator> controlPlanes = watching.stream()
                    .filter(KubernetesStateReader::isControlPlane)
                    .toList();
            // Another migration may have paused k8ssandra-operator by switching it to data-plane mode. So if none is in
            // control-plane mode, use every k8ssandra-operator that watches the namespace.
            operators = controlPlanes.isEmpty() ? watching : controlPlanes;
        }
        boolean hasMedusa = cluster.filter(K8ssandraCluster::hasMedusa).isPresent();
        SideSnapshot snapshot = readSide(
                access,
                cluster,
                operators,
                mapDatacenters(
                        cluster, side, (spec, location) -> readSourceDatacenter(access, spec, location, hasMedusa)));
        snapshot.allOperators().stream()
                .map(InstalledOperator::operator)
                .forEach(operator ->
                        access.requireOn(operator.place(), DEPLOYMENT, operator.deployment(), "get", "patch"));
        return snapshot;
    }

    private static DatacenterSnapshot readSourceDatacenter(
            PermissionCheck access, K8ssandraDatacenter spec, DatacenterLocation location, boolean hasMedusa) {
        Place place = location.place();
        access.require(place, CASSANDRA_DATACENTER, "patch", "delete");
        access.require(place, VOLUME_CLAIM, "list", "delete");
        Optional<CassandraDatacenter> resource =
                access.find(CASSANDRA_DATACENTER, place, location.name()).map(CassandraDatacenter::new);
        List<Resource> schedules = hasMedusa && access.require(place, MEDUSA_BACKUP_SCHEDULE, "list")
                ? access.side().apiAt(place).listIfPossible(MEDUSA_BACKUP_SCHEDULE, place.namespace(), Map.of())
                : List.of();
        return new DatacenterSnapshot(
                spec,
                location,
                resource,
                resource.isPresent() ? access.side().listPods(spec) : List.of(),
                listOperators(access, place, InstalledOperator.CASS_OPERATOR),
                List.of(),
                false,
                schedules.stream()
                        .filter(schedule -> schedule.textAt("spec", "backupSpec", "cassandraDatacenter")
                                .equals(Optional.of(location.name())))
                        // Skip the schedule that purges old backups, because the target's k8ssandra-operator creates
                        // its own.
                        .filter(schedule -> !schedule.name().endsWith("-medusa-purge"))
                        .toList());
    }

    private static SideSnapshot readTarget(PermissionCheck access, KubernetesMigration draft) {
        KubernetesSide side = access.side();
        access.require(side.home(), K8SSANDRA_CLUSTER, "create", "patch", "delete");
        Optional<K8ssandraCluster> existing = access.find(
                        K8SSANDRA_CLUSTER, side.home(), side.location().cluster())
                .map(K8ssandraCluster::new);
        Optional<K8ssandraCluster> planned = draft.manifest().map(K8ssandraCluster::new);
        boolean hasMedusa = planned.filter(K8ssandraCluster::hasMedusa).isPresent();
        return readSide(
                access,
                existing,
                listOperators(access, side.home(), InstalledOperator.K8SSANDRA_OPERATOR).stream()
                        .filter(KubernetesStateReader::isControlPlane)
                        .toList(),
                mapDatacenters(planned, side, (spec, location) -> {
                    if (hasMedusa) {
                        access.require(location.place(), MEDUSA_BACKUP_JOB, "get", "create", "patch");
                        access.require(location.place(), MEDUSA_BACKUP, "get");
                        if (!draft.backupSchedules(spec).isEmpty()) {
                            access.require(location.place(), MEDUSA_BACKUP_SCHEDULE, "get", "create", "patch");
                        }
                    }
                    return readTargetDatacenter(access, spec, location);
                }));
    }

    private static DatacenterSnapshot readTargetDatacenter(
            PermissionCheck access, K8ssandraDatacenter spec, DatacenterLocation location) {
        Place place = location.place();
        access.require(place, CASSANDRA_DATACENTER, "list");
        boolean hasVolumeClaims = access.require(place, VOLUME_CLAIM, "list", "delete")
                && !access.side().listVolumeClaims(location).isEmpty();

        return new DatacenterSnapshot(
                spec,
                location,
                access.find(CASSANDRA_DATACENTER, place, location.name()).map(CassandraDatacenter::new),
                List.of(),
                listOperators(access, place, InstalledOperator.CASS_OPERATOR),
                access.listVisible(STORAGE_CLASS, place).stream()
                        .map(Resource::name)
                        .toList(),
                hasVolumeClaims,
                List.of());
    }

    private static SideSnapshot readSide(
            PermissionCheck access,
            Optional<K8ssandraCluster> cluster,
            List<InstalledOperator> operators,
            List<DatacenterSnapshot> datacenters) {
        KubernetesSide side = access.side();
        List<K8ssandraCluster> otherClusters = access.listVisible(K8SSANDRA_CLUSTER, side.home()).stream()
                .filter(other -> !other.namespace().equals(side.location().namespace())
                        || !other.name().equals(side.location().cluster()))
                .filter(other -> operators.stream().anyMatch(operator -> operator.watches(other.namespace())))
                .map(K8ssandraCluster::new)
                .toList();
        return new SideSnapshot(side.api().version(), cluster, operators, otherClusters, datacenters, List.of());
    }

    private static SideSnapshot withMissingPermissions(SideSnapshot side, PermissionCheck access) {
        return new SideSnapshot(
                side.version(),
                side.cluster(),
                side.operators(),
                side.otherClusters(),
                side.datacenters(),
                access.listMissing());
    }

    private static List<DatacenterSnapshot> mapDatacenters(
            Optional<K8ssandraCluster> cluster,
            KubernetesSide side,
            BiFunction<K8ssandraDatacenter, DatacenterLocation, DatacenterSnapshot> reader) {
        return cluster.stream()
                .flatMap(found -> found.datacenters().stream())
                .flatMap(spec ->
                        spec.findLocation(side.location()).map(location -> reader.apply(spec, location)).stream())
                .toList();
    }

    private static List<InstalledOperator> listOperators(PermissionCheck access, Place place, String software) {
        return access.listVisible(DEPLOYMENT, place).stream()
                .flatMap(deployment -> InstalledOperator.detect(deployment, place.context()).stream())
                .filter(operator -> operator.software().equals(software) && operator.watches(place.namespace()))
                .toList();
    }

    private static boolean isControlPlane(InstalledOperator operator) {
        return InstalledOperator.findControlPlaneSetting(operator.deployment()).orElse(true);
    }
}
