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
public final class DatacenterUse {

    private DatacenterUse() {}

    /** Describes the keyspaces that need the datacenter and whose loss no operator has accepted; empty if there is none. */
    public static String describeNeed(Cluster cluster, RunNotes notes, String datacenter, CqlNode node) {
        Map<String, Replication> keyspaces = Schema.replications(node);
        return listNeeding(keyspaces, datacenter, cluster.movesToKubernetes()).stream()
                .filter(keyspace -> !isAccepted(notes, keyspace, datacenter))
                .map(keyspace -> keyspace + " " + keyspaces.get(keyspace))
                .collect(Collectors.joining(", "));
    }

    /** Lists the keyspaces that have replicas in the datacenter, except those that cannot leave it before its nodes do. */
    public static List<String> listNeeding(Map<String, Replication> keyspaces, String datacenter, boolean isOperated) {
        return keyspaces.entrySet().stream()
                .filter(keyspace -> !goesLast(keyspace.getKey(), keyspace.getValue(), isOperated))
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
    public static boolean isAccepted(RunNotes notes, String keyspace, String datacenter) {
        return Stream.of(keyspaceLoss(keyspace, datacenter, ""), datacenterLoss(datacenter))
                .anyMatch(loss -> Waiver.find(notes, loss.kind(), loss.name()).isPresent());
    }

    /**
     * Returns whether the keyspace must keep its replicas in a datacenter until the nodes have left, while another
     * datacenter has copies. Cassandra enforces this for system_auth, and k8ssandra-operator for some more keyspaces.
     */
    private static boolean goesLast(String keyspace, Replication replication, boolean isOperated) {
        boolean isKept = isOperated ? Keyspace.isKeptByOperators(keyspace) : keyspace.equals(Keyspace.SYSTEM_AUTH);
        return isKept
                && replication.factors().values().stream()
                                .filter(factor -> factor > 0)
                                .count()
                        > 1;
    }
}
