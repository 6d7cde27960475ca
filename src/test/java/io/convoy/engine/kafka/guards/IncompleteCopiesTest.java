package io.convoy.engine.kafka.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.guards.SimulatedKafka.Topic;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.sharedcluster.PlannedTarget;
import io.convoy.engine.kafka.twoclusters.IncompleteCopies;
import io.convoy.engine.kafka.twoclusters.MirrorHistory;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.RunWatchers;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.ProvisionerSelector;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recreated topics and gaps close the client gates and stop the source's deletion; ordinary events do neither. */
class IncompleteCopiesTest implements ClusterContents.Factory {

    private static final ProvisionerSelector PROVISIONERS =
            new ProvisionerSelector(() -> new ObservingProvisioner(order -> new ProvisionState.Present("")));
    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final List<String> GATES = List.of("stop-consumers", "start-consumers", "switch-producers");

    private final SimulatedKafka source = new SimulatedKafka();
    private final SimulatedKafka destination = new SimulatedKafka();
    private final RunNotes notes = JsonNotes.empty();
    private final Topic orders = source.createTopic("orders", BROKERS);
    private ChangePlan plan = MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move());
    private Instant now = Instant.EPOCH;
    private Optional<String> mirrorProblem = Optional.empty();

    @BeforeEach
    void copyFiveHundredRecords() {
        destination.clusterId = PlannedTarget.of(plan).orElseThrow().clusterId();
        source.liveBrokers.addAll(BROKERS);
        destination.liveBrokers.addAll(BROKERS);
        orders.endOffset = 500;
        copy(orders);
    }

    @Test
    void aCopyWithOtherContentsStopsTheDeletionUntilItIsCorrected() {
        destination.createTopic("orders", BROKERS).content = 7;
        assertThat(listDeletionObjections()).containsExactly("topic:orders");

        destination.createTopic("orders", BROKERS).content = orders.content;
        assertThat(listDeletionObjections()).isEmpty();
    }

    @Test
    void aTopicThatIsCreatedAndRecreatedDuringTheMoveIsAnObjection() {
        pollAt("start-mirror");
        Topic late = source.createTopic("late", BROKERS);
        late.endOffset = 500;
        copy(late);
        pollAt("follow-groups");

        late.id = "second";
        late.endOffset = 800;
        copy(late);

        assertObjections("topic:late");
        assertThat(notes.listMeasurements())
                .flatExtracting(Measurement::rows)
                .anyMatch(row -> row.get(0).equals("late") && row.get(1).contains("created again"));
    }

    @ParameterizedTest
    @CsvSource({"0, 1000000, false", "2, 500, false", "2, 1000, false", "2, 1000000, true"})
    void aCompactedTopicThatMayHaveLaggedForADayWaitsUntilItsKeysAreCompared(int days, long end, boolean isObjection) {
        orders.isCompacted = true;
        pollAt("follow-groups");

        now = now.plus(Duration.ofDays(days));
        orders.endOffset = end;
        copy(orders);

        assertThat(at("stop-consumers").listObjections(proof())).hasSize(isObjection ? 1 : 0);
        StepContext context = at("stop-consumers").context();
        assertThat(IncompleteCopies.load(context)
                        .raise("dc_new", context, Duration.ZERO)
                        .toString())
                .doesNotContain(MirrorHistory.REMEDY);

        for (int poll = 0; poll < 10; poll++) {
            pollAt("follow-groups");
        }
        assertObjections();
    }

    @ParameterizedTest
    @CsvSource({"false, 500, true", "true, 500, false", "true, 499, true"})
    void theKeysOfAReleasedWriterAreNotTakenForDeleted(boolean isReleased, long offsetOfKey, boolean isObjection) {
        orders.isCompacted = true;
        pollAt("follow-groups");
        TopicOwnership.release(isReleased ? List.of("orders") : List.of(), notes);

        now = now.plus(Duration.ofDays(2));
        orders.endOffset = 600;
        copy(orders);
        destination.createTopic("orders", BROKERS).offsetOfOtherKey = offsetOfKey;

        assertThat(at("stop-consumers").listObjections(proof())).hasSize(isObjection ? 1 : 0);
    }

    @Test
    void aCopiedChangelogThatEndsWithAMarkerDoesNotLagDuringALongInitialCopy() {
        copyLargeCompactedTopicExceptItsLastOffset();
        orders.trailingMarkers = 1;

        pollInitialCopyForTwoDays();

        assertThat(at("stop-consumers").listObjections(proof())).isEmpty();
    }

    @Test
    void raisingTheTombstoneRetentionTooLateDoesNotHideTheLag() {
        copyLargeCompactedTopicExceptItsLastOffset();
        pollInitialCopyForTwoDays();

        orders.tombstoneRetention = Duration.ofDays(30);
        copy(orders);

        assertThat(at("stop-consumers").listObjections(proof())).containsExactly("topic:orders");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReleasedTopicThatIsRecreatedIsAnObjectionAndKeepsItsCopy(boolean isInSource) {
        pollAt("follow-groups");
        TopicOwnership.record(at("follow-groups").position(), notes);
        assertThat(TopicOwnership.mayClientsUseCopy("orders", notes)).isFalse();
        TopicOwnership.release(List.of("orders"), notes);

        (isInSource ? source : destination).createTopic("orders", BROKERS).id = "second";

        assertObjections("topic:orders");
        assertThat(TopicOwnership.mayClientsUseCopy("orders", notes)).isTrue();
    }

    @Test
    void aRecreatedCopyIsAnObjectionAlthoughItGetsNewRecords() {
        pollAt("follow-groups");
        destination.topics.remove("orders");
        assertObjections("topic:orders");

        destination.createTopic("orders", BROKERS).id = "second";
        orders.endOffset = 1500;
        copy(orders);

        assertObjections("topic:orders");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withoutIdsARecreationIsSeenIfTheTopicWasMissingOrShorter(boolean wasMissing) {
        orders.id = TopicLogs.NO_ID;
        pollAt("follow-groups");
        if (wasMissing) {
            source.topics.remove("orders");
        } else {
            orders.endOffset = 100;
        }
        pollAt("follow-groups");

        source.topics.put("orders", orders);
        orders.endOffset = 800;
        copy(orders);

        assertObjections("topic:orders");
    }

    @Test
    void theReportSaysThatAnOldSourceHasNoIds() {
        orders.id = TopicLogs.NO_ID;

        assertObjections();
        assertThat(notes.listMeasurements())
                .flatExtracting(Measurement::unobserved)
                .anyMatch(line -> line.contains("no topic ids"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aGapStaysAnObjectionAfterMirrorMakerHasSkippedIt(boolean isSeenAtOnce) {
        pollAt("follow-groups");
        orders.startOffset = 550;
        orders.endOffset = 550;
        if (isSeenAtOnce) {
            assertObjections("topic:orders");
        }

        orders.endOffset = 600;
        copy(orders);

        assertObjections("topic:orders");
    }

    @Test
    void aRunThatHasNoHistoryYetSeesAGapThatIsStillOpen() {
        orders.startOffset = 550;
        orders.endOffset = 550;

        assertObjections("topic:orders");
    }

    @Test
    void recordsThatWereOnTheirWayWhenTheyWereRemovedAreNoGap() {
        pollAt("follow-groups");
        orders.startOffset = 550;
        orders.endOffset = 550;
        pollAt("follow-groups");

        destination.createTopic("orders", BROKERS).endOffset = 550;
        destination.mirrorOffsets.put(orders.partition(), 550L);

        assertObjections();
    }

    @Test
    void retentionOfCopiedRecordsIsNoGap() {
        pollAt("follow-groups");
        orders.endOffset = 2000;
        copy(orders);
        orders.startOffset = 1500;

        assertObjections();
    }

    @Test
    void aGapOfTheInitialCopyIsClearedWhenAllGroupsHavePassedIt() {
        skipRecordsUpToOneThousand("mirror-topics");
        orders.committedOffset = 999;
        assertObjections("topic:orders");

        orders.committedOffset = 1000;
        assertThat(at("stop-consumers").listObjections(proof())).isEmpty();
    }

    @Test
    void aLaterGapStaysBecauseReadersMayHaveMoved() {
        skipRecordsUpToOneThousand("follow-groups");
        orders.committedOffset = 1500;
        assertObjections("topic:orders");
    }

    @Test
    void oldRecordsMayExpireDuringTheInitialCopy() {
        Topic large = source.createTopic("large", BROKERS);
        large.endOffset = 9000;
        pollAt("start-mirror");
        large.startOffset = 4000;
        pollAt("mirror-topics");
        copy(large);

        assertObjections();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void offsetsWithoutRecordsAreNoGap(boolean isCompacted) {
        orders.isCompacted = isCompacted;
        orders.transactionalProducers = isCompacted ? 0 : 1;
        pollAt("follow-groups");
        orders.endOffset = 1500;
        orders.startOffset = 1000;
        destination.createTopic("orders", BROKERS).endOffset = 1000;
        destination.mirrorOffsets.put(orders.partition(), 1500L);

        assertObjections();
    }

    @Test
    void expiredMarkersAndAbortedRecordsAreNoGap() {
        orders.endOffset = 510;
        orders.trailingMarkers = 10;
        pollAt("follow-groups");
        orders.startOffset = 510;
        assertObjections();

        orders.transactionalProducers = 1;
        orders.endOffset = 520;
        copy(orders);
        orders.startOffset = 521;
        orders.endOffset = 521;
        assertObjections();
    }

    @Test
    void aWaiverOpensTheGatesButDoesNotAllowTheDeletion() {
        pollAt("follow-groups");
        orders.id = "second";
        Waiver.save(notes, new Waiver(StepObjection.waivable("topic", "orders", ""), "restored", "ann", now));

        assertThat(at("switch-producers").check(proof())).isEmpty();
        assertThat(listDeletionObjections()).containsExactly("topic:orders");
    }

    @ParameterizedTest
    @CsvSource({"topic, orders, true", "proof, mirror, true", "proof, repeated-copies, false"})
    void theWaiverOfAFaultyCopyReleasesNoClientOntoItsReplacement(String type, String name, boolean isHeld) {
        TopicOwnership.record(at("follow-groups").position(), notes);
        pollAt("follow-groups");
        orders.id = "second";
        destination.createTopic("orders", BROKERS).startOffset = 500;
        assertThat(at("stop-consumers").listObjections(proof())).isEmpty();

        Waiver.save(notes, new Waiver(StepObjection.waivable(type, name, ""), "checked", "ann", now));

        assertThat(at("start-consumers")
                        .check(new RepeatedCopyProof())
                        .filter(Outcome.Waiting.class::isInstance)
                        .isPresent())
                .isEqualTo(isHeld);
        assertThat(IncompleteCopies.load(at("start-consumers").context())
                        .repeated()
                        .contains("orders"))
                .isEqualTo(isHeld);
    }

    @Test
    void everyGateIsClosedWhileMirrorMakerIsDownExceptInARollback() {
        mirrorProblem = Optional.of("MirrorMaker is not running");

        assertThat(GATES)
                .allSatisfy(gate -> assertThat(at(gate).check(proof())).containsInstanceOf(Outcome.Blocked.class));
        assertThat(PlanPosition.at(plan, "stop-consumers", Direction.BACK, PaymentsClusterFixture.cluster(), notes, now)
                        .check(proof()))
                .isEmpty();
    }

    @Test
    void aUserThatOnlyOneClusterHasStopsTheDeletion() {
        source.accessRules = new AccessRules(Optional.empty(), Map.of(), Set.of("added"));
        destination.accessRules = new AccessRules(Optional.empty(), Map.of(), Set.of("removed"));

        assertThat(listDeletionObjections()).containsExactly("user:added", "user:removed");
    }

    @Test
    void aDrainedTopicThatIsRecreatedWithAsManyRecordsIsNotDrained() {
        plan = DrainOutPlanBuilder.build("fleet", TwoClustersTest.move());
        DeletionGuard guard = new DrainedClusterGuard(this, PROVISIONERS);
        orders.committedOffset = 500;
        assertThat(listObjections(guard)).isEmpty();

        orders.id = "second";
        orders.committedOffset = 0;
        source.accessRules = new AccessRules(Optional.empty(), Map.of(), Set.of("added"));

        assertThat(listObjections(guard)).containsExactly("user:added", "topic:orders");
    }

    @Test
    void anotherClusterAtTheDestinationsAddressIsNotTakenForADamagedCopy() {
        String plannedId = destination.clusterId;
        Topic copy = Objects.requireNonNull(destination.topics.get("orders"));
        String copyId = copy.id;
        destination.clusterId = "foreign";
        copy.id = "foreign";
        pollAt("stop-consumers");

        destination.clusterId = plannedId;
        copy.id = copyId;
        assertObjections();
    }

    /** Copies as MirrorMaker does: from its recorded offset, or from the start if that is higher. */
    private void copy(Topic topic) {
        long from = Math.max(topic.startOffset, destination.mirrorOffsets.getOrDefault(topic.partition(), 0L));
        destination.createTopic(topic.name, BROKERS).endOffset += topic.endOffset - from;
        destination.mirrorOffsets.put(topic.partition(), topic.endOffset);
    }

    private void copyLargeCompactedTopicExceptItsLastOffset() {
        orders.isCompacted = true;
        orders.endOffset = 1_000_000;
        copy(orders);
        orders.endOffset++;
    }

    private void skipRecordsUpToOneThousand(String stepName) {
        pollAt(stepName);
        orders.endOffset = 1500;
        orders.startOffset = 1000;
        copy(orders);
        pollAt(stepName);
    }

    private void pollInitialCopyForTwoDays() {
        for (int hour = 0; hour < 48; hour++) {
            pollAt("mirror-topics");
        }
    }

    private void pollAt(String stepName) {
        PlanPosition poll = at(stepName);
        RunWatchers.watch(
                TestChecks.of(new MirrorWatcher(this), new DestinationIdentity(this)), poll.position(), poll.context());
    }

    private void assertObjections(String... names) {
        for (String gate : GATES) {
            assertThat(at(gate).listObjections(proof())).as(gate).containsExactly(names);
        }
        // The deletion also waits for topics that were written to recently, so it is checked after the quiet time.
        listDeletionObjections();
        assertThat(listDeletionObjections()).containsExactly(names);
    }

    private List<String> listDeletionObjections() {
        return listObjections(new MirroredSourceGuard(this, PROVISIONERS, polled -> mirrorProblem));
    }

    private List<String> listObjections(DeletionGuard guard) {
        PlanPosition poll = at("retire-dc_old");
        return guard
                .check(poll.position().findCurrentStep().orElseThrow(), poll.position(), poll.context())
                .map(StepObjections::listIn)
                .orElse(List.of())
                .stream()
                .map(StepObjection::name)
                .toList();
    }

    private MirrorProof proof() {
        return new MirrorProof(
                this,
                polled -> mirrorProblem.map(
                        problem -> new Outcome.Blocked(KafkaCode.MIRROR_UNHEALTHY, problem, Duration.ZERO)));
    }

    private PlanPosition at(String stepName) {
        now = now.plus(Duration.ofHours(1));
        return PlanPosition.at(plan, stepName, Direction.FORWARD, PaymentsClusterFixture.cluster(), notes, now);
    }

    @Override
    public ClusterContents openShared(Cluster cluster) {
        throw new AssertionError("Two clusters are read one at a time");
    }

    @Override
    public ClusterContents openSide(StepContext context, String datacenter) {
        return datacenter.equals("dc_old") ? source : destination;
    }
}
