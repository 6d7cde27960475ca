package io.convoy.engine.kafka.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The proof by progress in a MirrorMaker plan without applications. */
class CommonCutoverTest {
    private static final String OLD = "dc_old";
    private static final String NEW = "dc_new";
    private static final ChangePlan PLAN = MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move());

    private final FakeClusterPair clusters = new FakeClusterPair();
    private final ProgressWatcher watcher = new ProgressWatcher(context -> clusters);
    private final RunNotes notes = JsonNotes.empty();
    private Instant now = Instant.parse("2026-03-02T09:00:00Z");

    @BeforeEach
    void runTwoProducersAndAConsumer() {
        List.of("orders", "clicks", "idle").forEach(topic -> clusters.createTopic(topic, "delete"));
        spend("mirror-topics", () -> {
            writeAndCopy();
            clusters.read(OLD, "mail", "orders");
        });
        spend("stop-consumers", this::writeAndCopy);
        clusters.read(NEW, "mail", "orders");
    }

    @Test
    void eachTopicThatUsedToGrowMustGrowInTheDestinationHoweverLongTheSwitchTakes() {
        spend("switch-producers", () -> {});
        assertThat(check("arriving-" + NEW)).containsInstanceOf(Outcome.Waiting.class);

        spend("arriving-" + NEW, () -> clusters.write(NEW, "clicks", 1));
        assertThat(StepObjections.listIn(check("arriving-" + NEW).orElseThrow()))
                .extracting(StepObjection::name)
                .containsExactly("progress:orders");

        clusters.write(NEW, "orders", 1);
        assertThat(check("arriving-" + NEW)).isEmpty();
    }

    @Test
    void aGroupThatCommitsNothingHoldsThePointOfNoReturnAndTheProducers() {
        writeAndCopy();
        assertThat(check("point-of-no-return")).containsInstanceOf(Outcome.Waiting.class);

        spend("point-of-no-return", this::writeAndCopy);
        assertThat(at("switch-producers").listObjections(new ConsumerProgressProof(watcher)))
                .containsExactly("progress:mail");

        clusters.read(NEW, "mail", "orders");
        assertThat(check("point-of-no-return")).isEmpty();
    }

    @Test
    void aCommitDuringAnOutageOfConvoyProvesNothingWhileRecordsAreUnread() {
        spend("point-of-no-return", () -> {
            writeAndCopy();
            clusters.read(NEW, "mail", "orders");
        });
        writeAndCopy();
        clusters.read(NEW, "mail", "orders");
        writeAndCopy();
        now = now.plusSeconds(7200);

        assertThat(check("point-of-no-return")).containsInstanceOf(Outcome.Waiting.class);
        assertThat(at("switch-producers").check(new ConsumerProgressProof(watcher)))
                .containsInstanceOf(Outcome.Waiting.class);

        spend("point-of-no-return", this::writeAndCopy);
        assertThat(at("switch-producers").listObjections(new ConsumerProgressProof(watcher)))
                .containsExactly("progress:mail");
    }

    @Test
    void aTopicMustGrowAgainAfterAnOutageOfConvoy() {
        Runnable producers = () -> List.of("orders", "clicks").forEach(topic -> clusters.write(NEW, topic, 5));
        spend("arriving-" + NEW, producers);
        producers.run();
        clusters.read(NEW, "mail", "orders");
        now = now.plusSeconds(7200);

        assertThat(check("arriving-" + NEW)).containsInstanceOf(Outcome.Waiting.class);

        producers.run();
        assertThat(check("arriving-" + NEW)).isEmpty();
    }

    @Test
    void aTopicThatLosesAWriterIsAWarningUntilItsRateRecovers() {
        spend("switch-producers", () -> {});
        spend("arriving-" + NEW, () -> {
            clusters.write(NEW, "clicks", 50);
            clusters.write(NEW, "orders", 20);
        });

        assertThat(StepObjections.listIn(watch("arriving-" + NEW).orElseThrow()))
                .extracting(StepObjection::name)
                .containsExactly("progress:orders");
        spend("arriving-" + NEW, () -> clusters.write(NEW, "orders", 50));
        assertThat(watch("arriving-" + NEW)).isEmpty();
    }

    private void writeAndCopy() {
        for (String topic : List.of("orders", "clicks")) {
            List.of(OLD, NEW).forEach(side -> clusters.write(side, topic, 50));
        }
        clusters.copyAll(OLD);
    }

    private void spend(String step, Runnable clients) {
        for (int poll = 0; poll < 60; poll++) {
            clients.run();
            watch(step);
        }
    }

    private Optional<Outcome> watch(String step) {
        PlanPosition at = at(step);
        return TestChecks.poll(watcher, at.position(), at.context());
    }

    private Optional<Outcome> check(String step) {
        PlanPosition at = at(step);
        return watcher.checkMovedApplications(at.position(), at.context());
    }

    private PlanPosition at(String step) {
        now = now.plusSeconds(20);
        return PlanPosition.at(PLAN, step, RunState.Direction.FORWARD, PaymentsClusterFixture.cluster(), notes, now);
    }
}
