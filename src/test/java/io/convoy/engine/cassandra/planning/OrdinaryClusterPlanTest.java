package io.convoy.engine.cassandra.planning;

import static io.convoy.engine.cassandra.settings.TestSettings.withAuthentication;
import static io.convoy.engine.cassandra.settings.TestSettings.withoutAuthentication;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.model.SampleTopologyBuilder;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.ring.ClusterConfiguration;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.plan.model.CassandraStep.CheckSeeds;
import io.convoy.migration.plan.model.CassandraStep.EnsureSuperuser;
import io.convoy.migration.plan.model.CassandraStep.ExtendRoles;
import io.convoy.migration.plan.model.CassandraStep.RestrictRoles;
import io.convoy.migration.plan.model.CassandraStep.VerifySettings;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.files.NodeFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the old nodes' settings and the operator's choices affect a plan. */
class OrdinaryClusterPlanTest {

    @Test
    void newNodesGetTheSourcesSettingsOnlyOldSeedsAndTheirOwnTokens() {
        ChangePlan plan = plan(
                ring(withAuthentication("native_transport_port=9142", "cdc_enabled=true")),
                new Provisioning(
                        Optional.empty(),
                        Optional.of("5.0.10"),
                        Map.of("num_tokens", "4", "data_file_directories", "[\"/data\"]")));
        ProvisionNodes order = steps(plan, ProvisionNodes.class).get(0);

        assertThat(blockers(plan)).isEmpty();
        assertThat(order.version()).isEqualTo("5.0.10");
        assertThat(order.settings())
                .containsEntry("authenticator", "PasswordAuthenticator")
                .containsEntry("cdc_enabled", "true")
                .containsEntry("native_transport_port", "9142")
                .containsEntry("num_tokens", "4")
                .containsEntry("auto_bootstrap", "false")
                .containsEntry("data_file_directories", "[\"/data\"]")
                .containsEntry("seeds", "127.0.1.1,127.0.1.2,127.0.1.3");
        assertThat(order.nodes().stream()
                        .flatMap(node -> Stream.of(order.settingsOf(node)
                                .getOrDefault("initial_token", "")
                                .split(",", -1))))
                .hasSize(12)
                .doesNotHaveDuplicates();
        assertThat(steps(plan, RetireNodes.class)).singleElement().satisfies(old -> {
            assertThat(old.version()).isEqualTo("5.0.9");
            assertThat(old.ports()).hasValue(Map.of("cql", 9142));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            repair_history      | true  | true  | {}                                                      | 0 | 0
            auto_repair_history | false | true  | {}                                                      | 1 | 0
            auto_repair_history | true  | true  | {full=Options{enabled=null, ignore_dcs=[]}}             | 1 | 3
            auto_repair_history | true  | true  | {full=Options{enabled=false, ignore_dcs=[]}}            | 1 | 2
            auto_repair_history | true  | false | {full=Options{enabled=true, ignore_dcs=[]}}             | 1 | 1
            auto_repair_history | true  | false | {full=Options{enabled=false, view_repair_enabled=true}} | 1 | 0
            auto_repair_history | true  | false | {"full": {"enabled": true}}                             | 1 | 1
            """)
    void theFlagOfAutomatedRepairWarnsAndEachScheduleBlocks(
            String table, boolean hasScheduler, boolean global, String overrides, int warnings, int blockers) {
        SampleTopologyBuilder ring = ring(withAuthentication(
                        "auto_repair.enabled=" + hasScheduler,
                        "auto_repair.global_settings.enabled=" + global,
                        "auto_repair.repair_type_overrides=" + overrides))
                .withKeyspaces(new Keyspace(
                        "system_distributed",
                        TestClusters.perDatacenter("dc_old", 3),
                        List.of(new Keyspace.Table(table, 864_000, false, false))));

        ChangePlan plan = plan(ring, Provisioning.DEFAULT);

        assertThat(plan.findingsOf(Finding.Severity.WARNING))
                .filteredOn(finding -> finding.message().contains("cassandra.autorepair.enable"))
                .hasSize(warnings);
        assertThat(blockers(plan)).hasSize(blockers).allMatch(blocker -> blocker.contains("setautorepairconfig"));
    }

    @Test
    void unreportedSettingsGetTheShippedValuesUnlessTheyAreChosen() {
        ChangePlan unreported = plan(oldRing("3.11.19"), choosing(Map.of("internode_compression", "all")));
        ChangePlan reported = plan(ring(withAuthentication("disk_failure_policy=ignore")), Provisioning.DEFAULT);

        assertThat(steps(unreported, ProvisionNodes.class).get(0).settings())
                .containsEntry("disk_failure_policy", "stop")
                .containsEntry("inter_dc_tcp_nodelay", "false")
                .containsEntry("internode_compression", "all");
        assertThat(steps(reported, ProvisionNodes.class).get(0).settings())
                .doesNotContainEntry("disk_failure_policy", "stop");
    }

    @Test
    void aClusterWithoutAuthenticationGetsNoAdviceOnItsRoles() {
        SampleTopologyBuilder ring = ring(withoutAuthentication())
                .withKeyspaces(TestClusters.keyspace("system_auth", TestClusters.perDatacenter("dc_old", 1)));

        assertThat(plan(ring, Provisioning.DEFAULT).findings())
                .extracting(Finding::subject)
                .doesNotContain("keyspace system_auth");
    }

    @Test
    void loginsAreCheckedBeforeTheRolesAreCopiedAndAllSettingsBeforeAnythingElse() {
        ChangePlan plan = plan(ring(withAuthentication()), Provisioning.DEFAULT);

        assertThat(plan.steps().stream().map(step -> step.id().toString().replaceFirst("^\\d+-", "")))
                .containsSubsequence(
                        "join-dc_new", "verify-login-dc_new", "check-ownership-dc_new", "replicate-system_auth")
                .containsSequence(
                        "repair-system_auth", "verify-settings-dc_new", "check-empty-dc_new", "replicate-shop");
        assertThat(plan.steps().get(plan.steps().size() - 1).apply()).isEqualTo(new CheckSeeds());
    }

    @Test
    void aClusterWithoutAuthenticationNeedsNoSuperuserAndNoPassword() {
        ChangePlan plan = plan(
                SampleTopologyBuilder.healthy()
                        .withConfiguration(configuration(withoutAuthentication(), Map.of(), true)),
                Provisioning.DEFAULT);

        assertThat(blockers(plan)).isEmpty();
        assertThat(steps(plan, EnsureSuperuser.class)).isEmpty();
        assertThat(steps(plan, VerifySettings.class)).singleElement().matches(step -> !step.beforeRoles());
        assertThat(plan.findings())
                .anyMatch(finding -> finding.severity() == Finding.Severity.WARNING
                        && finding.message().contains("Only permits"))
                .noneMatch(finding -> finding.subject().equals("roles"));
    }

    @Test
    void withoutGuardrailsThePlanStatesWhetherPermissionsCanBeRevoked() {
        assertThat(describeFreezeOn40("authorizer=CassandraAuthorizer"))
                .contains("revokes every role's DROP", "cannot refuse TRUNCATE");
        assertThat(describeFreezeOn40("authorizer=AllowAllAuthorizer")).contains("The nodes refuse nothing");
    }

    private static String describeFreezeOn40(String authorizer) {
        SampleTopologyBuilder ring = ring(withAuthentication(authorizer));
        IntStream.rangeClosed(1, 3)
                .forEach(node -> ring.changeMember("127.0.1." + node, member -> member.withVersion("4.0.19")));
        return plan(ring, Provisioning.DEFAULT).findings().stream()
                .filter(finding -> finding.subject().equals("schema freeze"))
                .findFirst()
                .orElseThrow()
                .message();
    }

    @Test
    void aMissingPasswordOfConvoysSuperuserBlocks() {
        assertThat(blockers(plan(
                        SampleTopologyBuilder.healthy()
                                .withConfiguration(configuration(withAuthentication(), Map.of(), true)),
                        Provisioning.DEFAULT)))
                .singleElement()
                .asString()
                .contains("env:CONVOY_CASSANDRA_PASSWORD");
    }

    @Test
    void limitedRolesAreNamedAndExtendedBeforeTheClientsMove() {
        ClusterConfiguration limited = configuration(
                withAuthentication("network_authorizer=CassandraNetworkAuthorizer"),
                Map.of("billing", Set.of("dc_old"), "far", Set.of("asia")),
                false);
        ChangePlan plan = plan(SampleTopologyBuilder.healthy().withConfiguration(limited), Provisioning.DEFAULT);

        assertThat(plan.findings())
                .extracting(Finding::subject)
                .contains("role billing")
                .doesNotContain("role far");
        assertThat(plan.steps())
                .extracting(step -> step.apply().tag())
                .containsSequence("extend-roles", "verify-datacenter", "gate");
        assertThat(plan.steps())
                .filteredOn(step -> step.apply().equals(new ExtendRoles("dc_old", "dc_new")))
                .singleElement()
                .satisfies(step -> assertThat(step.undo().step()).hasValue(new RestrictRoles("dc_old", "dc_new")));
    }

    @Test
    void aNewNodeThatDidNotGetTheChosenVersionIsNamed() {
        ChangePlan plan = plan(
                ring(withAuthentication()).addMembers(TestClusters.members("dc_new", 2, 1)),
                new Provisioning(Optional.empty(), Optional.of("5.0.10"), Map.of()));

        assertThat(plan.findings())
                .extracting(Finding::message)
                .contains("It runs 5.0.9, but was ordered with 5.0.10.");
    }

    @Test
    void aCloudSnitchIsNotInherited() {
        ChangePlan plan = plan(
                ring(withAuthentication("endpoint_snitch=Ec2Snitch")).withSnitch("Ec2Snitch"), Provisioning.DEFAULT);

        assertThat(steps(plan, ProvisionNodes.class).get(0).settings())
                .containsEntry("endpoint_snitch", "GossipingPropertyFileSnitch");
        assertThat(steps(plan, VerifySettings.class)).allSatisfy(step -> assertThat(step.planned())
                .containsEntry("endpoint_snitch", "GossipingPropertyFileSnitch"));
    }

    @Test
    void oldNodesThatDisagreeOnAuthenticationBlock() {
        ClusterConfiguration mixed = new ClusterConfiguration(
                Map.of(
                        "127.0.1.1",
                        withAuthentication(),
                        "127.0.1.2",
                        withoutAuthentication(),
                        "127.0.1.3",
                        withoutAuthentication()),
                Map.of(),
                Map.of(),
                Map.of(),
                Set.of(),
                false);

        assertThat(blockers(plan(SampleTopologyBuilder.healthy().withConfiguration(mixed), Provisioning.DEFAULT)))
                .anyMatch(blocker -> blocker.contains("127.0.1.1 has PasswordAuthenticator"));
    }

    @Test
    void settingsThatNoOldNodeReportsBlockThePlan() {
        ClusterConfiguration refused = new ClusterConfiguration(
                Map.of(), Map.of("127.0.1.1", "no SELECT permission"), Map.of(), Map.of(), Set.of(), false);

        assertThat(blockers(plan(SampleTopologyBuilder.healthy().withConfiguration(refused), Provisioning.DEFAULT)))
                .singleElement()
                .asString()
                .contains("no SELECT permission");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster_name | other | cannot join
            partitioner | RandomPartitioner | cannot join
            storage_port | 7100 | its own port
            auto_bootstrap | true | without streaming
            initial_token | 1 | same tokens
            num_tokens | 0 | from 1 to 1536
            num_tokens | many | from 1 to 1536
            native_transport_port | 70000 | from 1 to 65535
            endpoint_snitch | org.apache.cassandra.locator.SimpleSnitch | ignores datacenters
            endpoint_snitch | Ec2Snitch | dc_new is at lab
            num_token | 16 | unknown key
            client_encryption_options | {"enabled": true} | unknown key
            read_request_timeout_in_ms | 100 | name from before 4.1
            read_request_timeout | 100 | a duration
            cdc_enabled | maybe | true or false
            authenticator.class_name | AllowAllAuthenticator | authorizer: AllowAllAuthorizer
            client_encryption_options.enabled | true | without TLS
            server_encryption_options.internode_encryption | all | agree on encryption
            commitlog_segment_size | 16MiB | twice max_mutation_size
            """)
    void anImpossibleSettingBlocksWithItsReason(String key, String value, String reason) {
        assertThat(blockers(plan(ring(withAuthentication()), choosing(Map.of(key, value)))))
                .singleElement()
                .asString()
                .contains("target.settings.", reason);
    }

    @Test
    void authenticationCannotBeTurnedOnButOffWithAWarning() {
        assertThat(blockers(plan(
                        ring(withoutAuthentication()), choosing(Map.of("authenticator", "PasswordAuthenticator")))))
                .hasSize(1);
        ChangePlan opened = plan(
                ring(withAuthentication()),
                choosing(Map.of("authenticator", "AllowAllAuthenticator", "authorizer", "AllowAllAuthorizer")));

        assertThat(blockers(opened)).isEmpty();
        assertThat(opened.findings()).extracting(Finding::subject).contains("target.settings.authenticator");
    }

    @ParameterizedTest
    @CsvSource({"4.1.10, does not support streaming", "6.0.0, does not support streaming", "5.0.2, may not know"})
    void anotherMajorVersionOrAnOlderPatchBlocks(String version, String reason) {
        assertThat(blockers(plan(
                        ring(withAuthentication()),
                        new Provisioning(Optional.empty(), Optional.of(version), Map.of()))))
                .singleElement()
                .asString()
                .contains("target.version", reason);
    }

    @Test
    void newNodesOfTheChosenPatchAreNoUnfinishedUpgradeAndTheirDisksAreNotChecked() {
        RingMember remote = new RingMember(
                "127.0.2.1",
                "h",
                "dc_new",
                "r1",
                "5.0.10",
                true,
                "NORMAL",
                16,
                new ByteSize(0),
                Optional.empty(),
                List.of(),
                List.of());
        ChangePlan plan = plan(
                ring(withAuthentication()).addMembers(List.of(remote)),
                new Provisioning(Optional.empty(), Optional.of("5.0.10"), Map.of()));

        assertThat(blockers(plan)).isEmpty();
        assertThat(plan.findings()).anyMatch(finding -> finding.message().contains("free disk space was not checked"));
    }

    @Test
    void newNodesOfCassandra311GetItsSettingNamesAndRequiredSettings() {
        ChangePlan plan = plan(
                oldRing("3.11.19"),
                choosing(Map.of("cdc_enabled", "true", "storage_port", "7100", "commitlog_segment_size_in_mb", "64")));

        assertThat(blockers(plan)).isEmpty();
        assertThat(steps(plan, ProvisionNodes.class).get(0).settings())
                .containsEntry("write_request_timeout_in_ms", "3000")
                .containsEntry("start_native_transport", "true")
                .containsEntry("commitlog_sync", "periodic")
                .containsEntry("commitlog_sync_period_in_ms", "10000")
                .containsEntry("cdc_enabled", "true")
                .doesNotContainKeys("read_request_timeout_in_ms", "write_request_timeout");
        assertThat(plan.findings())
                .extracting(Finding::subject)
                .contains("proof of the rebuild", "proof of hint delivery", "settings of the new nodes");
    }

    @Test
    void aSettingThatAnOldVersionDoesNotKnowBlocks() {
        assertThat(blockers(plan(oldRing("3.11.19"), choosing(Map.of("write_request_timeout", "2000ms")))))
                .singleElement()
                .asString()
                .contains("the unit is part of the name");
        assertThat(blockers(plan(oldRing("4.0.19"), choosing(Map.of("paxos_variant", "v2")))))
                .singleElement()
                .asString()
                .contains("no setting of this name");
        assertThat(blockers(plan(
                        oldRing("4.0.19"),
                        choosing(Map.of(
                                "read_request_timeout_in_ms",
                                "9000",
                                "client_encryption_options.keystore",
                                "/etc/keys")))))
                .isEmpty();
    }

    @Test
    void aSourceBehindNatGetsTheRecipeAndPreferLocalReachesTheRackFile() {
        SampleTopologyBuilder ring = ring(EffectiveSettings.of(
                Map.of("listen_address", Optional.of("127.9.1.1"), "broadcast_address", Optional.of("127.0.1.1"))));
        ChangePlan plan = plan(ring, choosing(Map.of("cassandra-rackdc.properties/prefer_local", "true")));
        ProvisionNodes order = steps(plan, ProvisionNodes.class).get(0);
        Map<String, String> files = NodeFiles.render(
                NodeOrder.of(TestClusters.orders(), order, order.nodes().get(0)));

        assertThat(plan.findingsOf(Finding.Severity.WARNING))
                .anyMatch(finding -> finding.remedy().contains("listen_interface"));
        assertThat(files.get("cassandra-rackdc.properties")).contains("prefer_local=true", "dc=dc_new");
        assertThat(files.get("cassandra.yaml")).doesNotContain("prefer_local");
        assertThat(blockers(plan)).noneMatch(blocker -> blocker.contains("rackdc"));
        assertThat(blockers(plan(ring, choosing(Map.of("cassandra-rackdc.properties/dc", "other")))))
                .anyMatch(blocker -> blocker.contains("rackdc.properties/dc"));
    }

    @ParameterizedTest
    @CsvSource({"3, false", "5, true"})
    void tokenAllocationNeedsAsManyRacksAsReplicas(String replicas, boolean warns) {
        String key = "allocate_tokens_for_local_replication_factor";
        ChangePlan plan = plan(ring(withAuthentication(key + "=" + replicas)), choosing(Map.of()));

        assertThat(plan.findingsOf(Finding.Severity.WARNING).stream()
                        .anyMatch(finding -> finding.message().contains(key)))
                .isEqualTo(warns);
    }

    private static SampleTopologyBuilder oldRing(String version) {
        SampleTopologyBuilder ring = ring(EffectiveSettings.of(Map.of(
                "authenticator", Optional.of("PasswordAuthenticator"),
                "authorizer", Optional.of("CassandraAuthorizer"),
                "start_native_transport", Optional.of("true"),
                "read_request_timeout_in_ms", Optional.of("5000"),
                "write_request_timeout_in_ms", Optional.of("3000"))));
        for (String address : List.of("127.0.1.1", "127.0.1.2", "127.0.1.3")) {
            ring = ring.changeMember(address, member -> member.withVersion(version));
        }
        return ring;
    }

    private static Provisioning choosing(Map<String, String> settings) {
        return new Provisioning(Optional.empty(), Optional.empty(), settings);
    }

    private static SampleTopologyBuilder ring(EffectiveSettings settings) {
        return SampleTopologyBuilder.healthy().withConfiguration(configuration(settings, Map.of(), false));
    }

    private static ClusterConfiguration configuration(
            EffectiveSettings settings, Map<String, Set<String>> limitedRoles, boolean ownPasswordMissing) {
        return new ClusterConfiguration(
                Map.of("127.0.1.1", settings), Map.of(), Map.of(), limitedRoles, Set.of(), ownPasswordMissing);
    }

    private static ChangePlan plan(SampleTopologyBuilder ring, Provisioning choices) {
        CassandraCluster orders = TestClusters.orders();
        Cluster cluster = new CassandraCluster(
                orders.profile(),
                orders.datacenters(),
                orders.access(),
                orders.target()
                        .map(target -> new MigrationTarget(
                                target.strategy(),
                                target.datacenters(),
                                target.cutover(),
                                target.throttle(),
                                target.canaryTopic(),
                                target.zookeeperServers(),
                                target.access(),
                                target.clients(),
                                target.keyspaces(),
                                target.mirrorWorkers(),
                                choices,
                                target.waivers(),
                                Optional.empty(),
                                Optional.empty())));
        return new AddDatacenterPlanBuilder(TestClusters.POLICY).buildPlan("lab", cluster, Optional.of(ring.build()));
    }

    private static <S> List<S> steps(ChangePlan plan, Class<S> kind) {
        return plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    private static List<String> blockers(ChangePlan plan) {
        return plan.findings().stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(PreflightHandler::describeFinding)
                .toList();
    }
}
