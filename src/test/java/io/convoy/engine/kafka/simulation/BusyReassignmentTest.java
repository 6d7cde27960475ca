package io.convoy.engine.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.StepId;
import io.convoy.engine.kafka.connection.AdminResults;
import io.convoy.engine.kafka.connection.ExistingTopics;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.partitions.MovePartitionsHandler;
import io.convoy.migration.execution.condition.ScheduleCode;
import io.convoy.migration.execution.guard.NestedStep;
import io.convoy.migration.execution.notes.CopyHistory;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.WindDown;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Polls the step that moves partitions on a simulated cluster, with one event of ordinary life in each test. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class BusyReassignmentTest {

    private static final long THROTTLE = 20 << 20;

    @Test
    void aTopicThatIsDeletedDuringAScanIsLeftOut() {
        Move move = new Move();
        move.world.kafka.createTopic("doomed", 1, 3);
        move.world.kafka.deletedAfterListing.add("doomed");

        KafkaView view = move.world
                .beans
                .get(KafkaConnections.class)
                .getCluster(move.world.cluster())
                .readState();

        assertThat(view.hasTopic("doomed")).isFalse();
        assertThat(view.partitions()).hasSize(23);
    }

    @Test
    void aListedTopicThatABrokerDoesNotKnowIsNotTakenForDeleted() {
        Move move = new Move();
        ExistingTopics topics = move.world
                .beans
                .get(KafkaConnections.class)
                .getCluster(move.world.cluster())
                .withAdmin(ExistingTopics::new);

        assertThatThrownBy(() -> topics.awaitTopics(
                        Map.of(
                                move.large.id.topic(),
                                AdminResults.complete(() -> move.world.kafka.getTopic("unknown"))),
                        name -> name,
                        "describing"))
                .isInstanceOf(UnreachableKafkaException.class);
    }

    @Test
    void aHoldWaitsForThePartitionsOnTrialAndStartsNoOthers() {
        Move move = new Move();
        move.pollFor(Duration.ofSeconds(3));
        Supplier<List<VirtualPartition>> touched = () -> move.world
                .kafka
                .listPartitions()
                .filter(partition -> !Collections.disjoint(partition.replicas, move.step.destination()))
                .toList();
        List<VirtualPartition> onTrial = touched.get();
        assertThat(onTrial).anyMatch(partition -> !move.step.destination().contains(partition.leader));

        Instant limit = VirtualTime.now().plus(Duration.ofMinutes(20));
        Outcome outcome;
        do {
            assertThat(VirtualTime.now()).isBefore(limit);
            move.windDown = new WindDown(
                    List.of(new Interruption(InterruptionCause.SCHEDULE, ScheduleCode.HELD.toCondition("Held"))), true);
            // A duration that has already passed gives exactly one poll.
            outcome = move.pollFor(Duration.ofSeconds(-1));
            Instant nextPoll = VirtualTime.now().plusSeconds(2);
            VirtualTime.advanceTo(() -> nextPoll);
        } while (!move.windDown.mayRestAfter(outcome));
        move.windDown = WindDown.notRequested();

        assertThat(touched.get())
                .isEqualTo(onTrial)
                .allMatch(partition -> move.step.destination().contains(partition.leader));
        assertThat(move.pollFor(Duration.ofMinutes(20))).isInstanceOf(Outcome.Done.class);
        assertThat(CopyHistory.find(move.notes).orElseThrow().periods()).anyMatch(period -> period.amount() > 0);
    }

    @Test
    void aCopyToAFullDiskIsCancelledWithoutWaitingForAFullScan() {
        Move move = new Move();
        move.large.size *= 100;
        move.pollFor(Duration.ofMinutes(3));
        // The disks fill at different times after a full scan.
        for (int seconds = 0; seconds < 10; seconds++) {
            move.pollFor(Duration.ofSeconds(seconds));
            assertThat(move.large.replicas).containsAnyElementsOf(move.step.destination());

            move.world.kafka.fullDisks.addAll(move.step.destination());

            assertThat(move.pollFor(Duration.ofSeconds(5))).asString().contains("Almost no space is left");
            move.world.kafka.fullDisks.clear();
        }
    }

    @Test
    void theStepEndsAlthoughTopicsAreCreatedAllTheTime() {
        Move move = new Move();
        move.world.createTopicsEvery(Duration.ofSeconds(8), Duration.ofMinutes(3));

        assertThat(move.pollFor(Duration.ofMinutes(20))).isInstanceOf(Outcome.Done.class);
        assertThat(move.large.replicas).isSubsetOf(move.step.destination());
    }

    @Test
    void aReplicaThatLaggedBeforeNeitherSlowsTheStepNorKeepsItOpen() {
        Move move = new Move();
        move.world.delayFollower(move.arrived, Duration.ofDays(1));

        assertThat(move.pollFor(Duration.ofMinutes(10)))
                .isInstanceOf(Outcome.Done.class)
                .asString()
                .contains("arrived-0");
    }

    @Test
    void copiesThatStartDoNotRaiseTheThrottle() {
        Move move = new Move();
        move.world
                .kafka
                .listPartitions()
                .forEach(partition -> partition.size = (10 + 3L * partition.id.partition()) * THROTTLE);

        for (int second = 0; second < 300; second += 10) {
            assertThat(move.pollFor(Duration.ofSeconds(10)).toString()).doesNotContain("raised from");
        }
    }

    @Test
    void aReplicaThatBeginsToFlapSlowsABusyPartitionButDoesNotStarveIt() {
        Move move = new Move();
        move.large.bytesPerSecond = THROTTLE / 5;
        VirtualTime.every(Duration.ofMinutes(1), () -> move.world.delayFollower(move.arrived, Duration.ofSeconds(45)));

        assertThat(move.pollFor(Duration.ofMinutes(3)).toString()).contains("because other partitions lag");
        assertThat(move.pollFor(Duration.ofHours(1))).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aLongCopyCountsAsProgressOnlyWhileItAdvances() {
        Move move = new Move();
        move.large.size *= 10;
        move.pollFor(Duration.ofMinutes(5));
        assertThat(move.attempt.movedAt()).isAfter(VirtualTime.now().minusSeconds(60));

        move.large.bytesPerSecond = 3 * THROTTLE;
        String earlier = move.pollFor(Duration.ofMinutes(1)).toString();

        assertThat(move.pollFor(Duration.ofMinutes(5)).toString())
                .as("the text with the estimate")
                .isNotEqualTo(earlier);
        assertThat(move.attempt.movedAt()).isBefore(VirtualTime.now().minus(Duration.ofMinutes(5)));
    }

    /** A cluster whose new brokers have joined. One partition is large, and one is on the new brokers already. */
    private static final class Move {
        final BusyKafkaWorld world = new BusyKafkaWorld(3, 20, ByteSize.parse("10MiB"), 1);
        final MovePartitions step = world.plan().steps().stream()
                .map(PlannedStep::apply)
                .filter(MovePartitions.class::isInstance)
                .map(MovePartitions.class::cast)
                .findFirst()
                .orElseThrow();
        final VirtualPartition large = world.kafka
                .listPartitions()
                .filter(partition -> partition.size > 0)
                .findFirst()
                .orElseThrow();
        final VirtualPartition arrived;
        final RunNotes notes = JsonNotes.empty();
        WindDown windDown = WindDown.notRequested();
        Attempt attempt = Attempt.begin(new StepId("move"), RunState.Direction.FORWARD, 1, 1, VirtualTime.now());

        Move() {
            step.destination()
                    .forEach(id -> world.kafka.addBroker(id, "127.47.2." + (id - 3), "new-r" + id % 3, Map.of()));
            arrived = world.kafka
                    .createTopic("arrived", List.of(step.destination()))
                    .partitions()
                    .get(0);
            large.size = 200 * THROTTLE;
        }

        Outcome pollFor(Duration duration) {
            Instant end = VirtualTime.now().plus(duration);
            while (true) {
                StepContext context = new StepContext(
                                StepDriver.RUN,
                                attempt.step(),
                                attempt.direction(),
                                world.cluster(),
                                1,
                                VirtualTime.now(),
                                attempt.startedAt(),
                                Optional.empty(),
                                notes)
                        .withWindDown(windDown);
                StepHandler<MovePartitions, ?> handler = world.beans.get(MovePartitionsHandler.class);
                Outcome outcome = pollNested(handler, step, context);
                if (!(outcome instanceof Outcome.Waiting waiting)
                        || VirtualTime.now().isAfter(end)) {
                    return outcome;
                }
                attempt = attempt.withProgress(waiting.progress(), VirtualTime.now());
                Instant nextPoll = VirtualTime.now().plus(waiting.checkAgainAfter());
                VirtualTime.advanceTo(() -> nextPoll);
            }
        }
    }

    private static <M extends Record> Outcome pollNested(
            StepHandler<MovePartitions, M> handler, MovePartitions step, StepContext context) {
        return NestedStep.poll(handler, step, context, new NoteKey<>("memory", handler.memoryType()));
    }
}
