package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.twoclusters.ClientQuietTime;
import io.convoy.migration.execution.applications.ApplicationStatus.State;
import io.convoy.migration.execution.applications.SplitGate;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import io.convoy.migration.webhook.delivery.HookEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Webhooks that know only the protocol of Convoy 0.4.0 move every application, and no person answers or waives anything. */
class UnattendedCutoverTest {

    private static final List<String> APPLICATIONS =
            List.of("shop, writes: [orders]", "till, writes: [orders]", "job, groups: [job]");
    private static final int MAX_POLLS = 2_000;

    private final Map<String, List<String>> sides =
            new HashMap<>(Map.of("shop", List.of(OLD), "till", List.of(OLD), "job", List.of(OLD)));
    private final List<String> purposes = new ArrayList<>();
    private int recordsInDestination = 10;
    private int firstAnsweredPoll;

    @Test
    void aLastingFallOfTheRateIsReportedButEndsWithoutAPerson() {
        CutoverRig rig = new CutoverRig(Optional.of(""), "orders");
        firstAnsweredPoll = 100;
        recordsInDestination = 2;

        List<Outcome> outcomes = move(rig, 1, poll -> {});

        assertThat(outcomes)
                .filteredOn(outcome -> outcome.toString().contains("--application till --go-back"))
                .hasSizeGreaterThanOrEqualTo(
                        (int) ClientQuietTime.of(rig.cluster).dividedBy(rig.pollInterval));
        assertThat(outcomes.get(outcomes.size() - 2).conditions())
                .extracting(Condition::code)
                .containsOnly("TOPIC_RATE_FALLEN");
        assertThat(((Outcome.Done) outcomes.get(outcomes.size() - 1)).evidence())
                .contains("Moved without proof: job, shop, till")
                .anyMatch(line -> line.matches("till: .*the rate of orders has fallen.*"));
    }

    @Test
    void sharedTopicsAndAGroupWithoutMembersAskNoPerson() {
        CutoverRig rig = new CutoverRig(Optional.of(""), "orders");

        assertThat(move(rig, 1, poll -> {})).noneMatch(Outcome.NeedsOperator.class::isInstance);
        assertThat(rig.status("job").state()).isEqualTo(State.ACCEPTED);
    }

    @Test
    void anAnswerInAdvanceLeavesNoReaderForAfterThePointOfNoReturn() {
        CutoverRig rig = new CutoverRig(Optional.of(""), "orders");
        rig.scope = Scope.READERS;
        rig.confirmation = Optional.of("in advance");

        assertThat(move(rig, 1, poll -> {})).noneMatch(Outcome.NeedsOperator.class::isInstance);
    }

    @Test
    void aStopThatABrokenMirrorEndsIsRepeated() {
        CutoverRig rig = new CutoverRig(Optional.of(""), "orders");

        move(rig, 1, poll -> {
            if (poll == 2) {
                rig.interrupt(new Interruption(
                        InterruptionCause.CLOSED_GATE, KafkaCode.MIRROR_UNHEALTHY.toCondition("Down")));
            } else if (poll == 100) {
                rig.endInterruption();
            }
        });

        assertThat(purposes).anyMatch(purpose -> purpose.startsWith("Start job in old"));
    }

    @Test
    void aDrainOutEndsBesideAReaderThatCommitsEveryFiveMinutes() {
        move(new CutoverRig(Optional.empty(), "orders"), 100, poll -> {});

        assertThat(purposes).anyMatch(purpose -> purpose.startsWith("Start shop in old"));
    }

    private List<Outcome> move(CutoverRig rig, int pollsPerCommit, IntConsumer faults) {
        List<String> entries = APPLICATIONS.stream()
                .map(entry -> entry + ", webhook: {url: 'env:HOOK'}")
                .toList();
        rig.declare(entries.toArray(String[]::new));
        SplitGate gate = new SplitGate(
                rig.nextContext().notes(),
                entries.stream().map("name: "::concat).toArray(String[]::new));
        Position position = SplitGate.positionAt("move-applications", rig.step(), OLD, NEW);
        List<Outcome> outcomes = new ArrayList<>();
        for (int poll = 0; outcomes.stream().noneMatch(Outcome.Done.class::isInstance); poll++) {
            assertThat(poll).as("%s", purposes).isLessThan(MAX_POLLS);
            faults.accept(poll);
            Stream.of("shop", "till")
                    .flatMap(this::listSides)
                    .forEach(side -> rig.clusters.write(side, "orders", side.equals(NEW) ? recordsInDestination : 10));
            rig.clusters.copyAll();
            if (poll % pollsPerCommit == 0) {
                listSides("job").forEach(side -> rig.clusters.readStandalone(side, "job", "orders"));
            }
            StepContext context = rig.nextContext();
            outcomes.add(gate.poll(position, context, () -> rig.advance(context)));
            if (poll >= firstAnsweredPoll) {
                gate.agreeToCalls(this::follow);
            }
        }
        sides.forEach(
                (name, used) -> assertThat(used).contains(rig.scope == Scope.ALL || name.equals("job") ? NEW : OLD));
        return outcomes;
    }

    private Stream<String> listSides(String application) {
        return sides.getOrDefault(application, List.of()).stream();
    }

    private void follow(HookEvent call) {
        String purpose = String.valueOf(call.data().get("purpose")).split("[.,]", 2)[0];
        purposes.add(purpose);
        sides.put(
                String.valueOf(call.data().get("application")),
                "stop".equals(call.data().get("action"))
                        ? List.of()
                        : Stream.of(OLD, NEW).filter(purpose::contains).toList());
    }
}
