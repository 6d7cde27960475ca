package io.convoy.plan.form;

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
import io.convoy.plan.model.KafkaStep.CheckPartitions;
import io.convoy.plan.model.KafkaStep.JoinBrokers;
import io.convoy.plan.model.KafkaStep.LeaveBrokers;
import io.convoy.plan.model.KafkaStep.MeasureOffsets;
import io.convoy.plan.model.KafkaStep.MoveControllers;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import io.convoy.plan.model.KafkaStep.NameClients;
import io.convoy.plan.model.KafkaStep.UpgradeQuorum;
import io.convoy.plan.model.Replication;
import io.convoy.plan.model.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What somebody types who has to go on without Convoy: the commands of the software itself that bring about what a step names.
 * {@code $BROKERS} stands for the cluster's bootstrap servers, {@code $dc_old} for those of one datacenter where there are two
 * clusters, {@code $OLD} and {@code $NEW} for {@code --context … --namespace …} of the two Kubernetes clusters.
 */
final class HandCommands {

    static final String KAFKA = " --bootstrap-server $BROKERS ";
    private static final Map<Class<? extends Step>, Function<Step, String>> COMMANDS = new HashMap<>();

    static {
        say(
                EnsureSuperuser.class,
                s -> "CREATE ROLE IF NOT EXISTS " + quoted(s.role())
                        + " WITH SUPERUSER = true AND LOGIN = true AND PASSWORD = '…'");
        say(DropSuperuser.class, s -> "DROP ROLE IF EXISTS " + quoted(s.role()));
        say(
                SetReplication.class,
                s -> "ALTER KEYSPACE " + quoted(s.keyspace()) + " WITH replication = " + cql(s.replication()));
        say(RepairViews.class, s -> "nodetool repair --full" + in(s.datacenters()) + " -- " + s.keyspace() + " VIEW");
        say(
                CheckConsistency.class,
                s -> "JMX org.apache.cassandra.metrics:type=ClientRequest,scope=Write-QUORUM,name=Latency Count,"
                        + " twice, on every node");
        say(
                CheckFiles.class,
                s -> "nodetool verify --force " + String.join("; nodetool verify --force ", s.keyspaces())
                        + ", on every node of " + s.datacenter());
        say(FinishTransactions.class, s -> "nodetool repair --paxos-only" + in(s.datacenters()) + " -- KEYSPACE");
        say(PauseRepairs.class, s -> "PUT $REAPER/repair_schedule/ID?state=PAUSED, for each schedule of the cluster");
        say(
                ResumeRepairs.class,
                s -> "PUT $REAPER/cluster/NAME?seedHost=ADDRESS with a node of " + s.datacenter()
                        + "; PUT $REAPER/repair_schedule/ID?state=ACTIVE");
        say(DeliverHints.class, s -> "nodetool listpendinghints, on every node of " + s.datacenter());
        say(RepairKeyspace.class, s -> "nodetool repair --full" + in(s.datacenters()) + " -- " + s.keyspace());
        say(Preflight.class, s -> "nodetool status; nodetool describecluster; nodetool netstats, on every node");
        say(
                VerifySettings.class,
                s -> "SELECT * FROM system_views.settings, on every node of " + s.datacenter() + " and one of "
                        + s.source());
        say(CheckOwnership.class, s -> "nodetool status KEYSPACE");
        say(
                ExtendRoles.class,
                s -> "ALTER ROLE … WITH ACCESS TO DATACENTERS {'" + s.source() + "', '" + s.datacenter()
                        + "'}, for each role that system_auth.network_permissions limits to " + s.source());
        say(
                RestrictRoles.class,
                s -> "ALTER ROLE … WITH ACCESS TO DATACENTERS {'" + s.source() + "'}, for each role that was extended");
        say(CheckSeeds.class, s -> "nodetool reloadseeds; grep auto_bootstrap cassandra.yaml, on every node");
        say(JoinDatacenter.class, s -> "nodetool status; nodetool describecluster");
        say(LeaveDatacenter.class, s -> "nodetool decommission, on each node of " + s.datacenter() + ", one at a time");
        say(
                FreezeSchema.class,
                s -> "JMX org.apache.cassandra.db:type=Guardrails DropTruncateTableEnabled=false, on every node"
                        + " (Cassandra 4.1 and later)");
        say(
                ReleaseSchema.class,
                s -> "JMX org.apache.cassandra.db:type=Guardrails DropTruncateTableEnabled=true, on every node"
                        + " (Cassandra 4.1 and later)");
        say(
                RebuildDatacenter.class,
                s -> (s.keyspaces().isEmpty() ? List.of("KEYSPACE") : s.keyspaces())
                                .stream()
                                        .map(keyspace ->
                                                "nodetool rebuild --keyspace " + keyspace + " -- " + s.source())
                                        .collect(Collectors.joining("; "))
                        + ", on every node of " + s.datacenter());
        say(
                VerifyDatacenter.class,
                s -> "nodetool repair --full --preview" + in(List.of(s.source(), s.datacenter())) + " -- KEYSPACE");
        say(
                CheckEmptyDatacenter.class,
                s -> "SELECT * FROM system_views.coordinator_read_latency, on every node of " + s.datacenter());
        say(ProveNoClients.class, s -> "nodetool clientstats --all, on every node of " + s.datacenter());
        say(
                DecommissionNode.class,
                s -> "nodetool decommission" + (s.force() ? " --force" : "") + ", on " + s.address());
        say(
                ForgetRebuild.class,
                s -> "DELETE FROM system.available_ranges_v2 WHERE keyspace_name = '…', on every node of "
                        + s.datacenter());
        say(CheckPartitions.class, s -> "kafka-topics.sh" + KAFKA + "--describe --under-replicated-partitions");
        say(
                JoinBrokers.class,
                s -> "kafka-configs.sh" + KAFKA
                        + "--describe --all --entity-type brokers --entity-name N, for an old broker and each new one");
        say(
                MovePartitions.class,
                s -> "kafka-reassign-partitions.sh" + KAFKA + "--generate --topics-to-move-json-file topics.json"
                        + " --broker-list " + numbers(s.destination())
                        + "; then --execute --reassignment-json-file plan.json"
                        + s.throttleBytesPerSecond()
                                .map(rate -> " --throttle " + rate)
                                .orElse("")
                        + ", then --verify until no reassignment is in progress");
        say(
                LeaveBrokers.class,
                s -> s.zookeeper().orElse(false)
                        ? "zookeeper-shell.sh HOST:PORT/CHROOT ls /brokers/ids; a broker's entry disappears when it stops"
                        : "kafka-cluster.sh unregister" + KAFKA + "--id N, for each of "
                                + numbers(s.brokers().stream()
                                        .map(broker -> broker.id())
                                        .toList()));
        say(
                NameClients.class,
                s -> "kafka-configs.sh" + KAFKA + "--alter --entity-type clients --entity-name convoy --"
                        + (s.named() ? "add-config request_percentage=1000000" : "delete-config request_percentage"));
        say(
                MeasureOffsets.class,
                s -> "kafka-get-offsets.sh" + KAFKA + "--time earliest, then --time latest; kafka-consumer-groups.sh"
                        + KAFKA + "--describe --all-groups");
        say(UpgradeQuorum.class, s -> "kafka-features.sh" + KAFKA + "upgrade --feature kraft.version=1");
        say(MoveControllers.class, s -> "kafka-metadata-quorum.sh" + KAFKA + "add-controller | remove-controller");
        TwoClusterCommands.add();
        ZooKeeperCommands.add();
        KubernetesCommands.add();
    }

    private HandCommands() {}

    /** Empty for steps that only people or Convoy itself can take. */
    static Optional<String> of(Step step) {
        return Optional.ofNullable(COMMANDS.get(step.getClass())).map(command -> command.apply(step));
    }

    static <S extends Step> void say(Class<S> kind, Function<S, String> command) {
        COMMANDS.put(kind, step -> command.apply(kind.cast(step)));
    }

    private static String quoted(String name) {
        return name.matches("[a-z][a-z0-9_]*") ? name : '"' + name.replace("\"", "\"\"") + '"';
    }

    private static String cql(Replication replication) {
        return replication.factors().entrySet().stream()
                .map(factor -> ", '" + factor.getKey() + "': " + factor.getValue())
                .collect(Collectors.joining("", "{'class': '" + replication.strategy() + "'", "}"));
    }

    private static String in(List<String> datacenters) {
        return datacenters.stream().map(name -> " --in-dc " + name).collect(Collectors.joining());
    }

    private static String numbers(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
