package io.convoy.plan.form;

import io.convoy.base.ByteSize;
import io.convoy.base.DurationWords;
import io.convoy.plan.model.CassandraStep.CheckConsistency;
import io.convoy.plan.model.CassandraStep.CheckEmptyDatacenter;
import io.convoy.plan.model.CassandraStep.CheckFiles;
import io.convoy.plan.model.CassandraStep.CheckOwnership;
import io.convoy.plan.model.CassandraStep.CheckSeeds;
import io.convoy.plan.model.CassandraStep.DecommissionNode;
import io.convoy.plan.model.CassandraStep.DeliverHints;
import io.convoy.plan.model.CassandraStep.DropSuperuser;
import io.convoy.plan.model.CassandraStep.EnsureSuperuser;
import io.convoy.plan.model.CassandraStep.ExtendRoles;
import io.convoy.plan.model.CassandraStep.FinishTransactions;
import io.convoy.plan.model.CassandraStep.ForgetRebuild;
import io.convoy.plan.model.CassandraStep.FreezeSchema;
import io.convoy.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.plan.model.CassandraStep.PauseRepairs;
import io.convoy.plan.model.CassandraStep.Preflight;
import io.convoy.plan.model.CassandraStep.ProveNoClients;
import io.convoy.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.plan.model.CassandraStep.ReleaseSchema;
import io.convoy.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.plan.model.CassandraStep.RepairViews;
import io.convoy.plan.model.CassandraStep.RestrictRoles;
import io.convoy.plan.model.CassandraStep.ResumeRepairs;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.plan.model.CassandraStep.VerifySettings;
import io.convoy.plan.model.GeneralStep.Gate;
import io.convoy.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.plan.model.GeneralStep.Pretend;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.GeneralStep.Webhook;
import io.convoy.plan.model.KafkaStep.CheckPartitions;
import io.convoy.plan.model.KafkaStep.JoinBrokers;
import io.convoy.plan.model.KafkaStep.LeaveBrokers;
import io.convoy.plan.model.KafkaStep.LeaveClients;
import io.convoy.plan.model.KafkaStep.MeasureOffsets;
import io.convoy.plan.model.KafkaStep.MoveControllers;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import io.convoy.plan.model.KafkaStep.NameClients;
import io.convoy.plan.model.KafkaStep.UpgradeQuorum;
import io.convoy.plan.model.PlannedBroker;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Every kind of step in the words of a reviewer: the state that it brings about, what clients feel, what it cannot do. */
final class StepGlossary {

    private static final Map<Class<? extends Step>, Entry> ENTRIES = new HashMap<>();

    /** What is said of one kind of step. */
    private record Entry(Function<Step, String> words, Optional<String> felt, Optional<String> beyond) {}

    static {
        cassandraNodes();
        cassandraData();
        kafka();
        ZooKeeperGlossary.add();
        TwoClusterGlossary.add();
        KubernetesGlossary.add();
        general();
    }

    private StepGlossary() {}

    /** The state that the step names, as a sentence. */
    static String words(Step step) {
        return entry(step).words().apply(step);
    }

    /** What clients notice of steps of this kind. */
    static Optional<String> felt(Step step) {
        return entry(step).felt();
    }

    /** What steps of this kind cannot protect from. */
    static Optional<String> beyond(Step step) {
        return entry(step).beyond();
    }

    private static Entry entry(Step step) {
        Entry entry = ENTRIES.get(step.getClass());
        if (entry == null) {
            throw new IllegalStateException("The glossary does not know the step '" + step.tag() + "'");
        }
        return entry;
    }

    private static void cassandraNodes() {
        say(
                Preflight.class,
                s -> "No blocker was found for adding " + code(s.target()) + " next to " + code(s.source()) + ".");
        say(
                EnsureSuperuser.class,
                s -> "The superuser " + code(s.role()) + " exists; its password is in " + code(s.password()) + ".");
        say(DropSuperuser.class, s -> "The role " + code(s.role()) + " no longer exists.");
        say(
                JoinDatacenter.class,
                s -> "Every node of " + code(s.datacenter()) + " is up and normal in its rack ("
                        + counted(s.nodesPerRack()) + "), and all nodes agree on one schema.",
                "Drivers learn about the new nodes. A driver with a local datacenter sends them no request. One without, such as gocql by default, does: change it first.",
                "While a datacenter leaves, in a rollback too, Cassandra cannot write roles and rights, so CREATE TABLE and"
                        + " DROP TABLE fail after they have taken effect. Convoy waits for open permits first, and grants"
                        + " none until the datacenter is out of system_auth. Pause jobs that make such changes without a permit.");
        say(
                VerifySettings.class,
                s -> (s.beforeRoles()
                                ? "Every node of " + code(s.datacenter()) + " asks for a login, or else has"
                                : "Every node of " + code(s.datacenter()) + " has")
                        + " the settings of " + code(s.source())
                        + " and of the plan, wherever a difference would lose data, open access or break clients"
                        + (s.chosen().isEmpty() ? "." : ". Chosen on purpose: " + settings(s.chosen()) + "."),
                "",
                "A new node that starts without authentication: it is open from its start until it is stopped. Passwords,"
                        + " certificates, JVM options and the access to JMX are not compared.");
        say(
                CheckOwnership.class,
                s -> "With a replication factor of " + s.replicas() + ", no node of " + code(s.datacenter())
                        + " owns over a quarter more than its racks make necessary. Or a person has accepted the imbalance.");
        say(
                ExtendRoles.class,
                s -> "Every role with `ACCESS TO DATACENTERS` that names " + code(s.source()) + " also has "
                        + code(s.datacenter()) + ".");
        say(
                RestrictRoles.class,
                s -> "No role with `ACCESS TO DATACENTERS` that names " + code(s.source()) + " has "
                        + code(s.datacenter()) + ".");
        say(
                CheckSeeds.class,
                s ->
                        "Every node has a seed that is still in the ring, or a person has accepted that it has none. The evidence"
                                + " lists the seeds and the `auto_bootstrap` that are left to change.");
        say(LeaveDatacenter.class, s -> "No node of " + code(s.datacenter()) + " is in the ring.");
        say(
                ProveNoClients.class,
                s -> "For " + DurationWords.of(s.apart()) + " no node of " + code(s.datacenter())
                        + " has counted a request for an application's table, and no client was seen connected, except for tools and waived clients"
                        + (s.allowsIdlePools().orElse(false)
                                ? ", and idle pools of drivers that connect to all nodes."
                                : "."),
                "",
                "A client that was switched off during the check and comes back with the old addresses.");
        say(
                CheckEmptyDatacenter.class,
                s -> "No node of " + code(s.datacenter())
                        + " counts requests for an application's table, except those of waived clients.",
                "",
                "A client that begins to use the new nodes later misses rows until the rebuild has ended. Convoy warns of it, but does not stop the rebuild.");
        say(
                CheckConsistency.class,
                s -> "Two samples of the request counters show no application at QUORUM, SERIAL or ALL"
                        + (s.allAtOnce()
                                ? "."
                                : ", and no keyspace has had lightweight transactions, except for tools and waived keyspaces."),
                "",
                "Full table scans, which Cassandra does not count by consistency level, and jobs that run outside the samples.");
        say(
                DeliverHints.class,
                s -> "No node of " + code(s.datacenter())
                        + " still holds hints (writes that a node elsewhere missed).");
        say(
                DecommissionNode.class,
                s -> code(s.address()) + " has left the ring" + (s.force() ? ", with --force if needed." : "."),
                "Nothing, once they have moved. A driver whose only contact point is an old address keeps working"
                        + " until it restarts.",
                "");
    }

    private static void cassandraData() {
        say(
                SetReplication.class,
                s -> code(s.keyspace()) + " is replicated as " + code(s.replication()) + ", and all nodes agree on it.",
                "Once a keyspace is in both datacenters, every write is sent to both. LOCAL_ONE and LOCAL_QUORUM wait"
                        + " for the local datacenter only; the only effect is the load of one more copy per write.",
                "Clients that use QUORUM, SERIAL, ALL or ONE: these levels count replicas of both datacenters.");
        say(
                RepairKeyspace.class,
                s -> "The replicas of " + code(s.keyspace()) + " in " + codes(s.datacenters())
                        + " agree with each other.");
        say(
                RepairViews.class,
                s -> "The replicas of the materialized views of " + code(s.keyspace()) + " in " + codes(s.datacenters())
                        + " agree with each other.");
        say(
                CheckFiles.class,
                s -> "No data file of " + keyspaces(s.keyspaces()) + " is damaged on any node of "
                        + code(s.datacenter()) + ".",
                "Every node reads its files once from disk, one rack after the other; fewer nodes at a time while clients wait.",
                "Tables without compression whose files were written with the damage in them.");
        say(
                FinishTransactions.class,
                s -> "No lightweight transaction of " + keyspaces(s.keyspaces()) + " is left half done in "
                        + codes(s.datacenters()) + ".");
        say(PauseRepairs.class, s -> "Reaper has paused its schedules and repairs of this cluster.");
        say(
                ResumeRepairs.class,
                s -> "Reaper repairs this cluster again as before, and finds it by nodes of " + code(s.datacenter())
                        + ".");
        say(
                FreezeSchema.class,
                s -> "No table can be dropped or truncated on any node of " + codes(s.datacenters())
                        + ", and no permit to do so is open.",
                "DROP and TRUNCATE are refused until the schema is released, and on 5.0 so is ALTER TABLE."
                        + " Reads, writes and CREATE TABLE keep"
                        + " working. Jobs that ask Convoy for a permit wait automatically.",
                "Drops by superusers during the freeze, and by any client where there is no authentication: Cassandra's"
                        + " guardrails do not apply to them.");
        say(
                ReleaseSchema.class,
                s -> "DROP, TRUNCATE and ALTER TABLE are allowed again, with each node's original settings.");
        say(
                RebuildDatacenter.class,
                s -> "Every node of " + code(s.datacenter()) + " has copied every range that it owns of "
                        + keyspaces(s.keyspaces()) + " from " + code(s.source()) + ", at most " + s.concurrency()
                        + " at a time"
                        + s.bytesPerSecond()
                                .map(rate -> ", with " + new ByteSize(rate) + " a second from each source node")
                                .orElse("")
                        + ".",
                "The source nodes send all their data once, limited by Cassandra's stream throughput. Expect a few"
                        + " percent more latency where disks are already busy.",
                "Rows that were never on a quorum of the source. If clients write at ONE or ANY, repair the source"
                        + " first.");
        say(
                VerifyDatacenter.class,
                s -> "A quorum read of " + codes(s.keyspaces()) + " returns the same data in " + code(s.datacenter())
                        + " as in " + code(s.source())
                        + (s.standstill().orElse(false) ? "" : ", materialized views included")
                        + s.percent().map(StepGlossary::samples).orElse("")
                        + (s.again().orElse(false)
                                ? ". Only ranges with a replica that may have missed a write since the last comparison"
                                        + " are compared."
                                : "."),
                "Every node reads its data once to build Merkle trees, as for a repair.",
                "");
        say(ForgetRebuild.class, s -> "No node of " + code(s.datacenter()) + " keeps its list of copied ranges.");
    }

    private static void kafka() {
        say(
                CheckPartitions.class,
                s -> "Every partition on " + numbered(s.source()) + " has a leader and enough in-sync replicas, and no"
                        + " reassignment is in progress.");
        say(
                JoinBrokers.class,
                s -> "The brokers " + brokers(s.brokers()) + " of " + code(s.datacenter())
                        + " are up, each in its planned rack, and their effective settings match those of the old"
                        + " brokers and of this plan.");
        say(
                LeaveBrokers.class,
                s -> "The brokers " + brokers(s.brokers()) + " of " + code(s.datacenter())
                        + " are no longer registered.");
        say(
                MovePartitions.class,
                s -> "Every replica of every partition is on " + numbered(s.destination()) + " and none on "
                        + numbered(s.source())
                        + ", all in sync. Each broker copies up to " + s.batch() + " partitions at a time; "
                        + (s.crossesOnce()
                                ? "each partition crosses the link once."
                                : "each replica is copied on its own.")
                        + s.throttleBytesPerSecond().map(StepGlossary::throttle).orElse(""),
                "Producers with acks=all wait at each leader change: up to about half a second if the brokers'"
                        + " replica.fetch.backoff.ms is 50, one to three seconds with Kafka's default of 1000.",
                "Records of producers with acks=1 or acks=0: a leader change can lose them without an error. Duplicates"
                        + " from retries of producers without idempotence. Reassignments started by others meanwhile: the move"
                        + " pauses until they have ended.");
        say(
                MeasureOffsets.class,
                s -> "The offset ranges and in-sync replicas of the topics and the committed offsets of the groups"
                        + (s.datacenters().isEmpty() ? "" : " in " + codes(s.datacenters()))
                        + (s.baseline() ? " are recorded." : " are recorded next to those from before the move."));
        say(
                NameClients.class,
                s -> s.named()
                        ? "Brokers count requests per client id. This needs a client quota: Convoy sets one for its"
                                + " own client id only, so high that it is never reached."
                        : "Convoy's client quota is removed.");
        say(
                LeaveClients.class,
                s -> "No client was seen at the brokers " + brokers(s.brokers()) + " of " + code(s.datacenter())
                        + ", and for " + DurationWords.of(s.quiet())
                        + " no group member or producer id from the start of this step"
                        + " was active. Or an operator has waived or confirmed the remaining clients.",
                "Each client's owner restarts it once with bootstrap servers that stay. Convoy restarts no client.",
                "A client that is switched off during this step and comes back with the old addresses. A producer"
                        + " without idempotence or with transactions, or a consumer without a group, that was never restarted and sends the old"
                        + " brokers no request.");
        say(
                UpgradeQuorum.class,
                s -> "The quorum is dynamic (`kraft.version` 1): its voters can be changed while it runs.",
                "",
                "Going back to a static quorum: Kafka does not support it, and a rollback does not need it.");
        say(MoveControllers.class, s -> "The quorum's voters are exactly the controllers " + s.voters() + ".");
    }

    private static String throttle(long bytesPerSecond) {
        return " No broker sends or receives more than "
                + new ByteSize(bytesPerSecond) + " a second between the two sides, unless clients write as fast. The"
                + " throttle is removed at the end.";
    }

    private static String keyspaces(List<String> keyspaces) {
        return keyspaces.isEmpty() ? "all keyspaces" : codes(keyspaces);
    }

    /** How much of which keyspaces. */
    private static String samples(Map<String, Integer> percent) {
        return percent.entrySet().stream()
                .map(keyspace -> keyspace.getValue() + " % of " + code(keyspace.getKey()))
                .collect(Collectors.joining(", ", "; only samples are compared of some: ", ""));
    }

    /** A sketch does not know the numbers of brokers that run already. */
    private static String numbered(List<Integer> brokers) {
        return brokers.isEmpty() ? "the current brokers" : "brokers " + brokers;
    }

    static String brokers(List<PlannedBroker> brokers) {
        return brokers.isEmpty()
                ? "that run now"
                : codes(brokers.stream()
                        .map(broker -> broker.id() + " " + broker.node())
                        .toList());
    }

    private static void general() {
        say(Gate.class, s -> "A person has answered yes to: *" + s.question() + "*");
        say(
                Webhook.class,
                s -> "The webhook of " + code(s.url()) + " was asked to " + s.purpose() + " and reported success.",
                "Whatever the webhook does to them; Convoy does not know it.",
                "");
        say(
                PointOfNoReturn.class,
                s -> "A person has confirmed: *" + s.statement() + "*",
                "",
                "Going back after the point of no return. Mistakes of people and programs, which reach both"
                        + " datacenters: keep your backups.");
        say(
                ProvisionNodes.class,
                s -> names(s.nodes()) + " run " + s.software() + " " + s.version() + " in " + code(s.datacenter())
                        + ", with " + settings(s.settings()) + "."
                        + s.nodeSettings().orElse(Map.of()).entrySet().stream()
                                .map(own -> " " + code(own.getKey()) + " also has " + settings(own.getValue()) + ".")
                                .collect(Collectors.joining()));
        say(
                Pretend.class,
                s -> "Nothing is changed: Convoy waits for " + DurationWords.of(s.lasting()) + " instead of " + s.work()
                        + ".");
        say(
                RetireNodes.class,
                s -> names(s.nodes()) + " of " + code(s.datacenter()) + " are deleted, with their data.");
    }

    static <S extends Step> void say(Class<S> kind, Function<S, String> words) {
        say(kind, words, "", "");
    }

    static <S extends Step> void say(Class<S> kind, Function<S, String> words, String felt, String beyond) {
        ENTRIES.put(kind, new Entry(step -> words.apply(kind.cast(step)), optional(felt), optional(beyond)));
    }

    private static Optional<String> optional(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static String counted(Map<String, Integer> perRack) {
        List<String> racks = perRack.entrySet().stream()
                .map(rack -> rack.getValue() + " in " + code(rack.getKey()))
                .toList();
        return String.join(", ", racks);
    }

    private static String names(List<PlannedNode> nodes) {
        return codes(nodes.stream()
                .map(node -> Stream.of(Optional.of(node.name()), node.address(), node.nodeSize())
                        .flatMap(Optional::stream)
                        .distinct()
                        .collect(Collectors.joining(" ")))
                .toList());
    }

    static String settings(Map<String, String> settings) {
        return codes(settings.entrySet().stream().map(Object::toString).toList());
    }

    static String codes(List<String> names) {
        return String.join(", ", names.stream().map(StepGlossary::code).toList());
    }

    static String code(Object value) {
        return "`" + value + "`";
    }
}
