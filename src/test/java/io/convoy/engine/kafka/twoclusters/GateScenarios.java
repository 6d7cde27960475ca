package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.brokers.TargetIdentityCheck;
import io.convoy.engine.kafka.connection.AccessAdmin;
import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.guards.AccessProof;
import io.convoy.engine.kafka.guards.GuardProbe;
import io.convoy.engine.kafka.guards.MirrorProof;
import io.convoy.engine.kafka.guards.MirroredSourceGuard;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.guard.StepPrelude;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import io.convoy.migration.provision.ProvisionerSelector;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Scenarios that change two real clusters in the middle of a move, and check the client gates and the deletion. */
record GateScenarios(KafkaRig rig, ChangePlan plan) {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final AclBinding LATE_GRANT = AccessDiffTest.reads("late");
    private static final String LATE_GRANT_NAME = new AccessEntry.Acl(LATE_GRANT).name();

    /** Revokes an ACL and a quota that Convoy has copied, and adds a grant and a user, before any client has moved. */
    void changeAccessBeforeClientsMove(AclBinding copiedAcl, ClientQuotaEntity copiedQuota) throws Exception {
        AccessAdmin source = side("dc_from").accessAdmin();
        source.removeAcls(List.of(copiedAcl));
        source.removeQuota(copiedQuota, "consumer_byte_rate");
        source.addAcls(List.of(LATE_GRANT));
        try (Admin admin = KafkaClusterPair.createAdmin(KafkaClusterPair.SOURCE)) {
            ScramCredentialInfo credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("late", credential, "password")))
                    .all()
                    .get();

            awaitObjections("stop-consumers", new AccessProof(rig.connections()), "user:late");
            await().atMost(PATIENCE).untilAsserted(() -> {
                AccessRules rules = side("dc_to").accessAdmin().readRules();
                assertThat(rules.allAcls()).containsExactly(LATE_GRANT);
                assertThat(rules.quotas()).isEmpty();
            });

            admin.alterUserScramCredentials(
                            List.of(new UserScramCredentialDeletion("late", ScramMechanism.SCRAM_SHA_256)))
                    .all()
                    .get();
        }
        awaitOpen("stop-consumers", new AccessProof(rig.connections()));
    }

    /** Revokes the late grant while a consumer reads in the destination, which only the operator may repeat there. */
    void revokeAccessAfterClientsHaveMoved() {
        side("dc_from").accessAdmin().removeAcls(List.of(LATE_GRANT));

        awaitObjections("start-consumers", new AccessProof(rig.connections()), LATE_GRANT_NAME);
        assertThat(side("dc_to").accessAdmin().readRules().allAcls()).contains(LATE_GRANT);

        side("dc_to").accessAdmin().removeAcls(List.of(LATE_GRANT));
        awaitOpen("switch-producers", new AccessProof(rig.connections()));
    }

    /** Recreates one mirrored topic with more records than it had, and removes uncopied records from another. */
    void damageCopies(String recreatedTopic, String truncatedTopic, MirrorMakerReconciler reconciler) throws Exception {
        MirrorProof proof = new MirrorProof(rig.connections(), reconciler);
        awaitOpen("switch-producers", proof);

        side("dc_from")
                .withAdmin((admin, awaiter) -> awaiter.await(
                        admin.deleteTopics(List.of(recreatedTopic)).all(), "deleting a topic"));
        // The source creates topics on demand, and MirrorMaker's consumer asks for this one at once.
        await("the lasting absence of the deleted topic")
                .during(Duration.ofSeconds(5))
                .atMost(Duration.ofMinutes(2))
                .until(() -> side("dc_from").listTopics().stream()
                        .noneMatch(topic -> topic.name().equals(recreatedTopic)));
        KafkaClusterPair.createTopic(recreatedTopic, 1, Map.of());
        for (int count = 0; count < 3; count++) {
            DeletionScenarios.produceRecord(recreatedTopic);
        }
        removeRecordsBeforeTheyAreCopied(truncatedTopic);
        String[] objections = Stream.of(recreatedTopic, truncatedTopic)
                .map(topic -> "topic:" + topic)
                .sorted()
                .toArray(String[]::new);
        awaitObjections("switch-producers", proof, objections);

        DeletionScenarios.produceRecord(truncatedTopic);
        List<String> evidence = rig.completeStep(
                new MirrorTopicsHandler(rig.connections(), reconciler),
                new LabSteps(plan, rig.cluster()).findStep("mirror-last-records", MirrorTopics.class));
        assertThat(evidence)
                .anyMatch(line -> line.contains(recreatedTopic + " is incomplete: It was deleted and created again"))
                .anyMatch(line -> line.contains(truncatedTopic + " is incomplete") && line.contains("left the source"))
                .contains("MirrorMaker has copied the other 11 partitions of dc_from to their ends");
        awaitObjections("switch-producers", proof, objections);
        DeletionGuard guard =
                new MirroredSourceGuard(rig.connections(), new ProvisionerSelector(TestLab::provisioner), reconciler);
        Outcome deletion = new GuardProbe(plan, rig.cluster(), rig.driver().notes(), guard)
                .checkGuard("retire-dc_from", Direction.FORWARD)
                .orElseThrow();
        assertThat(StepObjections.listIn(deletion))
                .filteredOn(objection -> objection.detail().contains("MirrorMaker"))
                .extracting(StepObjection::name)
                .containsExactly(objections);
    }

    /** MirrorMaker reads only committed records, so it cannot copy those of an open transaction. */
    private static void removeRecordsBeforeTheyAreCopied(String topic) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", KafkaClusterPair.SOURCE.bootstrapServers(), "transactional.id", "gap");
        try (Admin admin = KafkaClusterPair.createAdmin(KafkaClusterPair.SOURCE);
                KafkaProducer<byte[], byte[]> producer =
                        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int count = 0; count < 50; count++) {
                var unused = producer.send(new ProducerRecord<>(topic, 0, null, new byte[1]));
            }
            long last = producer.send(new ProducerRecord<>(topic, 0, null, new byte[1]))
                    .get()
                    .offset();
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> admin.deleteRecords(Map.of(
                                            new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(last + 1)))
                                    .all()
                                    .get()
                            == null);
            producer.commitTransaction();
        }
    }

    /** Creates a topic in the source after the plan has created the others in the destination. */
    void createTopicAtGate(String gate) throws Exception {
        KafkaClusterPair.createTopic("late", 2, Map.of("retention.ms", "987654321"));
        await().atMost(PATIENCE).until(() -> side("dc_from").listTopics().stream()
                .anyMatch(topic -> topic.name().equals("late")));
        TopicsProof proof = new TopicsProof(rig.connections());

        assertThat(at(gate, Direction.FORWARD, rig.driver().notes()).check(proof))
                .containsInstanceOf(Outcome.Waiting.class);
        awaitOpen(gate, proof);

        await().atMost(PATIENCE)
                .ignoreException(UnreachableKafkaException.class)
                .untilAsserted(() -> assertThat(side("dc_to").listTopics())
                        .isEqualTo(side("dc_from").listTopics()));
    }

    /** Checks a plan that expects another id than the running destination has, which makes that cluster a foreign one. */
    void leaveForeignClusterAlone() {
        TargetIdentityCheck check = new TargetIdentityCheck(rig.connections());
        String id = side("dc_to").readLiveBrokers().clusterId();
        GateScenarios foreign = new GateScenarios(
                rig, PlanSerializer.fromYaml(PlanSerializer.toYaml(plan).replace(id, "AnotherIdThanItHas0000")));
        for (String step : List.of("provision-dc_to", "found-dc_to", "make-topics", "copy-access", "retire-dc_from")) {
            PlanPosition poll = foreign.at(step, Direction.FORWARD, JsonNotes.empty());
            assertThat(TestChecks.check(check, poll.position(), poll.context()))
                    .as(step)
                    .get()
                    .isInstanceOfSatisfying(
                            Outcome.Blocked.class,
                            blocked -> assertThat(blocked.reason()).contains(id).doesNotContain("delete"));
        }
        assertThat(TestChecks.of(check)
                        .listEntries(
                                StepPrelude.class,
                                foreign.at("found-dc_to", Direction.FORWARD, JsonNotes.empty())
                                        .position()))
                .anyMatch(entry -> entry.has(CheckRow.Option.DESPITE_OVERRIDE));
        for (String step : List.of("make-topics", "provision-dc_to")) {
            PlanPosition foreignUndo = foreign.at(step, Direction.BACK, JsonNotes.empty());
            assertThat(TestChecks.check(check, foreignUndo.position(), foreignUndo.context()))
                    .as(step)
                    .containsInstanceOf(Outcome.Done.class);
            for (Direction direction : Direction.values()) {
                PlanPosition own = at(step, direction, rig.driver().notes());
                await().atMost(PATIENCE).until(() -> TestChecks.check(check, own.position(), own.context())
                        .isEmpty());
            }
        }
    }

    /** Checks the plan of a shared cluster whose new brokers have the addresses of the running destination. */
    void leaveForeignBrokersOfASharedClusterAlone() {
        TargetIdentityCheck check = new TargetIdentityCheck(rig.connections());
        GateScenarios shared =
                new GateScenarios(rig, SharedClusterPlanBuilder.build("lab", PaymentsClusterFixture.healthy()));
        RunNotes notes = JsonNotes.empty();
        PlanPosition undo = shared.at("provision-dc_new", Direction.BACK, notes);
        PlanPosition order = shared.at("provision-dc_new", Direction.FORWARD, notes);

        assertThat(TestChecks.check(check, undo.position(), undo.context()))
                .as("ordered nodes may have joined")
                .containsInstanceOf(Outcome.Blocked.class);
        assertThat(TestChecks.check(check, order.position(), order.context()))
                .containsInstanceOf(Outcome.Blocked.class);
        assertThat(TestChecks.check(check, undo.position(), undo.context()))
                .as("no node was ordered")
                .containsInstanceOf(Outcome.Done.class);
    }

    private void awaitObjections(String gate, ClientGateProof proof, String... names) {
        await().atMost(PATIENCE)
                .ignoreException(UnreachableKafkaException.class)
                .untilAsserted(() -> assertThat(
                                at(gate, Direction.FORWARD, rig.driver().notes())
                                        .listObjections(proof))
                        .containsExactly(names));
    }

    private void awaitOpen(String gate, ClientGateProof proof) {
        await().atMost(PATIENCE)
                .ignoreException(UnreachableKafkaException.class)
                .untilAsserted(() -> assertThat(
                                at(gate, Direction.FORWARD, rig.driver().notes())
                                        .check(proof))
                        .isEmpty());
    }

    private PlanPosition at(String stepName, Direction direction, RunNotes notes) {
        return PlanPosition.at(plan, stepName, direction, rig.cluster(), notes, Instant.now());
    }

    private TopicAndGroupAdmin side(String datacenter) {
        return rig.connections().getTopicAdminForSide(rig.cluster(), datacenter);
    }
}
