package io.convoy.cassandra.planning;

import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.preflight.KeyspaceMove;
import io.convoy.cassandra.preflight.OperatorReplication;
import io.convoy.cassandra.preflight.PlanningPolicy;
import io.convoy.cassandra.ring.Topology;
import io.convoy.inventory.model.Access;
import io.convoy.plan.model.CassandraStep.CheckFiles;
import io.convoy.plan.model.CassandraStep.DropSuperuser;
import io.convoy.plan.model.CassandraStep.EnsureSuperuser;
import io.convoy.plan.model.CassandraStep.PauseRepairs;
import io.convoy.plan.model.CassandraStep.Preflight;
import io.convoy.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.plan.model.CassandraStep.ResumeRepairs;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.StepDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Drafts the steps that prepare a Cassandra cluster before the first new node starts: pausing Reaper, the preflight
 * check, Convoy's superuser, the SSTable check and per-datacenter replication.
 */
final class SafetyPhase {

    static final Duration LOOK = Duration.ofSeconds(10);

    private static final String PREFLIGHT = "preflight";
    private static final String SAFETY = "safety";

    private final DatacenterMigration move;
    private final PlanningPolicy policy;

    SafetyPhase(DatacenterMigration move, PlanningPolicy policy) {
        this.move = move;
        this.policy = policy;
    }

    /**
     * Returns the steps of this phase in execution order.
     *
     * @param preparationSteps the steps of the platform that runs the nodes; they follow the preflight check
     */
    List<StepDraft> steps(List<StepDraft> prepare) {
        List<StepDraft> steps = new ArrayList<>();
        if (hasReaper(move)) {
            steps.add(pauseRepairs());
        }
        steps.add(preflight());
        steps.addAll(prepare);
        if (move.sourceSettings().requiresLogin()) {
            steps.add(superuser());
        }
        if (move.observed().filter(Topology::wholeFiles).isPresent()) {
            move.together().stream().map(this::checkFiles).forEach(steps::add);
        }
        for (KeyspaceMove keyspace : move.keyspaces()) {
            if (!keyspace.placementKept()) {
                steps.add(repairBefore(keyspace));
            }
            if (keyspace.isSystemAuth() || !keyspace.isSettled()) {
                steps.add(settle(keyspace));
            }
            if (!keyspace.placementKept()) {
                steps.add(repair(keyspace));
            }
        }
        return steps;
    }

    static boolean hasReaper(DatacenterMigration move) {
        return move.cluster().access().flatMap(Access::reaper).isPresent();
    }

    private StepDraft pauseRepairs() {
        return StepDraft.of(PREFLIGHT, "pause-repairs", "Pause Reaper", new PauseRepairs(), LOOK)
                .withTimeLimit(Duration.ofDays(1))
                .withReason("A repair keeps a node from rebuilding and slows the copies down, and one of a keyspace whose"
                        + " replicas are being copied sends the same data twice.")
                .undoneBy(new ResumeRepairs(move.source()), "Reaper repairs " + move.source() + " as before.");
    }

    private StepDraft preflight() {
        return StepDraft.of(
                        PREFLIGHT,
                        "preflight",
                        "Check for blockers",
                        new Preflight(move.source(), move.targetName()),
                        LOOK)
                .withReason("Since the review a node may have gone down, a repair may have started or schema versions may"
                        + " differ. Each of these would break a later step at a worse time.")
                .notUndone("This step changes nothing.");
    }

    private StepDraft superuser() {
        String role = policy.superuser();
        StepDraft draft = StepDraft.of(
                        SAFETY,
                        "superuser-" + role,
                        "Create the superuser " + role,
                        new EnsureSuperuser(role, policy.password()),
                        policy.pace().schemaChange())
                .withReason("The role 'cassandra' logs in with a read at QUORUM over all datacenters, so it is locked out"
                        + " as soon as one of them is gone. Any other superuser logs in at LOCAL_ONE or"
                        + " LOCAL_QUORUM.");
        return roleIsThere(role)
                ? draft.notUndone("The role existed before this plan.")
                : draft.undoneBy(new DropSuperuser(role), "The role is dropped again.");
    }

    private boolean roleIsThere(String role) {
        return move.observed().filter(seen -> seen.superusers().contains(role)).isPresent();
    }

    private StepDraft settle(KeyspaceMove keyspace) {
        StepDraft draft = StepDraft.of(
                        SAFETY,
                        "settle-" + keyspace.name(),
                        "Set the replicas of " + keyspace.name() + " per datacenter",
                        new SetReplication(keyspace.name(), keyspace.settled()),
                        policy.pace().schemaChange())
                .withReason(whySettled(keyspace));
        if (keyspace.placementKept()) {
            return draft.undoneBy(
                    new SetReplication(keyspace.name(), keyspace.found()),
                    "Back to " + keyspace.found() + ", once the new nodes have left. Every row is where it was.");
        }
        if (keyspace.isSystemAuth()) {
            return draft.undoneBy(
                    new SetReplication(keyspace.name(), keyspace.settled()),
                    "Removes the new datacenter once its nodes have left; " + stays(keyspace));
        }
        return draft.notUndone("It" + stays(keyspace).substring(2));
    }

    private String whySettled(KeyspaceMove keyspace) {
        if (OperatorReplication.decides(keyspace.name(), move)) {
            return "k8ssandra-operator gives this keyspace three replicas in every datacenter as soon as the new"
                    + " cluster is there, without a repair. Changed and repaired now, no read ever meets an empty"
                    + " replica.";
        }
        if (keyspace.isSystemAuth()) {
            return "A node that joins while system_auth is on SimpleStrategy becomes a replica of roles that it does"
                    + " not have, and logins fail. A rollback returns to the replication that is set here,"
                    + " once the new nodes have left: Cassandra refuses to remove a datacenter with active"
                    + " nodes from system_auth.";
        }
        return "SimpleStrategy ignores datacenters: the first node that joins anywhere would become a replica of rows"
                + " that it does not have, and reads would miss them.";
    }

    private StepDraft checkFiles(DatacenterMigration each) {
        String source = each.source();
        return StepDraft.of(
                        SAFETY,
                        "check-files-" + source,
                        "Check the files of " + source + " for damage",
                        new CheckFiles(
                                source,
                                each.keyspaces().stream()
                                        .map(KeyspaceMove::name)
                                        .toList()),
                        policy.pace().fileCheck(each))
                .withReason("The nodes copy whole files without looking into them (stream_entire_sstables), so that what a"
                        + " disk has damaged would be damaged in " + each.targetName()
                        + " as well (CASSANDRA-21694). To go without this check, switch that off in their"
                        + " cassandra.yaml, restart them one by one, and plan again.")
                .notUndone("This step changes nothing.");
    }

    private static String stays(KeyspaceMove keyspace) {
        return "it stays on " + keyspace.settled() + ", because going back to " + keyspace.found()
                + " would move replicas to nodes that lack rows.";
    }

    private Duration repairDuration(KeyspaceMove keyspace) {
        return keyspace.isSystem()
                ? policy.pace().smallRepair()
                : policy.pace().comparison(move).multipliedBy(2);
    }

    private StepDraft repairBefore(KeyspaceMove keyspace) {
        return StepDraft.of(
                        SAFETY,
                        "repair-first-" + keyspace.name(),
                        "Repair " + keyspace.name() + " on its present replicas",
                        new RepairKeyspace(keyspace.name(), move.presentDatacenters()),
                        repairDuration(keyspace))
                .withReason(
                        "The next step may keep only one of a row's replicas. A write that this replica missed would be on no replica afterwards, and no later repair would find it.")
                .notUndone("A repair only adds missing data to replicas.");
    }

    private StepDraft repair(KeyspaceMove keyspace) {
        return StepDraft.of(
                        SAFETY,
                        "settle-repair-" + keyspace.name(),
                        "Repair " + keyspace.name() + " on its new replicas",
                        new RepairKeyspace(keyspace.name(), move.presentDatacenters()),
                        repairDuration(keyspace))
                .withReason(
                        OperatorReplication.decides(keyspace.name(), move)
                                ? "Until then its new replicas are empty, and logins may fail."
                                : "Because of this cluster's racks, NetworkTopologyStrategy chooses other nodes than"
                                        + " SimpleStrategy did; until they are repaired, reads may miss rows.")
                .notUndone("A repair only adds missing data to replicas.");
    }
}
