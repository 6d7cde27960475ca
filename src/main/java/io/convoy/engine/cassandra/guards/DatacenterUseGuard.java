package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.Deletable;
import io.convoy.engine.cassandra.ring.DatacenterDependencies;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KubernetesStep.ClearCluster;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.migration.plan.model.KubernetesStep.RetireCluster;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Prevents a node from being decommissioned or deleted while a keyspace has replicas in its datacenter, for example a
 * keyspace that was created during the run. It also stops the run at the point of no return if a keyspace has replicas
 * in the old datacenter that no later step removes.
 */
@Singleton
public final class DatacenterUseGuard implements DeletionGuard {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final GuardClusterAccess clusterAccess;

    DatacenterUseGuard(GuardClusterAccess clusterAccess) {
        this.clusterAccess = clusterAccess;
    }

    @Override
    public StepObjection describeRisk(Step step, Position position) {
        List<String> leavingDatacenters = listLeavingDatacenters(step, position.plan());
        return DatacenterDependencies.datacenterLoss(String.join("+", leavingDatacenters));
    }

    @Override
    public boolean covers(Deletable subject, Step step, Position position) {
        if (subject instanceof Deletable.RingMember member) {
            boolean removesMembers =
                    !(step instanceof PointOfNoReturn || step instanceof DeleteCluster || step instanceof ClearCluster);
            return removesMembers
                    && listLeavingDatacenters(step, position.plan()).contains(member.datacenter());
        }
        return listDeletedResources(step).anyMatch(subject::equals);
    }

    private static Stream<Deletable> listDeletedResources(Step step) {
        if (step instanceof DeleteCluster delete) {
            return listResources(Deletable.Side.TARGET, delete.name(), delete.locations());
        }
        if (step instanceof RetireCluster retire) {
            return listResources(Deletable.Side.SOURCE, retire.name(), retire.locations());
        }
        return step instanceof ClearCluster clear && clear.keepData().isEmpty()
                ? clear.datacenters().stream()
                        .map(name -> new Deletable.KubernetesDatacenter(Deletable.Side.SOURCE, name))
                : Stream.empty();
    }

    private static Stream<Deletable> listResources(
            Deletable.Side side, String cluster, Optional<List<DatacenterLocation>> locations) {
        return Stream.concat(
                Stream.of(new Deletable.KubernetesCluster(side, cluster)),
                locations.orElse(List.of()).stream()
                        .map(location -> new Deletable.KubernetesDatacenter(side, location.name())));
    }

    /**
     * Returns the datacenters whose nodes the step removes. For the step that marks the point of no return, it returns
     * the datacenters that later steps will remove. {@code DeleteCluster} deletes the new K8ssandraCluster; {@code
     * RetireCluster} and {@code ClearCluster} delete the old one.
     */
    public static List<String> listLeavingDatacenters(Step step, ChangePlan plan) {
        if (step instanceof DecommissionNode decommission) {
            return List.of(decommission.datacenter());
        }
        if (step instanceof LeaveDatacenter leave) {
            return List.of(leave.datacenter());
        }
        if (step instanceof RetireNodes retire) {
            return List.of(retire.datacenter());
        }
        if (step instanceof DeleteCluster) {
            return PlanQueries.listNewDatacenters(plan);
        }
        return PlanQueries.listRetiredDatacenters(plan);
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(context.cluster());
        List<String> leavingDatacenters = listLeavingDatacenters(step, position.plan()).stream()
                .filter(layout::hasNodes)
                .toList();
        if (leavingDatacenters.isEmpty()) {
            return Optional.empty();
        }
        List<StepObjection> losses = new ArrayList<>();
        for (String datacenter : leavingDatacenters) {
            listDependentKeyspaces(layout, datacenter, context.cluster())
                    .filter(keyspace ->
                            !(step instanceof PointOfNoReturn && isMovedLater(keyspace, datacenter, layout, position)))
                    .filter(keyspace -> !DatacenterDependencies.isLossAccepted(context.notes(), keyspace, datacenter))
                    .forEach(keyspace -> losses.add(DatacenterDependencies.keyspaceLoss(
                            keyspace,
                            datacenter,
                            "The rows that only " + datacenter + " holds. The keyspace is replicated as "
                                    + layout.keyspaces().get(keyspace) + ".")));
        }
        if (!(step instanceof PointOfNoReturn)) {
            leavingDatacenters.forEach(datacenter -> context.notes()
                    .putMeasurement("replication/" + datacenter, toMeasurement(layout, datacenter, context.now())));
        }
        return StepObjections.raise(
                CassandraCode.KEYSPACE_LEFT_BEHIND,
                context,
                "Keyspaces still have replicas in " + String.join(", ", leavingDatacenters)
                        + ", and no step moves them. Approve their amendment (convoy amend). To move one with NetworkTopologyStrategy by hand, add a datacenter that stays, run 'nodetool repair --full KEYSPACE' on its nodes (which can bring deleted rows back on both sides), then remove the leaving datacenter. Copy the rows of any other to a new keyspace. Or drop the keyspace",
                losses,
                POLL_INTERVAL);
    }

    /**
     * Returns the keyspaces that have replicas in the datacenter. This includes SimpleStrategy keyspaces, which place
     * replicas in every datacenter.
     */
    private static Stream<String> listDependentKeyspaces(
            GuardClusterAccess.ReplicaLayout layout, String datacenter, Cluster cluster) {
        Stream<String> unpinnedKeyspaces = layout.keyspaces().entrySet().stream()
                .filter(keyspace -> !keyspace.getValue().isPerDatacenter()
                        && !keyspace.getValue().strategy().equals(Replication.LOCAL))
                .map(Map.Entry::getKey)
                .filter(keyspace -> !keyspace.startsWith("system_"));
        return Stream.concat(
                        DatacenterDependencies.listDependentKeyspaces(
                                layout.keyspaces(), datacenter, cluster.movesToKubernetes())
                                .stream(),
                        unpinnedKeyspaces)
                .sorted();
    }

    /**
     * Returns whether a remaining step removes the keyspace's replicas from the datacenter without adding replicas
     * elsewhere. Datacenters that have no nodes are ignored.
     */
    private static boolean isMovedLater(
            String keyspace, String datacenter, GuardClusterAccess.ReplicaLayout layout, Position position) {
        return PlanQueries.findStepsFrom(position.plan(), position.step(), SetReplication.class)
                .filter(change -> change.keyspace().equals(keyspace)
                        && change.replication().replicasIn(datacenter) == 0)
                .anyMatch(change -> change.replication().factors().entrySet().stream()
                        .allMatch(factor -> layout.countReplicas(keyspace, factor.getKey()) >= factor.getValue()
                                || !layout.hasNodes(factor.getKey())));
    }

    private static Measurement toMeasurement(GuardClusterAccess.ReplicaLayout layout, String datacenter, Instant now) {
        return new Measurement(
                "Replication before the nodes of " + datacenter + " left",
                now,
                "Convoy read system_schema.keyspaces from one node before each node left; this is the last reading.",
                List.of("keyspace", "replication", "replicas in " + datacenter),
                new TreeMap<>(layout.keyspaces())
                        .entrySet().stream()
                                .map(keyspace -> List.of(
                                        keyspace.getKey(),
                                        keyspace.getValue().toString(),
                                        String.valueOf(keyspace.getValue().replicasIn(datacenter))))
                                .toList(),
                List.of(
                        "A keyspace that was created while a node was already leaving is seen only at the next poll.",
                        "Keyspaces that an operator moved by hand were not compared."));
    }
}
