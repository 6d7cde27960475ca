package io.convoy.cassandra.planning;

import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.preflight.KeyspaceMove;
import io.convoy.cassandra.preflight.PlanningPolicy;
import io.convoy.cassandra.preflight.WorkRates;
import io.convoy.plan.model.CassandraStep.DecommissionNode;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.Replication;
import io.convoy.plan.model.StepDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates the steps that remove the old datacenter, in the only order that Cassandra's rules for system_auth allow. */
final class RetirementPhase {

    static final String PHASE = "retirement";
    static final String GONE = "This step comes after the point of no return.";

    private final DatacenterMigration move;
    private final WorkRates pace;

    RetirementPhase(DatacenterMigration move, PlanningPolicy policy) {
        this.move = move;
        this.pace = policy.pace();
    }

    /**
     * Returns the steps of this phase.
     *
     * @param retirementSteps the steps with which the provisioner or platform deletes the nodes
     */
    List<StepDraft> steps(List<StepDraft> retire) {
        Optional<KeyspaceMove> auth =
                move.keyspaces().stream().filter(KeyspaceMove::isSystemAuth).findFirst();
        List<StepDraft> steps = new ArrayList<>();
        auth.map(this::shrink).ifPresent(steps::add);
        move.keyspaces().stream()
                .filter(keyspace -> !keyspace.isSystemAuth())
                .map(this::withdraw)
                .forEach(steps::add);
        steps.addAll(decommissions());
        auth.map(this::withdrawLast).ifPresent(steps::add);
        steps.addAll(retire);
        return steps;
    }

    private StepDraft shrink(KeyspaceMove auth) {
        Replication one = auth.spread().withReplicas(move.source(), 1);
        return replication("shrink-", "Leave one replica of system_auth in " + move.source(), auth, one)
                .withReason("Cassandra refuses to remove a datacenter with active nodes from system_auth, and refuses to"
                        + " decommission nodes below its replication factor; one replica satisfies both.");
    }

    private StepDraft withdraw(KeyspaceMove keyspace) {
        String title = "Remove " + move.source() + " from the replication of " + keyspace.name();
        return replication("withdraw-", title, keyspace, keyspace.moved())
                .withReason("A node that is still a replica must stream its data away before it leaves, to nodes that"
                        + " leave next. Without replicas each node leaves within seconds."
                        + (move.comparedKeyspaces().contains(keyspace.name())
                                ? " Convoy first checks that no hint is left and that the last comparison still holds."
                                : ""));
    }

    private StepDraft withdrawLast(KeyspaceMove auth) {
        return replication(
                        "withdraw-",
                        "Remove " + move.source() + " from the replication of system_auth",
                        auth,
                        auth.moved())
                .withReason("Cassandra allows this now that no node of " + move.source() + " is active. Without this step"
                        + " the role 'cassandra' could not log in, because its login reads at QUORUM over both"
                        + " datacenters.");
    }

    private StepDraft replication(String verb, String title, KeyspaceMove keyspace, Replication replication) {
        return StepDraft.of(
                        PHASE,
                        verb + keyspace.name(),
                        title,
                        new SetReplication(keyspace.name(), replication),
                        pace.schemaChange())
                .notUndone(GONE);
    }

    private List<StepDraft> decommissions() {
        List<String> addresses = move.sourceNodes().stream()
                .map(PlannedNode::address)
                .flatMap(Optional::stream)
                .toList();
        List<StepDraft> steps = new ArrayList<>();
        for (int i = 0; i < addresses.size(); i++) {
            steps.add(decommission(addresses.get(i), i == addresses.size() - 1));
        }
        return steps;
    }

    private StepDraft decommission(String address, boolean last) {
        String why = last
                ? "The last node leaves with --force: it holds the last replica of system_auth here, whose data also"
                        + " exists in "
                        + move.targetName() + "."
                : "One node at a time, so that the ring agrees on each before the next. A node that is down is removed"
                        + " by its host id instead.";
        return StepDraft.of(
                        PHASE,
                        "decommission-" + address,
                        "Decommission " + address,
                        new DecommissionNode(address, move.source(), last),
                        pace.nodeLeave())
                .withReason(why)
                .notUndone(GONE);
    }
}
