package io.convoy.migration.execution.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.Stubs;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.SecretReference;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.migration.execution.applications.ApplicationProbe.Verdict.Result;
import io.convoy.migration.execution.applications.ApplicationStatus.State;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.ClientArrival;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.webhook.delivery.WebhookAnswer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ApplicationGatesTest {

    private static final WebhookAnswer AGREED = new WebhookAnswer.Agreed(200);

    private final JsonNotes notes = JsonNotes.empty();
    private final SplitGate gate = new SplitGate(
            new AgreeingProbe(),
            notes,
            "name: billing, roles: b, webhook: 'env:BILLING'",
            "name: search, roles: s, webhook: 'env:SEARCH'");
    private Position position = SplitGate.positionAt("cutover", new GeneralStep.Gate("Moved?"), "old", "new");
    private Optional<String> confirmation = Optional.empty();
    private Instant now = Instant.EPOCH;

    private static final class AgreeingProbe implements ApplicationProbe {

        @Override
        public boolean appliesTo(ClientGate gate, Position position) {
            return true;
        }

        @Override
        public ApplicationProbe.Reading read(ClientGate gate, Position position, StepContext context) {
            return new ApplicationProbe.Reading(
                    "old",
                    "new",
                    List.of(),
                    Duration.ofMinutes(1),
                    (application, isGoingBack) -> Result.PROVEN.because("seen"));
        }
    }

    @Test
    void removingAnApplicationThatIsGoingBackNeedsAWaiverAndANewAnswerForUnclaimedClients() {
        confirmation = Optional.of("all have moved");
        poll();
        gate.answer("billing");
        poll();
        gate.goBack("billing");
        gate.answer("search");
        Application billing = gate.applications.remove(0);

        List<StepObjection> objections = StepObjections.listIn(pollTwice());
        assertThat(objections).extracting(StepObjection::name).containsExactly("application:billing");

        gate.applications.add(billing);
        assertThat(StepObjections.listIn(poll())).isEmpty();
        assertThat(gate.openQuestionOf("billing")).isEqualTo("move clients from new to old");

        gate.applications.remove(billing);
        Waiver.save(notes, new Waiver(objections.get(0), "shut down", "bob", now));
        assertThat(pollTwice()).isInstanceOf(Outcome.NeedsOperator.class);
        assertThat(gate.stateOf(Application.UNCLAIMED)).isEqualTo(State.ASKED);
        gate.answer(Application.UNCLAIMED);
        assertThat(poll()).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aClusterWithoutApplicationsKeepsItsGate() {
        gate.applications.clear();

        assertThat(poll()).isEqualTo(Outcome.giveUp("The gate was not split"));
        assertThat(notes.hasChanges()).isFalse();
    }

    @Test
    void aWebhookIsCalledOnceItsQuestionIsStoredAndASilentOneDelaysNoOther() {
        poll();
        assertThat(gate.calls).isEmpty();
        poll();
        reply(1, AGREED);

        assertThat(gate.calls).extracting(SplitGate.Call::receiver).containsExactly("env:BILLING", "env:SEARCH");
        assertThat(gate.stateOf("search")).isEqualTo(State.PROVEN);
        assertThat(gate.stateOf("billing")).isEqualTo(State.ASKED);
    }

    @Test
    void aDeferredCallIsRepeatedWithItsIdAndOnlyARefusalNeedsPeople() {
        confirmation = Optional.of("in advance");
        pollTwice();
        assertThat(reply(0, new WebhookAnswer.NotYet(202, "", Optional.of(Duration.ofMinutes(2)))))
                .isInstanceOf(Outcome.Waiting.class);
        assertThat(gate.calls).hasSize(2);

        now = now.plusSeconds(120);
        poll();
        assertThat(gate.calls.get(2).request()).isEqualTo(gate.calls.get(0).request());
        assertThat(reply(2, new WebhookAnswer.Refused(403, "private"))).isInstanceOf(Outcome.NeedsOperator.class);

        gate.answer("billing");
        assertThat(reply(1, AGREED)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void anApplicationThatWentBackMovesAgainOnlyOnItsOwnersAnswer() {
        confirmation = Optional.of("in advance");
        pollTwice();
        reply(0, AGREED);
        gate.goBack("billing");
        reply(1, AGREED);
        assertThat(gate.calls.get(2).request().data().get("purpose")).isEqualTo("move clients from new to old");
        assertThat(gate.calls).extracting(call -> call.request().id()).doesNotHaveDuplicates();
        reply(2, AGREED);

        assertThat(pollTwice()).isInstanceOf(Outcome.NeedsOperator.class);
        assertThat(gate.calls).hasSize(3);
        gate.answer("billing");
        assertThat(poll()).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void theClustersWebhookMovesTheUnclaimedClients() {
        position = SplitGate.positionAt(
                "cutover",
                new GeneralStep.Webhook(new SecretReference("env:CLUSTER"), Optional.empty(), "move"),
                "old",
                "new");
        poll();
        gate.answer("billing", "search");

        assertThat(poll()).isInstanceOf(Outcome.Waiting.class);
        assertThat(gate.calls).extracting(SplitGate.Call::receiver).containsExactly("env:CLUSTER");
        assertThat(reply(0, AGREED)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void theGatesBriefingIsStillShown() {
        new GateBriefing(List.of("Expect 40 s of downtime.")).saveTo(notes, StepDriver.STEP.word());

        assertThat(poll().toString()).contains("Expect 40 s of downtime.");
    }

    @Test
    void theNextQuestionWaitsForAnEarlierCallAndDoesNotTakeItsReply() {
        pollTwice();
        gate.goBack("billing");
        pollTwice();
        assertThat(gate.calls).hasSize(2);

        reply(0, AGREED);

        assertThat(gate.calls).hasSize(3);
        assertThat(gate.openQuestionOf("billing")).isEqualTo("move clients from new to old");
    }

    @Test
    void anApplicationIsNotSentBackWhileAProofObjects() {
        gate.proofs.add(Stubs.create(ClientGateProof.class, (method, arguments) -> Optional.of("Hints wait")));
        poll();
        gate.answer("billing", "search", Application.UNCLAIMED);
        gate.goBack("billing");

        assertThat(pollTwice()).isInstanceOf(Outcome.NeedsOperator.class);
        assertThat(gate.calls).isEmpty();
        assertThat(gate.stateOf("search")).isEqualTo(State.PROVEN);

        gate.proofs.clear();
        poll();
        assertThat(gate.openQuestionOf("billing")).isEqualTo("move clients from new to old");
    }

    @Test
    void aRehearsalCallsNoWebhook() {
        position = new Position(
                new ChangePlan(
                        "fleet",
                        new ClusterName("orders"),
                        SimulatedClusters.STRATEGY,
                        "",
                        List.of(),
                        List.of(),
                        position.plan().steps()),
                0,
                position.direction());

        assertThat(pollTwice()).isInstanceOf(Outcome.NeedsOperator.class);
        assertThat(gate.calls).isEmpty();
    }

    @Test
    void removingTheApplicationsDoesNotOpenTheGate() {
        poll();
        gate.applications.clear();

        assertThat(pollTwice()).isInstanceOf(Outcome.NeedsOperator.class);
        assertThat(gate.calls).isEmpty();
        gate.answer(Application.UNCLAIMED);
        assertThat(StepObjections.listIn(poll()))
                .hasSize(2)
                .allSatisfy(objection -> Waiver.save(notes, new Waiver(objection, "shut down", "bob", now)));
        poll();
        gate.answer(Application.UNCLAIMED);
        assertThat(poll()).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void anAnswerDoesNotCountForTheRollback() {
        poll();
        gate.answer("billing");
        position = new Position(position.plan(), 0, RunState.Direction.BACK);
        poll();

        assertThat(gate.stateOf("billing")).isEqualTo(State.ASKED);
    }

    private Outcome reply(int call, WebhookAnswer answer) {
        gate.calls.get(call).reply().complete(answer);
        return pollTwice();
    }

    @Test
    void anObservedArrivalAnswersOnlyInItsOwnPollAndNeitherForAWebhookNorForALaterQuestion() {
        gate.applications.addAll(new SplitGate(notes, "name: mail, roles: m").applications);
        new ClientArrival(StepDriver.STEP.value(), now.plusSeconds(1), "seen").saveTo(notes);
        poll();
        assertThat(gate.stateOf("mail")).isEqualTo(ApplicationStatus.State.ASKED);

        now = now.plusSeconds(1);
        poll();
        assertThat(gate.stateOf("mail")).isEqualTo(ApplicationStatus.State.PROVEN);
        assertThat(gate.stateOf(Application.UNCLAIMED).isDone()).isTrue();
        assertThat(gate.stateOf("billing")).isEqualTo(ApplicationStatus.State.ASKED);

        gate.goBack("mail");
        poll();
        assertThat(gate.stateOf("mail")).isEqualTo(ApplicationStatus.State.ASKED);
        assertThat(ApplicationAnswer.mayBeLate(notes, gate.statusOf("mail"))).isTrue();
    }

    private Outcome pollTwice() {
        poll();
        return poll();
    }

    private Outcome poll() {
        return gate.poll(
                position,
                new StepContext(
                        StepDriver.RUN,
                        StepDriver.STEP,
                        position.direction(),
                        TestClusters.orders(),
                        1,
                        now,
                        now,
                        confirmation,
                        notes));
    }
}
