package io.convoy.migration.plan.document;

import static io.convoy.migration.plan.document.StepPhrases.code;
import static io.convoy.migration.plan.document.StepPhrases.codes;
import static io.convoy.migration.plan.document.StepPhrases.settings;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.migration.plan.document.StepDescription.ClientImpact;
import io.convoy.migration.plan.document.StepDescription.ResidualRisk;
import io.convoy.migration.plan.model.CassandraStep.AddReaperSeeds;
import io.convoy.migration.plan.model.CassandraStep.CheckConsistency;
import io.convoy.migration.plan.model.CassandraStep.CheckEmptyDatacenter;
import io.convoy.migration.plan.model.CassandraStep.CheckFiles;
import io.convoy.migration.plan.model.CassandraStep.CheckOwnership;
import io.convoy.migration.plan.model.CassandraStep.CheckSeeds;
import io.convoy.migration.plan.model.CassandraStep.CheckUnusedKeyspaces;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.DeliverHints;
import io.convoy.migration.plan.model.CassandraStep.DropSuperuser;
import io.convoy.migration.plan.model.CassandraStep.EnsureSuperuser;
import io.convoy.migration.plan.model.CassandraStep.ExtendRoles;
import io.convoy.migration.plan.model.CassandraStep.FinishTransactions;
import io.convoy.migration.plan.model.CassandraStep.ForgetRebuild;
import io.convoy.migration.plan.model.CassandraStep.FreezeSchema;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.migration.plan.model.CassandraStep.PauseRepairs;
import io.convoy.migration.plan.model.CassandraStep.Preflight;
import io.convoy.migration.plan.model.CassandraStep.ProveNoClients;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.ReleaseSchema;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.RepairViews;
import io.convoy.migration.plan.model.CassandraStep.RestrictRoles;
import io.convoy.migration.plan.model.CassandraStep.ResumeRepairs;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.TakeSnapshot;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.CassandraStep.VerifySettings;
import io.convoy.migration.plan.model.Replication;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The texts that describe each kind of Cassandra step to a plan's reviewer.
 *
 * <p>Each entry gives the step's class, the state that the step establishes, the equivalent manual command, the effect
 * on clients and the remaining risk.
 *
 * <p>In the texts, a permit is Convoy's time-limited permission for a job to change the schema, a waived client or
 * keyspace is one that an operator has exempted from a check, and the evidence is what a completed step reports. Of the
 * steps' fields, {@code apart} is the observation period, {@code beforeRoles} means that {@code system_auth} has not
 * been copied yet, {@code chosen} holds the inventory's own settings, {@code allAtOnce} means that all clients switch
 * together, {@code standstill} that they are stopped, and {@code again} that a comparison is repeated.
 */
final class CassandraStepDescriptions {

    static final List<StepDescription<?>> ALL = List.of(
            new StepDescription<>(
                    Preflight.class,
                    s -> "No blocker was found for adding " + code(s.target()) + " next to " + code(s.source()) + ".",
                    s -> "nodetool status; nodetool describecluster; nodetool netstats, on every node",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    EnsureSuperuser.class,
                    s -> "The superuser " + code(s.role()) + " exists; its password is in " + code(s.password()) + ".",
                    s -> "CREATE ROLE IF NOT EXISTS " + quoteIdentifier(s.role())
                            + " WITH SUPERUSER = true AND LOGIN = true AND PASSWORD = '…'",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    DropSuperuser.class,
                    s -> "The role " + code(s.role()) + " no longer exists.",
                    s -> "DROP ROLE IF EXISTS " + quoteIdentifier(s.role()),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    JoinDatacenter.class,
                    s -> "Every node of " + code(s.datacenter()) + " is up and normal in its rack ("
                            + describeNodesPerRack(s.nodesPerRack()) + "), and all nodes agree on one schema.",
                    s -> "nodetool status; nodetool describecluster",
                    new ClientImpact(
                            "Drivers learn about the new nodes. A driver with a local datacenter sends them no request. One without, such as gocql by default, does: change it first."),
                    new ResidualRisk(
                            "While a datacenter leaves, in a rollback too, Cassandra cannot write roles and rights, so CREATE TABLE and"
                                    + " DROP TABLE fail after they have taken effect. Convoy waits for open permits first, and grants"
                                    + " none until the datacenter is out of system_auth. Pause jobs that make such changes without a permit.")),
            new StepDescription<>(
                    VerifySettings.class,
                    s -> (s.beforeRoles()
                                    ? "Every node of " + code(s.datacenter()) + " asks for a login, or else has"
                                    : "Every node of " + code(s.datacenter()) + " has")
                            + " the settings of " + code(s.source())
                            + " and of the plan, wherever a difference would lose data, open access or break clients"
                            + (s.chosen().isEmpty() ? "." : ". Chosen on purpose: " + settings(s.chosen()) + "."),
                    s -> "SELECT * FROM system_views.settings, on every node of " + s.datacenter() + " and one of "
                            + s.source(),
                    ClientImpact.NONE,
                    new ResidualRisk(
                            "A new node that starts without authentication: it is open from its start until it is stopped. Passwords,"
                                    + " certificates, JVM options and the access to JMX are not compared.")),
            new StepDescription<>(
                    CheckOwnership.class,
                    s -> "With a replication factor of " + s.replicas() + ", no node of " + code(s.datacenter())
                            + " owns over a quarter more than its racks make necessary. Or a person has accepted the imbalance.",
                    s -> "nodetool status KEYSPACE",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    ExtendRoles.class,
                    s -> "Every role with `ACCESS TO DATACENTERS` that names " + code(s.source()) + " also has "
                            + code(s.datacenter()) + ".",
                    s -> "ALTER ROLE … WITH ACCESS TO DATACENTERS {'" + s.source() + "', '" + s.datacenter()
                            + "'}, for each role that system_auth.network_permissions limits to " + s.source(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    RestrictRoles.class,
                    s -> "No role with `ACCESS TO DATACENTERS` that names " + code(s.source()) + " has "
                            + code(s.datacenter()) + ".",
                    s -> "ALTER ROLE … WITH ACCESS TO DATACENTERS {'" + s.source()
                            + "'}, for each role that was extended",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    CheckSeeds.class,
                    s ->
                            "Every node has a seed that is still in the ring, or a person has accepted that it has none. The evidence"
                                    + " lists the seeds and the `auto_bootstrap` that are left to change.",
                    s -> "nodetool reloadseeds; grep auto_bootstrap cassandra.yaml, on every node",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    LeaveDatacenter.class,
                    s -> "No node of " + code(s.datacenter()) + " is in the ring.",
                    s -> "nodetool decommission, on each node of " + s.datacenter() + ", one at a time",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    ProveNoClients.class,
                    s -> "For " + DurationText.format(s.apart()) + " no node of " + code(s.datacenter())
                            + " has counted a request for an application's table, and no client was seen connected, except for tools and waived clients"
                            + (s.allowsIdlePools().orElse(false)
                                    ? ", and idle pools of drivers that connect to all nodes."
                                    : "."),
                    s -> "nodetool clientstats --all, on every node of " + s.datacenter(),
                    ClientImpact.NONE,
                    new ResidualRisk(
                            "A client that was switched off during the check and comes back with the old addresses.")),
            new StepDescription<>(
                    CheckEmptyDatacenter.class,
                    s -> "No node of " + code(s.datacenter())
                            + " counts requests for an application's table, except those of waived clients.",
                    s -> "SELECT * FROM system_views.coordinator_read_latency, on every node of " + s.datacenter(),
                    ClientImpact.NONE,
                    new ResidualRisk(
                            "A client that begins to use the new nodes later misses rows until the rebuild has ended. Convoy warns of it, but does not stop the rebuild.")),
            new StepDescription<>(
                    CheckUnusedKeyspaces.class,
                    s -> "No node of " + code(s.datacenter()) + " counts requests for "
                            + code(String.join(", ", s.keyspaces())) + " for " + DurationText.format(s.apart()) + "."
                            + s.replicated()
                                    .map(names -> " Requests for " + code(String.join(", ", names))
                                            + " cause only a warning, because the replicas exist.")
                                    .orElse(""),
                    s -> "SELECT * FROM system_views.coordinator_read_latency, twice, on every node of "
                            + s.datacenter(),
                    ClientImpact.NONE,
                    new ResidualRisk(
                            "A client that begins to read them there during the copy misses rows. Convoy warns of it.")),
            new StepDescription<>(
                    CheckConsistency.class,
                    s -> "Two samples of the request counters show no application at QUORUM, SERIAL or ALL"
                            + (s.allAtOnce()
                                    ? "."
                                    : ", and no keyspace has had lightweight transactions, except for tools and waived keyspaces."),
                    s -> "JMX org.apache.cassandra.metrics:type=ClientRequest,scope=Write-QUORUM,name=Latency Count,"
                            + " twice, on every node",
                    ClientImpact.NONE,
                    new ResidualRisk(
                            "Full table scans, which Cassandra does not count by consistency level, and jobs that run outside the samples.")),
            new StepDescription<>(
                    DeliverHints.class,
                    s -> "No node of " + code(s.datacenter())
                            + " still holds hints (writes that a node elsewhere missed).",
                    s -> "nodetool listpendinghints, on every node of " + s.datacenter(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    DecommissionNode.class,
                    s -> code(s.address()) + " has left the ring" + (s.force() ? ", with --force if needed." : "."),
                    s -> "nodetool decommission" + (s.force() ? " --force" : "") + ", on " + s.address(),
                    new ClientImpact(
                            "Nothing, once they have moved. A driver whose only contact point is an old address keeps working"
                                    + " until it restarts."),
                    ResidualRisk.NONE),
            new StepDescription<>(
                    SetReplication.class,
                    s -> code(s.keyspace()) + " is replicated as " + code(s.replication())
                            + ", and all nodes agree on it.",
                    s -> "ALTER KEYSPACE " + quoteIdentifier(s.keyspace()) + " WITH replication = "
                            + toCqlMap(s.replication()),
                    new ClientImpact(
                            "Once a keyspace is in both datacenters, every write is sent to both. LOCAL_ONE and LOCAL_QUORUM wait"
                                    + " for the local datacenter only; the only effect is the load of one more copy per write."),
                    new ResidualRisk(
                            "Clients that use QUORUM, SERIAL, ALL or ONE: these levels count replicas of both datacenters.")),
            new StepDescription<>(
                    RepairKeyspace.class,
                    s -> "The replicas of " + code(s.keyspace()) + " in " + codes(s.datacenters())
                            + " agree with each other.",
                    s -> "nodetool repair --full" + inDcOptions(s.datacenters()) + " -- " + s.keyspace(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    RepairViews.class,
                    s -> "The replicas of the materialized views of " + code(s.keyspace()) + " in "
                            + codes(s.datacenters()) + " agree with each other.",
                    s -> "nodetool repair --full" + inDcOptions(s.datacenters()) + " -- " + s.keyspace() + " VIEW",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    CheckFiles.class,
                    s -> "No data file of " + describeKeyspaces(s.keyspaces()) + " is damaged on any node of "
                            + codes(s.listDatacenters()) + ".",
                    s -> "nodetool verify --force " + String.join("; nodetool verify --force ", s.keyspaces())
                            + ", on every node of " + String.join(" and ", s.listDatacenters()),
                    new ClientImpact(
                            "Every node reads its files once from disk, one rack after the other; fewer nodes at a time while clients wait."),
                    new ResidualRisk("Tables without compression whose files were written with the damage in them.")),
            new StepDescription<>(
                    FinishTransactions.class,
                    s -> "No lightweight transaction of " + describeKeyspaces(s.keyspaces()) + " is left half done in "
                            + codes(s.datacenters()) + ".",
                    s -> "nodetool repair --paxos-only" + inDcOptions(s.datacenters())
                            + " -- KEYSPACE (before Cassandra 4.1: a read at LOCAL_SERIAL of each partition with a proposal in system.paxos)",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    PauseRepairs.class,
                    s -> "Reaper has paused its schedules and repairs of this cluster.",
                    s -> "PUT $REAPER/repair_schedule/ID?state=PAUSED, for each schedule of the cluster",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    AddReaperSeeds.class,
                    s -> "Reaper has been offered a node of " + code(s.datacenter()) + " as a seed.",
                    s -> "PUT $REAPER/cluster/NAME?seedHost=ADDRESS with a node of " + s.datacenter(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    ResumeRepairs.class,
                    s -> "Reaper repairs this cluster again as before, and finds it by nodes of " + code(s.datacenter())
                            + ".",
                    s -> "PUT $REAPER/cluster/NAME?seedHost=ADDRESS with a node of " + s.datacenter()
                            + "; PUT $REAPER/repair_schedule/ID?state=ACTIVE",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    FreezeSchema.class,
                    s -> "No permit is open, and every node of " + codes(s.datacenters())
                            + " refuses drops and truncations as far as its version can.",
                    s -> "JMX org.apache.cassandra.db:type=Guardrails DropTruncateTableEnabled=false, on every node"
                            + " (before Cassandra 4.1: REVOKE DROP from every role)",
                    new ClientImpact(
                            "DROP is refused until the schema is released. From 4.1 so is TRUNCATE, and on 5.0 ALTER TABLE."
                                    + " Reads, writes and CREATE TABLE keep"
                                    + " working. Jobs that ask Convoy for a permit wait automatically."),
                    new ResidualRisk(
                            "Drops by superusers during the freeze, and by any client where there is no authentication: Cassandra's"
                                    + " guardrails do not apply to them. Before 4.1, also every TRUNCATE.")),
            new StepDescription<>(
                    ReleaseSchema.class,
                    s ->
                            "DROP, TRUNCATE and ALTER TABLE are allowed again, with each node's original settings and each role's permissions.",
                    s -> "JMX org.apache.cassandra.db:type=Guardrails DropTruncateTableEnabled=true, on every node"
                            + " (before Cassandra 4.1: GRANT DROP as it was)",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    RebuildDatacenter.class,
                    step -> step.split()
                            .map(s -> "Every node of " + code(s.datacenter())
                                    + " has copied every range that it owns of "
                                    + describeKeyspaces(s.keyspaces()) + " from " + code(s.source()) + ", at most "
                                    + s.concurrency()
                                    + " at a time"
                                    + s.bytesPerSecond()
                                            .map(rate ->
                                                    ", with " + new ByteSize(rate) + " a second from each source node")
                                            .orElse("")
                                    + s.longestFreeze()
                                            .map(longest -> ", pausing for schema changes at least every "
                                                    + DurationText.format(longest))
                                            .orElse("")
                                    + ".")
                            .collect(Collectors.joining(" ")),
                    step -> step.split()
                                    .map(s ->
                                            "nodetool rebuild --keyspace KEYSPACE --tokens RANGE --sources OLD_REPLICA -- "
                                                    + s.source() + ", for every range of every node of "
                                                    + s.datacenter())
                                    .collect(Collectors.joining("; "))
                            + ", with a different old replica for each new replica of a range",
                    new ClientImpact(
                            "The source nodes send all their data once, limited by Cassandra's stream throughput. Expect a few"
                                    + " percent more latency where disks are already busy."),
                    new ResidualRisk(
                            "Rows that were never on a quorum of the source. If clients write at LOCAL_ONE, ONE or ANY, repair the source"
                                    + " first.")),
            new StepDescription<>(
                    VerifyDatacenter.class,
                    s -> s.purpose() == VerifyDatacenter.Purpose.REPEAT
                            ? "Writes to " + codes(s.keyspaces()) + " that may have been missed between "
                                    + code(s.source()) + " and " + code(s.datacenter()) + " are checked."
                            : "Rows of " + codes(s.keyspaces()) + " in "
                                    + code(s.datacenter()) + " are compared with " + code(s.source())
                                    + s.percent()
                                            .map(CassandraStepDescriptions::describeSamples)
                                            .orElse("") + ".",
                    s -> s.purpose() == VerifyDatacenter.Purpose.REPEAT
                            ? "nodetool repair --full --pull --in-hosts NODE,SOURCE -st START -et END -- KEYSPACE, for each range of each node that stays"
                            : "nodetool tablestats KEYSPACE, and the same SELECT at LOCAL_QUORUM in both datacenters",
                    new ClientImpact(
                            "A sample only reads rows. In a pass, every node reads its data once to build Merkle trees, and only differences are streamed."),
                    ResidualRisk.NONE),
            new StepDescription<>(
                    TakeSnapshot.class,
                    s -> "Every node of " + code(s.datacenter()) + " has a snapshot of all keyspaces.",
                    s -> "nodetool snapshot, on every node of " + s.datacenter(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    ForgetRebuild.class,
                    s -> "No node of " + code(s.datacenter()) + " keeps its list of copied ranges.",
                    s -> "DELETE FROM system.available_ranges_v2 WHERE keyspace_name = '…', on every node of "
                            + s.datacenter(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE));

    private CassandraStepDescriptions() {}

    private static String describeKeyspaces(List<String> keyspaces) {
        return keyspaces.isEmpty() ? "all keyspaces" : codes(keyspaces);
    }

    /**
     * Returns the part of a data comparison's description that lists the keyspaces of which only a sample is compared,
     * each with its percentage.
     */
    private static String describeSamples(Map<String, Integer> percentByKeyspace) {
        return percentByKeyspace.entrySet().stream()
                .map(keyspace -> keyspace.getValue() + " % of " + code(keyspace.getKey()))
                .collect(Collectors.joining(", ", ". The sample is ", ""));
    }

    private static String describeNodesPerRack(Map<String, Integer> nodesPerRack) {
        List<String> racks = nodesPerRack.entrySet().stream()
                .map(rack -> rack.getValue() + " in " + code(rack.getKey()))
                .toList();
        return String.join(", ", racks);
    }

    private static String quoteIdentifier(String name) {
        return name.matches("[a-z][a-z0-9_]*") ? name : '"' + name.replace("\"", "\"\"") + '"';
    }

    private static String toCqlMap(Replication replication) {
        return replication.factors().entrySet().stream()
                .map(factor -> ", '" + factor.getKey() + "': " + factor.getValue())
                .collect(Collectors.joining("", "{'class': '" + replication.strategy() + "'", "}"));
    }

    private static String inDcOptions(List<String> datacenters) {
        return datacenters.stream().map(name -> " --in-dc " + name).collect(Collectors.joining());
    }
}
