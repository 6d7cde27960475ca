package io.convoy.engine.cassandra.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.SampleTopologyBuilder;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologyYaml;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PreflightChecksTest {

    private static final List<String> REMINDERS =
            List.of("settings", "seeds", "quiet time", "deleted rows", "stale rows");

    @Test
    void aHealthyRingHasNoBlockers() {
        assertThat(found(SampleTopologyBuilder.healthy(), TestClusters.orders()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3.11.19, true, 1", "3.11.19, false, 0", "4.0.19, true, 0"})
    void globalReadRepairIsReportedWhereItHasAnEffect(String version, boolean isSet, int findings) {
        SampleTopologyBuilder ring = allRun(version)
                .withKeyspaces(new Keyspace(
                        "shop",
                        TestClusters.perDatacenter("dc_old", 3),
                        List.of(new Keyspace.Table("carts", 864_000, false, false, isSet))));

        assertThat(found(ring, TestClusters.orders()))
                .filteredOn(finding -> finding.message().contains("read_repair_chance of carts"))
                .hasSize(findings);
    }

    @ParameterizedTest
    @CsvSource({
        "true, 100MiB, BLOCKER",
        "true, 149MiB, WARNING",
        "true, 150MiB,",
        "false, 1000MiB, BLOCKER",
        "false, 2GiB,"
    })
    void theDeclaredDisksMustHoldTheObservedOrDeclaredData(boolean isObserved, String disk, Severity expected) {
        CassandraCluster cluster = TestClusters.orders(new TargetDatacenter(
                TestClusters.targetInRacks(1, 1, 1).datacenter(),
                Optional.of("dc_old"),
                Optional.of(ByteSize.parse(disk))));
        Optional<Topology> ring = Optional.of(TestClusters.ring()).filter(ignored -> isObserved);

        assertThat(new PreflightChecks(TestClusters.POLICY)
                        .collectFindings(CassandraClusterMigration.of(cluster, ring)))
                .filteredOn(finding -> finding.message().contains("diskSize"))
                .extracting(Finding::severity)
                .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
    }

    @Test
    void fewerReplicasNeedLessDiskSpace() {
        Topology ring = TopologyYaml.replace(
                SampleTopologyBuilder.healthy().build(), "sizeByKeyspace: {}", "sizeByKeyspace: {shop: 300MiB}");

        assertThat(CassandraClusterMigration.of(TestClusters.orders(TestClusters.targetInOneRack(2)), Optional.of(ring))
                        .firstMigration()
                        .volume()
                        .estimateBytesPerTargetNode())
                .isEqualTo(ByteSize.parse("100MiB").bytes());
    }

    @ParameterizedTest
    @CsvSource({"0, 10", "25, 52"})
    void theSuggestedGraceOutlastsTheMove(int moveDays, int graceDays) {
        assertThat(KeyspaceChecks.suggestGcGrace(Duration.ofDays(moveDays))).hasDays(graceDays);
    }

    @Test
    void theAdviceToUseALocalLevelNamesItsPrecondition() {
        SampleTopologyBuilder ring =
                SampleTopologyBuilder.healthy().withRequestRates(Map.of("127.0.1.1", Map.of("Write-QUORUM", 60L)));

        assertThat(found(ring, TestClusters.orders()))
                .extracting(Finding::remedy)
                .singleElement()
                .asString()
                .contains("LOCAL_QUORUM", "one datacenter");
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 3", "6, 3"})
    void onlyTheNewDatacenterGetsMoreReplicasOfTheRoles(int newNodes, int newReplicas) {
        Topology ring = SampleTopologyBuilder.healthy()
                .withKeyspaces(
                        TestClusters.keyspace("system_auth", TestClusters.simpleReplication(1)),
                        TestClusters.keyspace("shop", TestClusters.simpleReplication(1)))
                .build();
        CassandraCluster cluster = TestClusters.orders(TestClusters.targetInOneRack(newNodes));

        assertThat(CassandraClusterMigration.of(cluster, Optional.of(ring))
                        .firstMigration()
                        .keyspaces())
                .extracting(KeyspaceMigration::expandedReplication)
                .containsExactly(
                        TestClusters.perDatacenter("dc_old", 1, "dc_new", newReplicas),
                        TestClusters.perDatacenter("dc_old", 1, "dc_new", 1));
    }

    @Test
    void everyMoveHasRemindersAboutHostSettingsAndTheRemainingRole() {
        assertThat(judge(SampleTopologyBuilder.healthy(), TestClusters.orders()))
                .allMatch(finding -> finding.severity()
                        == (finding.subject().equals("quiet time") ? Severity.WARNING : Severity.NOTE))
                .extracting(Finding::subject)
                .containsExactly("quiet time", "deleted rows", "settings", "seeds", "roles", "stale rows");
    }

    static Stream<Arguments> spoiled() {
        return Stream.of(
                spoiled(
                        "a node is down",
                        SampleTopologyBuilder.healthy().changeMember("127.0.1.2", member -> member.markDown()),
                        Severity.BLOCKER,
                        "node 127.0.1.2",
                        "It is down.",
                        "gone for good, replace it or, if the other nodes can hold all replicas, run 'nodetool removenode host-127.0.1.2'"),
                spoiled(
                        "a node is leaving",
                        SampleTopologyBuilder.healthy().changeMember("127.0.1.3", member -> member.withMode("LEAVING")),
                        Severity.BLOCKER,
                        "node 127.0.1.3",
                        "Its mode is LEAVING, not NORMAL.",
                        "Wait until it is NORMAL"),
                spoiled(
                        "a node's JMX does not answer",
                        SampleTopologyBuilder.healthy()
                                .changeMember("127.0.1.3", member -> member.withMode("UNREACHABLE")),
                        Severity.BLOCKER,
                        "node 127.0.1.3",
                        "It is up, but its JMX does not answer Convoy.",
                        "Open its JMX port to Convoy"),
                spoiled(
                        "there are several schema versions",
                        SampleTopologyBuilder.healthy().addSchemaVersion("v2", "127.0.1.10", "127.0.1.9"),
                        Severity.BLOCKER,
                        "schema",
                        "The nodes hold 2 schema versions: v1 on 127.0.1.1, 127.0.1.2, 127.0.1.3; v2 on 127.0.1.9,"
                                + " 127.0.1.10.",
                        "Plan again in a minute. If they still differ"),
                spoiled(
                        "a repair is running",
                        SampleTopologyBuilder.healthy()
                                .changeMember("127.0.1.1", member -> member.withActivities("Repair")),
                        Severity.BLOCKER,
                        "node 127.0.1.1",
                        "It is busy: Repair.",
                        "pause what starts it (such as Reaper's schedules)"),
                spoiled(
                        "a rebuild is running",
                        SampleTopologyBuilder.healthy()
                                .changeMember("127.0.1.1", member -> member.withActivities("Rebuild", "Rebuild")),
                        Severity.BLOCKER,
                        "node 127.0.1.1",
                        "It is busy: Rebuild.",
                        "Wait until it ends, or stop it"),
                spoiled(
                        "the source is not in the ring",
                        SampleTopologyBuilder.healthy()
                                .withMembers(TestClusters.members("DC_OLD", 1, 3))
                                .withKeyspaces(),
                        Severity.BLOCKER,
                        "datacenter dc_old",
                        "No node of the ring is in it. The ring has DC_OLD.",
                        "names are case-sensitive"),
                spoiled(
                        "the ring has another number of nodes than the inventory",
                        SampleTopologyBuilder.healthy().withMembers(TestClusters.members("dc_old", 1, 4)),
                        Severity.WARNING,
                        "datacenter dc_old",
                        "The ring has 4 nodes in it, the inventory 3.",
                        "The plan uses what the ring says"),
                spoiled(
                        "the snitch knows no datacenters",
                        SampleTopologyBuilder.healthy().withSnitch("SimpleSnitch"),
                        Severity.BLOCKER,
                        "snitch",
                        "SimpleSnitch ignores datacenters: the new nodes would count as nodes of the old datacenter.",
                        "Change every node to GossipingPropertyFileSnitch"),
                spoiled(
                        "the snitch takes the datacenter from the cloud",
                        SampleTopologyBuilder.healthy().withSnitch("Ec2Snitch"),
                        Severity.WARNING,
                        "snitch",
                        "Ec2Snitch takes datacenter and rack from its cloud, not from the inventory.",
                        "The new nodes get GossipingPropertyFileSnitch instead"),
                spoiled(
                        "the snitch does not listen to the new nodes",
                        SampleTopologyBuilder.healthy().withSnitch("PropertyFileSnitch"),
                        Severity.BLOCKER,
                        "snitch",
                        "PropertyFileSnitch places every node that its file does not list in a default datacenter, whatever that node says.",
                        "Change every node to GossipingPropertyFileSnitch"),
                spoiled(
                        "the snitch is unknown",
                        SampleTopologyBuilder.healthy().withSnitch("MySnitch"),
                        Severity.WARNING,
                        "snitch",
                        "Convoy does not know MySnitch.",
                        "Make sure that it will place the new nodes in dc_new"),
                spoiled(
                        "the partitioner is an old one",
                        SampleTopologyBuilder.healthy().withPartitioner("RandomPartitioner"),
                        Severity.BLOCKER,
                        "partitioner",
                        "The cluster uses RandomPartitioner; Convoy copies ranges of Murmur3Partitioner only.",
                        "Move the data to a new cluster"),
                spoiled(
                        "an upgrade has stopped halfway",
                        SampleTopologyBuilder.healthy()
                                .changeMember("127.0.1.1", member -> member.withVersion("5.0.8")),
                        Severity.BLOCKER,
                        "version",
                        "The nodes run 5.0.8, 5.0.9.",
                        "Finish the upgrade first"),
                spoiled(
                        "the inventory names another version",
                        allRun("5.0.2"),
                        Severity.WARNING,
                        "version",
                        "The cluster runs 5.0.2, the inventory says 5.0.9.",
                        "the new nodes get 5.0.2"),
                spoiled(
                        "the version is before 3.11",
                        allRun("3.0.30"),
                        Severity.BLOCKER,
                        "version",
                        "Cassandra 3.0.30 is older than 3.11, the first version that can rebuild a node from chosen replicas.",
                        "Upgrade the cluster to 3.11 or later"),
                spoiled(
                        "the version is one that Convoy does not know yet",
                        allRun("6.0.1"),
                        Severity.BLOCKER,
                        "version",
                        "Cassandra 6.0.1 keeps its members in a log of its own (transactional cluster metadata), which"
                                + " Convoy does not know yet.",
                        "Move it before its upgrade"),
                spoiled(
                        "a keyspace is on SimpleStrategy",
                        withShop(TestClusters.simpleReplication(3)),
                        Severity.NOTE,
                        "keyspace shop",
                        "It is on SimpleStrategy, which ignores datacenters.",
                        "Nothing to do: the plan changes it to NetworkTopologyStrategy{dc_old=3} before any node joins;"
                                + " every row stays on the nodes where it is."),
                spoiled(
                        "a keyspace is on SimpleStrategy and racks matter",
                        withShop(TestClusters.simpleReplication(3)).withMembers(TestClusters.members("dc_old", 1, 6)),
                        Severity.WARNING,
                        "keyspace shop",
                        "It is on SimpleStrategy, which ignores datacenters. With replicas set per datacenter, rows"
                                + " belong on other nodes: reads may miss rows until the following repair has ended.",
                        "and repairs it"),
                spoiled(
                        "a keyspace has a strategy of its own",
                        withShop(new Replication("EverywhereStrategy", Map.of())),
                        Severity.BLOCKER,
                        "keyspace shop",
                        "Convoy cannot count its replicas, because it is on EverywhereStrategy.",
                        "repair it, change it to NetworkTopologyStrategy and repair it again"),
                spoiled(
                        "a keyspace has transient replicas",
                        withShop(new Replication("NetworkTopologyStrategy with transient replicas", Map.of())),
                        Severity.BLOCKER,
                        "keyspace shop",
                        "Convoy cannot count its replicas, because it is on NetworkTopologyStrategy with transient"
                                + " replicas.",
                        "change it to NetworkTopologyStrategy"),
                spoiled(
                        "an add-on has a keyspace on each node",
                        withShop(new Replication("LocalStrategy", Map.of())),
                        Severity.WARNING,
                        "keyspace shop",
                        "Each node keeps its own rows in it (LocalStrategy). They are not copied to dc_new.",
                        "Make sure that the add-on that created it fills it again"),
                spoiled(
                        "changes of a table are captured",
                        SampleTopologyBuilder.healthy()
                                .withKeyspaces(new Keyspace(
                                        "shop",
                                        TestClusters.perDatacenter("dc_old", 3),
                                        List.of(new Keyspace.Table("orders", 864_000, true, false)))),
                        Severity.WARNING,
                        "keyspace shop",
                        "Changes of orders are captured (CDC). The rebuild sends all of their rows as changes to the"
                                + " new nodes and fills cdc_raw there. Once it is full, Cassandra refuses"
                                + " writes to these tables.",
                        "cdc_on_repair_enabled: false"),
                spoiled(
                        "a keyspace names the new datacenter, which has no nodes",
                        withShop(TestClusters.perDatacenter("dc_old", 3, "dc_new", 2)),
                        Severity.BLOCKER,
                        "keyspace shop",
                        "Its replication names dc_new, which has no nodes. Cassandra refuses every change that keeps this name.",
                        "Run ALTER KEYSPACE"),
                spoiled(
                        "a keyspace is in the new datacenter already",
                        withShop(TestClusters.perDatacenter("dc_old", 3, "dc_new", 2))
                                .addMembers(TestClusters.members("dc_new", 2, 3)),
                        Severity.BLOCKER,
                        "keyspace shop",
                        "It already has 2 replicas in dc_new.",
                        "Roll back the run that created them"),
                spoiled(
                        "a keyspace has more replicas than the new datacenter has nodes",
                        withShop(TestClusters.perDatacenter("dc_old", 5)),
                        Severity.WARNING,
                        "keyspace shop",
                        "It should have 5 replicas, and dc_new has 3 nodes: it gets 3.",
                        "Add nodes to dc_new in the inventory"),
                spoiled(
                        "a keyspace is elsewhere",
                        withShop(TestClusters.perDatacenter("dc_far", 3)),
                        Severity.NOTE,
                        "keyspace shop",
                        "It has no replica in dc_old, so it gets none in dc_new.",
                        "Nothing to do"),
                spoiled(
                        "roles have one replica",
                        SampleTopologyBuilder.healthy()
                                .withKeyspaces(
                                        TestClusters.keyspace("system_auth", TestClusters.perDatacenter("dc_old", 1))),
                        Severity.WARNING,
                        "keyspace system_auth",
                        "It has one replica in dc_old: while the node that holds a role is down, no client can log in"
                                + " with it. The plan gives it 3 in dc_new.",
                        "Do not add replicas in dc_old"),
                spoiled(
                        "tombstones live shorter than the move takes",
                        withTables("events", 0, "orders", 864_000, "audit", 60),
                        Severity.WARNING,
                        "keyspace shop",
                        "gc_grace_seconds of audit, events is shorter than the move, which is expected to take 2 min"
                                + " from the first write in dc_new to the verification. If a replica misses a"
                                + " deletion in this time, the deleted row comes back.",
                        "Set gc_grace_seconds to 864000"),
                spoiled(
                        "many tables have short-lived tombstones",
                        withTables("a", 0, "b", 0, "c", 0, "d", 0, "e", 0, "f", 0, "g", 0),
                        Severity.WARNING,
                        "keyspace shop",
                        "gc_grace_seconds of a, b, c, d, e and 2 more is shorter than the move, which is expected to"
                                + " take 2 min from the first write in dc_new to the verification. If a"
                                + " replica misses a deletion in this time, the deleted row comes back.",
                        "Set gc_grace_seconds to 864000"),
                spoiled(
                        "there is no superuser but cassandra",
                        SampleTopologyBuilder.healthy().withSuperusers("cassandra"),
                        Severity.WARNING,
                        "roles",
                        "There is no superuser but 'cassandra', which cannot log in while half of all replicas of"
                                + " system_auth are down.",
                        "The plan creates the superuser 'convoy_admin' first. Make sure that"
                                + " env:CONVOY_CASSANDRA_PASSWORD holds its password."),
                spoiled(
                        "the roles cannot be read",
                        SampleTopologyBuilder.healthy().withSuperusers(),
                        Severity.WARNING,
                        "roles",
                        "Convoy found no superuser that can log in: it may not read the roles.",
                        "Name a superuser under 'access.credentials'"),
                spoiled(
                        "clients are superusers",
                        SampleTopologyBuilder.healthy()
                                .addClient("loader", true)
                                .addClient("loader", true)
                                .addClient("shop", false)
                                .addClient("convoy_admin", true),
                        Severity.WARNING,
                        "role loader",
                        "Clients are connected as this superuser. Guardrails do not apply to superusers, and neither"
                                + " does REVOKE. A DROP TABLE by them during the freeze makes streams"
                                + " fail; after a TRUNCATE Convoy must copy the whole keyspace again.",
                        "Give these clients a role without SUPERUSER"),
                spoiled(
                        "clients use QUORUM",
                        SampleTopologyBuilder.healthy()
                                .withRequestRates(Map.of(
                                        "127.0.1.10", Map.of("Read-QUORUM", 7L, "Read-LOCAL_QUORUM", 100L),
                                        "127.0.1.9", Map.of("Write-QUORUM", 1_234L))),
                        Severity.BLOCKER,
                        "clients",
                        "They use QUORUM (127.0.1.9: at least 1000 requests a minute, 127.0.1.10: at least 1 requests"
                                + " a minute), which counts the replicas of all datacenters: rows seem"
                                + " to be missing while new replicas are still empty, and writes are"
                                + " lost if most of the replicas that have them leave.",
                        "Set these clients to LOCAL_QUORUM, with dc_old as their local datacenter"),
                spoiled(
                        "clients use ALL",
                        SampleTopologyBuilder.healthy().withRequestRates(Map.of("127.0.1.1", Map.of("Write-ALL", 60L))),
                        Severity.BLOCKER,
                        "clients",
                        "They use ALL (127.0.1.1: at least 10 requests a minute), which waits for every replica in all"
                                + " datacenters: with one node down, requests fail.",
                        "to LOCAL_QUORUM"),
                spoiled(
                        "clients use ONE",
                        SampleTopologyBuilder.healthy()
                                .withRequestRates(Map.of("127.0.1.1", Map.of("Read-ONE", 90L, "Read/system", 20L))),
                        Severity.WARNING,
                        "clients",
                        "They use ONE (127.0.1.1), which new, still empty replicas may"
                                + " answer when nearby ones are down or slow.",
                        "to LOCAL_ONE"),
                spoiled(
                        "clients use lightweight transactions",
                        SampleTopologyBuilder.healthy()
                                .withRequestRates(Map.of("127.0.1.1", Map.of("CASWrite", 250L, "Prepare/shop", 250L))),
                        Severity.WARNING,
                        "clients",
                        "Clients have used lightweight transactions in the keyspace shop since a node was started. At"
                                + " LOCAL_SERIAL each datacenter decides these on its own: with one IF NOT"
                                + " EXISTS in each, both may succeed.",
                        "the plan moves all clients at once"),
                spoiled(
                        "requests were counted once",
                        SampleTopologyBuilder.healthy().withUnknownClientUsage(),
                        Severity.NOTE,
                        "clients",
                        "Their consistency levels are not known yet: Convoy has counted their requests only once.",
                        "plan again in a minute"),
                spoiled(
                        "a new node remembers a rebuild",
                        SampleTopologyBuilder.healthy()
                                .addMembers(TestClusters.members("dc_new", 2, 3))
                                .changeMember(
                                        "127.0.2.2", member -> member.withRebuiltKeyspaces("shop", "billing", "shop")),
                        Severity.BLOCKER,
                        "node 127.0.2.2",
                        "It lists ranges of billing, shop as already copied (system.available_ranges_v2). A rebuild"
                                + " would skip them or fail.",
                        "never TRUNCATE"),
                spoiled(
                        "a new node's disk is too small",
                        SampleTopologyBuilder.healthy()
                                .addMembers(TestClusters.members("dc_new", 2, 3))
                                .changeMember("127.0.2.2", member -> member.withDiskFree("149MiB")),
                        Severity.BLOCKER,
                        "node 127.0.2.2",
                        "It has 149MiB free, and needs 150MiB for its share of 100MiB and for compaction.",
                        "Give it a larger disk, or plan more nodes."),
                spoiled(
                        "the new datacenter has nodes that the inventory lacks",
                        SampleTopologyBuilder.healthy().addMembers(TestClusters.members("dc_new", 2, 4)),
                        Severity.BLOCKER,
                        "datacenter dc_new",
                        "The ring already has 4 nodes in it, the target 3.",
                        "List every node in the target"),
                spoiled(
                        "an address is taken",
                        SampleTopologyBuilder.healthy()
                                .withMembers(List.of(
                                        TestClusters.member("dc_old", "127.0.1.1", "r1"),
                                        TestClusters.member("dc_old", "127.0.1.2", "r2"),
                                        TestClusters.member("dc_old", "127.0.2.1", "r3"))),
                        Severity.BLOCKER,
                        "node orders-dc_new-1",
                        "Its address 127.0.2.1 already belongs to a node of dc_old.",
                        "Give it its own address"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("spoiled")
    void eachFindingStatesTheProblemAndTheRemedy(String when, Topology ring, Finding expected) {
        List<Finding> found = found(ring, TestClusters.orders()).stream()
                .filter(finding -> finding.message().equals(expected.message()))
                .toList();

        assertThat(found).as(when).hasSize(1);
        assertThat(found.get(0).severity()).isEqualTo(expected.severity());
        assertThat(found.get(0).subject()).isEqualTo(expected.subject());
        assertThat(found.get(0).remedy()).contains(expected.remedy()).endsWith(".");
    }

    @Test
    void anUnsupportedVersionIsTheFirstFinding() {
        SampleTopologyBuilder sick = allRun("3.0.30").changeMember("127.0.1.3", member -> member.withVersion("3.0.30")
                .markDown());

        assertThat(found(sick, TestClusters.orders()).get(0).subject()).isEqualTo("version");
    }

    @Test
    void labelsThatNameAnotherClusterBlock() {
        CassandraCluster labelled = TestClusters.orders(
                List.of(TestClusters.target(3, Optional.of("dc_old"))),
                Map.of("cluster_name", "Orders Production", "partitioner", "Murmur3Partitioner"),
                TestClusters.orders().access());

        assertThat(found(SampleTopologyBuilder.healthy(), labelled))
                .containsExactly(new Finding(
                        Severity.BLOCKER,
                        "cluster_name",
                        "The inventory's label says 'Orders Production', the running cluster 'orders'.",
                        "Check that access.contactPoints name the right cluster, then correct the label. Nodes with a"
                                + " different cluster name cannot join."));
    }

    @Test
    void aDatacenterWithFewerRacksThanReplicasIsAWarning() {
        CassandraCluster narrow = TestClusters.orders(TestClusters.targetInOneRack(3));

        assertThat(found(SampleTopologyBuilder.healthy(), narrow))
                .extracting(Finding::message)
                .containsExactly(
                        "It has 1 rack for up to 3 replicas, dc_old has 3: if one rack fails, a quorum may be lost.");
    }

    @Test
    void unevenRacksAreJudgedForEveryReplicationFactor() {
        SampleTopologyBuilder ring = SampleTopologyBuilder.healthy()
                .withKeyspaces(
                        TestClusters.keyspace("shop", TestClusters.perDatacenter("dc_old", 3)),
                        TestClusters.keyspace("feed", TestClusters.perDatacenter("dc_old", 2)));

        assertThat(found(ring, TestClusters.orders(TestClusters.targetInRacks(2, 1))))
                .extracting(Finding::message)
                .filteredOn(message -> message.contains("differ in size"))
                .singleElement()
                .asString()
                .contains("2 replicas", "100 %", "67 %");
        assertThat(found(ring, TestClusters.orders(TestClusters.targetInRacks(2, 2, 2))))
                .noneMatch(finding -> finding.message().contains("differ in size"));
    }

    @Test
    void twoNodesLoseTheirQuorumWithOneFailure() {
        assertThat(found(
                        withShop(TestClusters.perDatacenter("dc_old", 3)),
                        TestClusters.orders(TestClusters.targetInRacks(1, 1))))
                .filteredOn(finding -> finding.severity() == Severity.WARNING)
                .extracting(Finding::message)
                .anySatisfy(message -> assertThat(message).contains("shop", "LOCAL_QUORUM", "logins"));
    }

    @Test
    void findingsAreSortedBySeverity() {
        SampleTopologyBuilder ring =
                withShop(TestClusters.simpleReplication(3)).changeMember("127.0.1.2", member -> member.markDown());

        assertThat(judge(ring, TestClusters.orders()))
                .extracting(Finding::severity)
                .startsWith(Severity.BLOCKER, Severity.WARNING, Severity.NOTE);
    }

    @Test
    void anUnreachableNodeDoesNotCountAsASecondSchemaVersion() {
        SampleTopologyBuilder ring = SampleTopologyBuilder.healthy()
                .addSchemaVersion("UNREACHABLE", "127.0.1.3")
                .changeMember("127.0.1.3", member -> member.withMode("UNREACHABLE"));

        assertThat(found(ring, TestClusters.orders()))
                .extracting(Finding::subject)
                .containsExactly("node 127.0.1.3");
    }

    private static Arguments spoiled(
            String when, SampleTopologyBuilder ring, Severity severity, String subject, String message, String remedy) {
        return Arguments.of(when, ring.build(), new Finding(severity, subject, message, remedy));
    }

    private static SampleTopologyBuilder withShop(Replication replication) {
        return SampleTopologyBuilder.healthy()
                .withKeyspaces(
                        TestClusters.keyspace("system_auth", TestClusters.perDatacenter("dc_old", 3)),
                        TestClusters.keyspace("shop", replication));
    }

    private static SampleTopologyBuilder withTables(Object... namesAndSeconds) {
        List<Keyspace.Table> tables = new ArrayList<>();
        for (int i = 0; i < namesAndSeconds.length; i += 2) {
            tables.add(new Keyspace.Table((String) namesAndSeconds[i], (Integer) namesAndSeconds[i + 1], false, false));
        }
        return SampleTopologyBuilder.healthy()
                .withKeyspaces(new Keyspace("shop", TestClusters.perDatacenter("dc_old", 3), tables));
    }

    private static SampleTopologyBuilder allRun(String version) {
        return SampleTopologyBuilder.healthy()
                .changeMember("127.0.1.1", member -> member.withVersion(version))
                .changeMember("127.0.1.2", member -> member.withVersion(version))
                .changeMember("127.0.1.3", member -> member.withVersion(version));
    }

    private static List<Finding> judge(SampleTopologyBuilder ring, CassandraCluster cluster) {
        return new PreflightChecks(TestClusters.POLICY).collectFindings(ring.build(), cluster);
    }

    private static List<Finding> found(SampleTopologyBuilder ring, CassandraCluster cluster) {
        return found(ring.build(), cluster);
    }

    /** Without the notes that every move has. */
    private static List<Finding> found(Topology ring, CassandraCluster cluster) {
        return new PreflightChecks(TestClusters.POLICY)
                .collectFindings(ring, cluster).stream()
                        .filter(finding -> !REMINDERS.contains(finding.subject()))
                        .filter(finding -> !finding.message().contains("remains after the run"))
                        .toList();
    }
}
