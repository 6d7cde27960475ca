package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Actor;
import io.convoy.engine.kafka.clients.ProducerTrace;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.condition.ScheduleCode;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunRequest;
import io.convoy.migration.plan.model.TopicSelection;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirroredApplicationsTest {

    private static final String SHOP = "shop, writes: [orders]";
    private static final String MAIL = "mail, groups: ['mail*']";

    private final CutoverRig rig = new CutoverRig(Optional.of(""), "orders");
    private final FakeClusterPair clusters = rig.clusters;

    @BeforeEach
    void startAWriterAndItsReader() {
        rig.declare(SHOP, MAIL);
        clusters.read(OLD, "mail", "orders");
    }

    @Test
    void aWriterWaitsForItsOwnReadersOnly() {
        clusters.createTopic("logs", "delete");
        clusters.read(OLD, "archive", "logs");
        assertThat(rig.questions()).containsExactly("mail STOP", "unclaimed STOP");

        rig.move("mail", "orders", OLD, NEW);

        assertThat(rig.questions()).containsExactly("shop STOP", "unclaimed STOP");
    }

    @Test
    void aTopicIsReleasedWithItsWriter() {
        clusters.createTopic("logs", "delete");
        rig.move("mail", "orders", OLD, NEW);
        assertThat(isReleased("orders")).isFalse();
        rig.answer("shop", "STOP");
        clusters.copyAll();
        assertThat(rig.questions()).contains("shop START");
        assertThat(isReleased("orders")).isTrue();

        // A run of Convoy 0.3.0 has no such note.
        rig.nextContext().notes().remove(new NoteKey<>("kafka/released-topics", Record.class));
        assertThat(isReleased("orders")).isTrue();
        rig.poll();
        assertThat(isReleased("orders")).isTrue();
        assertThat(isReleased("logs")).isFalse();
    }

    @Test
    void aTopicThatAReleasedWriterAddsIsReleasedUnlessItIsOrderedOrReadInTheSource() {
        rig.ordered = TopicSelection.COMPACTED;
        rig.move("mail", "orders", OLD, NEW);
        assertThat(rig.questions()).contains("shop MOVE");
        clusters.createTopic("clicks", "delete");
        clusters.createTopic("carts", "compact");
        clusters.createTopic("logs", "delete");
        clusters.read(OLD, "archive", "logs");

        rig.declare("shop, writes: [orders, clicks, carts, logs]", MAIL);
        rig.poll();

        assertThat(List.of("clicks", "carts", "logs"))
                .filteredOn(this::isReleased)
                .containsExactly("clicks");
    }

    private boolean isReleased(String topic) {
        return TopicOwnership.loadReleaseFilter(rig.nextContext().notes())
                .test(new TopicDefinition(topic, 1, 1, Map.of()));
    }

    @Test
    void anAnswerCountsOnlyWhenTheClustersShowIt() {
        rig.answer("mail", "STOP");
        assertThat(rig.objections()).containsExactly("group:mail");
        clusters.leave(OLD, "mail");
        clusters.untranslatableGroups.add("mail");
        assertThat(rig.questions()).isEmpty();
        clusters.untranslatableGroups.clear();
        rig.answer("mail", "START");
        clusters.read(NEW, "mail", "another");

        assertThat(rig.questions()).isEmpty();
        assertThat(rig.status("mail").detail()).contains("does not read orders");
    }

    @Test
    void anOrderedWriterIsReleasedOnlyAfterItsTopicIsQuietAndCopied() {
        rig.move("mail", "orders", OLD, NEW);
        rig.answer("shop", "STOP");
        for (int poll = 0; poll < 5; poll++) {
            clusters.write(OLD, "orders", 1);
            clusters.copyAll();
            rig.poll();
        }
        clusters.write(OLD, "orders", 1);
        assertThat(rig.firstObjections()).containsExactly("order:orders");
        assertThat(rig.question("shop")).isEmpty();

        clusters.copyAll();
        rig.answer("shop", "START");
        clusters.write(NEW, "orders", 1);
        assertThat(rig.finish()).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aWriteToTheSourceAfterTheReleaseIsAnObjectionUntilItIsWaived() {
        rig.move("mail", "orders", OLD, NEW);
        rig.answer("shop", "STOP");
        rig.answer("shop", "START");
        clusters.write(OLD, "orders", 1);
        clusters.copyAll();
        assertThat(rig.objections()).containsExactly("order:orders");

        rig.waive("order", "orders");
        assertThat(rig.finish()).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void noApplicationIsStoppedWhileMirrorMakerIsFarBehindInItsTopics() {
        clusters.write(OLD, "orders", 50_000);
        assertThat(rig.questions()).isEmpty();
    }

    @Test
    void ifOrderDoesNotMatterOnlyTheWritersOfCompactedAndListedTopicsStop() {
        rig.ordered = TopicSelection.COMPACTED;
        clusters.createTopic("prices", "compact");
        clusters.createTopic("ledger", "delete");
        rig.declare(SHOP, MAIL + ", ordered: [ledger]", "pricing, writes: [prices]", "bank, writes: [ledger]");
        rig.move("mail", "orders", OLD, NEW);

        assertThat(rig.questions()).containsExactlyInAnyOrder("shop MOVE", "pricing STOP", "bank STOP");
    }

    @Test
    void allWritersOfAnOrderedTopicStopBeforeAnyStarts() {
        rig.declare(SHOP, MAIL, "till, writes: [orders]");
        rig.move("mail", "orders", OLD, NEW);
        rig.answer("shop", "STOP");
        assertThat(rig.questions()).containsExactly("till STOP");

        rig.answer("till", "STOP");

        assertThat(rig.questions()).containsExactly("shop START", "till START");
    }

    @Test
    void aWriterOfASharedDeadLetterTopicWaitsOnlyForTheRecordsUpToItsStop() {
        clusters.createTopic("dlq", "delete");
        rig.declare("shop, writes: [orders, dlq]", MAIL, "till, writes: [dlq]");
        rig.answer("till", "STOP");
        rig.beforePoll = () -> clusters.write(OLD, "dlq", 1);
        assertThat(rig.firstObjections()).containsExactly("order:dlq");

        clusters.copyAll();
        rig.answer("till", "START");

        assertThat(rig.objections()).isEmpty();
        assertThat(rig.status("till").state().isDone()).isTrue();
    }

    @Test
    void applicationsThatShareAGroupBothWaitForItsOffsets() {
        rig.declare(SHOP, MAIL, "sms, groups: [mail]");
        rig.answer("sms", "STOP");
        clusters.leave(OLD, "mail");
        assertThat(rig.questions()).containsExactly("mail STOP");

        rig.answer("mail", "STOP");

        assertThat(rig.questions()).containsExactlyInAnyOrder("mail START", "sms START");
    }

    @Test
    void applicationsThatReadEachOtherMoveAsAUnit() {
        clusters.createTopic("replies", "delete");
        rig.declare(SHOP + ", reads: [replies]", MAIL + ", writes: [replies]");
        rig.answer("shop", "STOP");
        rig.answer("mail", "STOP");
        assertThat(rig.questions()).isEmpty();

        clusters.leave(OLD, "mail");

        assertThat(rig.questions()).containsExactlyInAnyOrder("shop START", "mail START");
    }

    @Test
    void aStreamsApplicationWaitsForThePointOfNoReturnAndItsChangelogAndThenCannotGoBack() {
        clusters.createTopic("mail-totals-changelog", "compact");
        rig.scope = Scope.READERS;
        assertThat(rig.questions()).isEmpty();
        rig.scope = Scope.ALL;
        rig.answer("mail", "STOP");
        clusters.write(OLD, "mail-totals-changelog", 3);
        clusters.leave(OLD, "mail");
        assertThat(rig.firstObjections()).containsExactly("order:mail-totals-changelog");

        clusters.copyAll();

        assertThat(rig.questions()).containsExactly("mail START");
        assertThatThrownBy(() -> rig.goBack("mail")).hasMessageContaining("nothing copies records back");
    }

    @Test
    void aConsumerGoesBackUntilItsWriterIsReleased() {
        rig.move("mail", "orders", OLD, NEW);
        rig.goBack("mail");
        rig.move("mail", "orders", NEW, OLD);
        assertThat(rig.status("mail").findOpenQuestion().orElseThrow().callsWebhook())
                .isFalse();
        rig.move("mail", "orders", OLD, NEW);
        rig.answer("shop", "STOP");
        clusters.expire("mail");
        rig.settle();

        assertThat(clusters.offsetMoves).containsExactly("mail to new", "mail to old", "mail to new");
        assertThatThrownBy(() -> rig.goBack("mail")).hasMessageContaining("shop may have written");
    }

    @Test
    void aWriterGoesBackWhenItsTopicIsQuietButItsReaderStays() {
        rig.move("mail", "orders", OLD, NEW);
        rig.answer("shop", "STOP");
        assertThat(rig.questions()).containsExactly("shop START");
        rig.goBack("shop");
        rig.beforePoll = () -> clusters.write(NEW, "orders", 1);
        rig.answer("shop", "STOP");
        assertThat(rig.objections()).containsExactly("order:orders");

        rig.beforePoll = () -> {};
        rig.answer("shop", "START");

        assertThat(rig.questions()).containsExactly("shop STOP");
        assertThatThrownBy(() -> rig.goBack("mail")).hasMessageContaining("orders may have been written");
    }

    @Test
    void theRequestToStopHasTheNewSettings() {
        rig.settle();

        assertThat(rig.status("mail").findOpenQuestion().orElseThrow().text())
                .contains(
                        "bootstrap.servers="
                                + MigrationNodes.of(rig.cluster)
                                        .targetNodes()
                                        .get(0)
                                        .address()
                                        .orElseThrow(),
                        "isolation.level=read_committed");
    }

    @Test
    void aWriterIsNotStoppedWhileAnotherApplicationWritesItsTopicUndeclared() {
        clusters.createTopic("receipts", "delete");
        rig.declare(SHOP, MAIL, "till, transactionalIds: ['till-*'], writes: [receipts]");
        clusters.producers.add(new ProducerTrace(
                "7/0",
                1,
                "transactional-id=till-1",
                "till-1",
                Optional.of(Long.MAX_VALUE),
                Optional.of(List.of("orders"))));
        rig.move("mail", "orders", OLD, NEW);

        assertThat(rig.status("shop").detail()).contains("order:orders", "till");
        assertThat(rig.questions()).doesNotContain("shop STOP");
    }

    @ParameterizedTest
    @CsvSource({
        "producer-id=7, receipts, false",
        "transactional-id=job-1, orders, false",
        "transactional-id=shop-1, orders, true",
        "producer-id=7, orders, true"
    })
    void aWriterIsStoppedOnlyIfItsDeclarationExplainsTheProducersOfItsTopic(
            String name, String furtherTopic, boolean isAsked) {
        clusters.createTopic("receipts", "delete");
        rig.declare(SHOP + ", transactionalIds: ['shop-*']", MAIL);
        clusters.producers.add(new ProducerTrace(
                "7", 1, name, name, Optional.of(Long.MAX_VALUE), Optional.of(List.of("orders", furtherTopic))));
        rig.move("mail", "orders", OLD, NEW);

        assertThat(rig.questions().contains("shop STOP")).isEqualTo(isAsked);
        assertThat(rig.status("shop").detail().contains("early-write:orders")).isNotEqualTo(isAsked);
    }

    @Test
    void aStoppedWriterRestartsInTheSourceIfItsReaderGoesBack() {
        rig.move("mail", "orders", OLD, NEW);
        rig.answer("shop", "STOP");
        rig.goBack("mail");
        rig.settle();

        assertThat(rig.status("shop").findOpenQuestion().orElseThrow().text()).startsWith("Start shop in old");
    }

    @Test
    void theOperatorLeavesALateConsumerForLaterButNotAStoppedOne() {
        rig.scope = Scope.READERS;
        clusters.read(OLD, "archive", "orders");
        rig.settle();
        clusters.leave(OLD, "mail");
        rig.confirmation = Optional.of("go on");
        assertThat(rig.settle()).isNotInstanceOf(Outcome.Done.class);
        assertThat(rig.move("mail", "orders", OLD, NEW)).isInstanceOf(Outcome.Done.class);

        rig.scope = Scope.ALL;

        assertThat(rig.questions()).containsExactly("unclaimed STOP");
    }

    @Test
    void aRollbackContinuesWithoutTheDestinationAfterAWaiver() {
        rig.scope = Scope.READERS;
        rig.move("mail", "orders", OLD, NEW);
        rig.scope = Scope.BACK;
        clusters.isDestinationDown = true;
        assertThat(rig.objections()).containsExactly("offsets:new");

        rig.waive("offsets", NEW);

        assertThat(rig.move("mail", "orders", NEW, OLD)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aGroupThatKafkaForgetsAtItsStopGetsItsOffsetsAndIsAskedToStart() {
        clusters.read(OLD, "archive", "orders");
        rig.answer("unclaimed", "STOP");
        clusters.expire("archive");

        assertThat(rig.questions()).contains("unclaimed START");
        assertThat(clusters.offsetMoves).containsExactly("archive to new");
    }

    @Test
    void outsideAWindowAnApplicationThatHasStoppedFinishesAndNoOtherIsAsked() {
        rig.settle();
        rig.interrupt(new Interruption(
                InterruptionCause.SCHEDULE,
                ScheduleCode.HELD.toCondition("outage at customer B").withAudience(Condition.Audience.FLEET)));
        assertThat(rig.questions()).isEmpty();
        clusters.leave(OLD, "mail");
        rig.answerWithoutPoll("mail");
        rig.answer("mail", "START");
        clusters.read(NEW, "mail", "orders");

        assertThat(rig.questions()).isEmpty();
        assertThat(rig.status("shop").detail()).isNotBlank().doesNotContain("customer B");
        assertThat(rig.poll().toString()).doesNotContain("customer B");
    }

    @Test
    void aPauseOfTheWaveWaitsUntilAStoppedApplicationRunsAgain() {
        rig.answer("mail", "STOP");
        clusters.leave(OLD, "mail");
        rig.interrupt(new RunRequest(RunRequest.Kind.PAUSE_WITH_WAVE, Actor.CONVOY)
                .toInterruption()
                .orElseThrow());
        assertThat(rig.mayRest()).isFalse();

        rig.answer("mail", "START");
        clusters.read(NEW, "mail", "orders");

        assertThat(rig.mayRest()).isTrue();
        assertThat(rig.questions()).isEmpty();
    }

    @Test
    void atAClosedGateAStoppedApplicationIsNotReleasedButCanGoBack() {
        rig.answer("mail", "STOP");
        clusters.leave(OLD, "mail");
        rig.interrupt(
                new Interruption(InterruptionCause.CLOSED_GATE, KafkaCode.MIRROR_UNHEALTHY.toCondition("Not now")));
        rig.pollFor(Duration.ofMinutes(1));
        assertThat(rig.question("mail")).isEmpty();

        rig.goBack("mail");

        assertThat(rig.questions()).containsExactly("mail START");
        assertThat(clusters.offsetMoves).isEmpty();
    }

    @Test
    void aUnitGoesBackAsAWhole() {
        rig.declare(SHOP, MAIL, "till, writes: [orders]");
        rig.move("mail", "orders", OLD, NEW);
        rig.answer("shop", "STOP");
        rig.settle();
        rig.goBack("till");

        assertThat(rig.questions()).containsExactly("shop START", "till START");
        assertThat(rig.status("shop").findOpenQuestion().orElseThrow().text()).startsWith("Start shop in old");
    }

    @Test
    void aGroupThatHasReadInTheSourceAgainIsCheckedBeforeItsNextProof() {
        rig.move("mail", "orders", OLD, NEW);
        clusters.read(OLD, "mail", "orders");
        rig.settle();
        clusters.leave(OLD, "mail");
        clusters.untranslatableGroups.add("mail");

        assertThat(rig.objections()).containsExactly("group:mail");
    }

    @Test
    void aJobThatRanWhileTheQuestionWasOpenNeedNotRunForTheProof() {
        rig.settle();
        clusters.read(OLD, "mail-nightly", "orders");
        rig.settle();
        clusters.leave(OLD, "mail-nightly");
        rig.move("mail", "orders", OLD, NEW);

        assertThat(rig.questions()).containsExactly("shop STOP");
    }

    @Test
    void aRollbackStartsEveryApplicationThatWasAskedToStop() {
        rig.scope = Scope.READERS;
        clusters.read(OLD, "archive", "orders");
        rig.move("mail", "orders", OLD, NEW);

        rig.scope = Scope.BACK;
        rig.answer("unclaimed", "START");

        assertThat(rig.questions()).containsExactly("mail STOP");
        assertThat(rig.move("mail", "orders", NEW, OLD)).isInstanceOf(Outcome.Done.class);
        assertThat(clusters.offsetMoves).containsExactly("mail to new", "mail to old");
    }

    @Test
    void aGroupThatAppearsInTheSourceWithdrawsTheProofAndGetsItsOffsets() {
        rig.move("mail", "orders", OLD, NEW);
        clusters.read(OLD, "mail-nightly", "orders");
        assertThat(rig.objections()).containsExactly("group:mail-nightly");

        clusters.leave(OLD, "mail-nightly");

        assertThat(rig.objections()).isEmpty();
        assertThat(clusters.offsetMoves).containsExactly("mail to new", "mail-nightly to new");
    }

    @Test
    void deletingAMovedApplicationDoesNotMoveItsGroupsAgainAndSinksAreLeftToConnect() {
        clusters.read(OLD, "connect-files", "orders");
        rig.move("mail", "orders", OLD, NEW);
        rig.declare(SHOP);

        assertThat(rig.questions()).containsExactly("shop STOP");
    }

    @Test
    void aRemovedApplicationKeepsItsQuestionUntilItIsWaived() {
        assertThat(rig.questions()).containsExactly("mail STOP");
        rig.declare(SHOP);

        assertThat(rig.objections()).containsExactly("application:mail");
        assertThat(rig.status("mail").findOpenQuestion()).isPresent();

        rig.waive("application", "mail");
        assertThat(rig.objections()).isEmpty();
        assertThat(rig.questions()).containsExactly("unclaimed STOP");
    }
}
