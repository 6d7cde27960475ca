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

/** Tells which keyspaces still need a datacenter, and names what is lost if it leaves all the same. */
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
                .filter(keyspace -> keyspace.getValue().in(datacenter) > 0)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Names the loss of whatever only this datacenter holds of one keyspace. */
    public static StepObjection keyspaceLoss(String keyspace, String datacenter, String detail) {
        return StepObjection.loss("keyspace", keyspace + "@" + datacenter, detail);
    }

    /** Names the loss of whatever only this datacenter holds. */
    public static StepObjection datacenterLoss(String datacenter) {
        return StepObjection.loss(
                "datacenter",
                datacenter,
                "All rows that only " + datacenter + " holds, of every keyspace that still has replicas there.");
    }

    /** Tells whether an operator has given up what only this datacenter holds of the keyspace. */
    public static boolean isAccepted(RunNotes notes, String keyspace, String datacenter) {
        return Stream.of(keyspaceLoss(keyspace, datacenter, ""), datacenterLoss(datacenter))
                .anyMatch(loss -> Waiver.find(notes, loss.kind(), loss.name()).isPresent());
    }

    /** Cassandra keeps system_auth in a datacenter as long as that has active nodes, and k8ssandra-operator some more. Others have copies. */
    private static boolean goesLast(String keyspace, Replication replication, boolean isOperated) {
        boolean isKept = isOperated ? Keyspace.isKeptByOperators(keyspace) : keyspace.equals(Keyspace.SYSTEM_AUTH);
        return isKept
                && replication.factors().values().stream()
                                .filter(factor -> factor > 0)
                                .count()
                        > 1;
    }
}
