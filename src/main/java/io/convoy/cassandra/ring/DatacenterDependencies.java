package io.convoy.cassandra.ring;

import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.model.Keyspace;
import io.convoy.execution.notes.RunNotes;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.notes.Waiver;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.Replication;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the keyspaces that still have replicas in a datacenter, and describes the data that would be lost if the
 * datacenter were removed anyway.
 */
public final class DatacenterDependencies {

    private DatacenterDependencies() {}

    /** Describes the keyspaces that need the datacenter and whose loss no operator has accepted; empty if there is none. */
    public static String describeDependentKeyspaces(Cluster cluster, RunNotes notes, String datacenter, CqlNode node) {
        Map<String, Replication> keyspaces = SchemaReader.readReplications(node);
        return listDependentKeyspaces(keyspaces, datacenter, cluster.movesToKubernetes()).stream()
                .filter(keyspace -> !isLossAccepted(notes, keyspace, datacenter))
                .map(keyspace -> keyspace + " " + keyspaces.get(keyspace))
                .collect(Collectors.joining(", "));
    }

    /** Lists the keyspaces that have replicas in the datacenter, except those that cannot leave it before its nodes do. */
    public static List<String> listDependentKeyspaces(
            Map<String, Replication> keyspaces, String datacenter, boolean isOperatorManaged) {
        return keyspaces.entrySet().stream()
                .filter(keyspace -> !isRemovedAfterNodes(keyspace.getKey(), keyspace.getValue(), isOperatorManaged))
                .filter(keyspace -> keyspace.getValue().replicasIn(datacenter) > 0)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns an objection that describes the loss of one keyspace's rows that only this datacenter holds. */
    public static StepObjection keyspaceLoss(String keyspace, String datacenter, String detail) {
        return StepObjection.loss("keyspace", keyspace + "@" + datacenter, detail);
    }

    /** Returns an objection that describes the loss of all rows that only this datacenter holds. */
    public static StepObjection datacenterLoss(String datacenter) {
        return StepObjection.loss(
                "datacenter",
                datacenter,
                "All rows that only " + datacenter + " holds, of every keyspace that still has replicas there.");
    }

    /** Returns whether an operator has accepted the loss of the keyspace's rows that only this datacenter holds. */
    public static boolean isLossAccepted(RunNotes notes, String keyspace, String datacenter) {
        return Stream.of(keyspaceLoss(keyspace, datacenter, ""), datacenterLoss(datacenter))
                .anyMatch(loss -> Waiver.find(notes, loss.kind(), loss.name()).isPresent());
    }

    /**
     * Returns whether the keyspace must keep its replicas in a datacenter until the nodes have left, while another
     * datacenter has copies. Cassandra enforces this for system_auth, and k8ssandra-operator for some more keyspaces.
     */
    private static boolean isRemovedAfterNodes(String keyspace, Replication replication, boolean isOperatorManaged) {
        boolean isRetained =
                isOperatorManaged ? Keyspace.isManagedByK8ssandra(keyspace) : keyspace.equals(Keyspace.SYSTEM_AUTH);
        return isRetained
                && replication.factors().values().stream()
                                .filter(factor -> factor > 0)
                                .count()
                        > 1;
    }
}
