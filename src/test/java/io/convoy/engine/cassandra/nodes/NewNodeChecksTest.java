package io.convoy.engine.cassandra.nodes;

import static io.convoy.engine.cassandra.settings.TestSettings.withAuthentication;
import static io.convoy.engine.cassandra.settings.TestSettings.withoutAuthentication;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.FakeHosts;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.nodes.CheckSeedsHandler.StartupSettings;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.CassandraStep.CheckOwnership;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.VerifySettings;
import io.convoy.migration.provision.ProvisionState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdicts on new nodes' settings, tokens, seeds and roles, without a cluster. */
class NewNodeChecksTest {

    private static final Map<String, String> PLANNED = Map.of("num_tokens", "16");
    private static final OperatorAcceptance UNANSWERED =
            new OperatorAcceptance(Optional.empty(), "convoy answer orders STEP");
    private static final List<Peer> RING = List.of(peer("10.0.2.1", "new"), peer("10.0.2.2", "new"));

    @ParameterizedTest
    @CsvSource({
        "authorizer, AllowAllAuthorizer, CassandraAuthorizer",
        "network_authorizer, CassandraNetworkAuthorizer, AllowAllNetworkAuthorizer",
        "client_encryption_options.enabled, true, false",
        "user_defined_functions_enabled, true, false",
        "cdc_enabled, true, false",
        "max_mutation_size, 1MiB, 16384KiB",
        "storage_compatibility_mode, NONE, CASSANDRA_4",
        "endpoint_snitch, SimpleSnitch, GossipingPropertyFileSnitch",
        "num_tokens, 256, 16"
    })
    void aCriticalDifferenceStopsTheRunUnlessItWasChosen(String key, String actual, String expected) {
        Optional<EffectiveSettings> node = Optional.of(withAuthentication(key + "=" + actual));

        assertThat(reason(verify(withAuthentication(), Map.of(), node)))
                .contains("new-1: " + key + " is " + actual + ", expected " + expected);
        assertThat(evidence(verify(withAuthentication(), Map.of(key, actual), node)))
                .contains("Chosen in target.settings: " + key + " is " + actual);
    }

    @Test
    void otherDifferencesAreListedAndThoseOfTheHostAreNot() {
        EffectiveSettings node = withAuthentication(
                "read_request_timeout=9s",
                "max_mutation_size=16MiB",
                "memtable_heap_space=1MiB",
                "listen_address=10.0.2.1");

        assertThat(evidence(verify(withAuthentication(), Map.of(), Optional.of(node))))
                .filteredOn(line -> line.contains("difference:"))
                .containsExactly("Other difference: new-1: read_request_timeout is 9s, expected 5000ms");
    }

    @Test
    void theProvisionersSuccessSufficesOnlyWhereNodesCannotShowTheirSeeds() {
        ProvisionState success = new ProvisionState.Present("127.0.2.1");

        assertThat(updateSeeds(success, false)).isEmpty();
        assertThat(updateSeeds(success, true)).get().asString().contains("continues by itself");
        assertThat(updateSeeds(new ProvisionState.Failed("read-only"), false))
                .get()
                .asString()
                .contains("read-only", "convoy answer")
                .doesNotContain("by itself");
    }

    private static Optional<Outcome> updateSeeds(ProvisionState answer, boolean isChangeVisible) {
        RunNotes notes = JsonNotes.empty();
        Optional<Outcome> outcome = Optional.empty();
        for (int poll = 0; poll < 3; poll++) {
            Instant now = Instant.ofEpochSecond(poll * 100L);
            outcome = CheckSeedsHandler.updateOrRequestSeeds(
                    Optional.of(order -> answer),
                    List.of(peer("127.0.2.1", "dc_new"), peer("127.0.2.2", "dc_new")),
                    Map.of(),
                    isChangeVisible,
                    new NodeDirectory(TestClusters.orders(), new FakeHosts()),
                    new StepContext(
                            StepDriver.RUN,
                            StepDriver.STEP,
                            RunState.Direction.FORWARD,
                            TestClusters.orders(),
                            1,
                            now,
                            now,
                            Optional.empty(),
                            notes));
        }
        return outcome;
    }

    @Test
    void onlyANodeThatKeepsNoHintsIsCritical() {
        EffectiveSettings on = withAuthentication("hinted_handoff_enabled=true");
        EffectiveSettings off = withAuthentication("hinted_handoff_enabled=false");

        assertThat(verify(on, Map.of(), Optional.of(off))).isInstanceOf(Outcome.Blocked.class);
        assertThat(verify(off, Map.of(), Optional.of(on))).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void anOpenNodeInASecuredClusterIsToBeStoppedAndASecuredOneInAnOpenClusterLocksClientsOut() {
        assertThat(reason(verify(withAuthentication(), Map.of(), Optional.of(withoutAuthentication()))))
                .startsWith("Stop new-1 now");
        assertThat(verify(withAuthentication(), Map.of(), Optional.of(withoutAuthentication()))
                        .conditions())
                .singleElement()
                .extracting(Condition::subject, Condition::concern, Condition::certainty)
                .containsExactly("new-1", Concern.DATA, Condition.Certainty.OBSERVED);
        assertThat(reason(verify(withoutAuthentication(), Map.of(), Optional.empty())))
                .contains("expected AllowAllAuthenticator");
        assertThat(evidence(verify(withAuthentication(), Map.of(), Optional.empty())))
                .anyMatch(line -> line.startsWith("Not checked on new-1"));
    }

    @Test
    void anUnbalancedRingStopsTheRunUntilAPersonAcceptsIt() {
        CheckOwnership step = new CheckOwnership("new", 1);
        Map<String, String> racks = Map.of("a", "r1", "b", "r1");
        Map<String, List<Long>> skewed = Map.of("a", List.of(0L), "b", List.of(1L << 62));

        assertThat(reason(CheckOwnershipHandler.evaluateOwnership(step, racks, skewed, UNANSWERED)))
                .contains("from 25.0 % to 75.0 % (a)", UNANSWERED.command());
        assertThat(evidence(CheckOwnershipHandler.evaluateOwnership(step, racks, skewed, answered("large disks"))))
                .contains("The imbalance was accepted: large disks");
        assertThat(CheckOwnershipHandler.evaluateOwnership(
                        step, racks, Map.of("a", List.of(0L), "b", List.of(Long.MAX_VALUE)), UNANSWERED))
                .isInstanceOf(Outcome.Done.class);
        assertThat(CheckOwnershipHandler.evaluateOwnership(step, racks, Map.of("a", List.of(0L)), UNANSWERED))
                .isInstanceOf(Outcome.Waiting.class);
    }

    @Test
    void aNodeWithoutASeedInTheRingWaitsForTheOperator() {
        NodeResponses<StartupSettings> nodes = new NodeResponses<>(
                Map.of(
                        "10.0.2.1",
                        new StartupSettings(Set.of("10.0.1.1"), true),
                        "10.0.2.2",
                        new StartupSettings(Set.of("10.0.2.1"), true)),
                Map.of());

        assertThat(CheckSeedsHandler.evaluateSeeds(RING, nodes, UNANSWERED))
                .isInstanceOfSatisfying(Outcome.NeedsOperator.class, wait -> assertThat(
                                wait.request().instructions().get(0))
                        .startsWith("On 10.0.2.1, set seed_provider's seeds to \"10.0.2.1,10.0.2.2\""));
        assertThat(evidence(CheckSeedsHandler.evaluateSeeds(RING, nodes, answered("tomorrow"))))
                .anyMatch(line -> line.endsWith("tomorrow"));
    }

    @Test
    void harmlessLeftoversBecomeFollowUps() {
        NodeResponses<StartupSettings> nodes = new NodeResponses<>(
                Map.of("10.0.2.1", new StartupSettings(Set.of("10.0.1.1", "10.0.2.1"), false)),
                Map.of("10.0.2.2", "no route"));

        assertThat(evidence(CheckSeedsHandler.evaluateSeeds(RING, nodes, UNANSWERED)))
                .anyMatch(line -> line.startsWith("Follow-up: the seeds of 10.0.2.1"))
                .anyMatch(line -> line.startsWith("Follow-up: 10.0.2.1 started with auto_bootstrap: false"))
                .contains("Not checked on 10.0.2.2: no route");
    }

    @Test
    void rolesLoseDatacentersThatHaveLeftBecauseCassandraRefusesTheirNames() {
        Map<String, Set<String>> limits = Map.of("billing", Set.of("old", "gone"), "done", Set.of("old", "new"));

        assertThat(RoleAccess.computeChanges(limits, Set.of("old", "new"), "new", true))
                .isEqualTo(Map.of("billing", Set.of("old", "new")));
        assertThat(RoleAccess.computeChanges(limits, Set.of("old", "new"), "new", false))
                .isEqualTo(Map.of("done", Set.of("old")));
    }

    @Test
    void noOldNodeLeavesUntilEveryStayingNodeIsSeenToHaveASeedThatStays() {
        List<Peer> staying = List.of(peer("127.0.2.1", "dc_new"), peer("127.0.2.2", "dc_new"));
        StartupSettings oldSeed = new StartupSettings(Set.of("127.0.1.1"), false);
        StartupSettings bothSides = new StartupSettings(Set.of("127.0.1.1", "127.0.2.1"), false);

        assertThat(List.of(Map.of("127.0.2.1", bothSides, "127.0.2.2", oldSeed), Map.of("127.0.2.1", bothSides)))
                .allSatisfy(seeds -> assertThat(
                                CheckSeedsHandler.requestStayingSeeds(staying, seeds, true, Optional.empty(), "answer"))
                        .get()
                        .isInstanceOfSatisfying(Outcome.NeedsOperator.class, asking -> assertThat(List.of(
                                        asking.request().title().orElseThrow(),
                                        asking.request().describeQuestion()))
                                .allMatch(text -> text.contains("seed"))));
        assertThat(CheckSeedsHandler.requestStayingSeeds(
                        staying,
                        Map.of("127.0.2.1", bothSides, "127.0.2.2", bothSides),
                        true,
                        Optional.empty(),
                        "answer"))
                .isEmpty();
    }

    @Test
    void aNodeThatJoinsAnotherDatacenterIsNamed() {
        JoinDatacenter step = new JoinDatacenter("dc_new", Map.of("r1", 1));
        Function<String, Ring> ring =
                datacenter -> new Ring("orders", "Murmur3Partitioner", List.of(peer("127.0.2.1", datacenter)), "");

        assertThat(JoinDatacenterHandler.findWrongDatacenter(
                        step, new NodeDirectory(TestClusters.orders(), new FakeHosts()), ring.apply("dc_old")))
                .get()
                .asString()
                .startsWith("Node 127.0.2.1 has joined datacenter dc_old, expected dc_new");
        assertThat(JoinDatacenterHandler.findWrongDatacenter(
                        step, new NodeDirectory(TestClusters.orders(), new FakeHosts()), ring.apply("unknown")))
                .isEmpty();
    }

    private static Outcome verify(
            EffectiveSettings source, Map<String, String> chosen, Optional<EffectiveSettings> node) {
        NewNodeSettingsCheck verdict =
                new NewNodeSettingsCheck(new VerifySettings("new", "old", PLANNED, chosen, node.isEmpty()), source);
        verdict.addNode("new-1", node);
        return verdict.outcome();
    }

    private static OperatorAcceptance answered(String reason) {
        return new OperatorAcceptance(Optional.of(reason), UNANSWERED.command());
    }

    private static String reason(Outcome outcome) {
        return ((Outcome.Blocked) outcome).reason();
    }

    private static List<String> evidence(Outcome outcome) {
        return ((Outcome.Done) outcome).evidence();
    }

    private static Peer peer(String address, String datacenter) {
        return new Peer(address, new Endpoint(address, 9042), address, datacenter, "r1", "5.0.9", "v1", 16);
    }
}
