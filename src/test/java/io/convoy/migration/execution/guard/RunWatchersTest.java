package io.convoy.migration.execution.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.TestClusters;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.Undo;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RunWatchersTest {

    private static final Cluster CLUSTER = TestClusters.withTargetDatacenter("orders");
    private static final Position POSITION = new Position(
            RunRig.plan(CLUSTER.name(), List.of(RunRig.step("ask", new Gate("Moved?"), Undo.none("It is a test.")))),
            0,
            Direction.FORWARD);

    private final RunNotes notes = JsonNotes.empty();
    private final List<String> calls = new ArrayList<>();
    private Instant stepStart = Instant.EPOCH;
    private Position position = POSITION;
    private BooleanSupplier identity = () -> true;
    private Consumer<StepContext> work = context -> {};

    private final class Recorder implements Checks, ClusterIdentity, BackgroundTask, RunWatcher {

        @Override
        public List<CheckRow> listRows(String strategy) {
            return List.of(
                    CheckRow.identity(ClusterIdentity.class, CheckRow.BOTH, StepSelector.ALL_STEPS),
                    CheckRow.task(BackgroundTask.class, CheckRow.BOTH, StepSelector.ALL_STEPS)
                            .every(Duration.ofSeconds(100), Duration.ofSeconds(1), "topic")
                            .with(CheckRow.Option.NEEDS_PLANNED_ID),
                    CheckRow.watcher(RunWatcher.class, CheckRow.BOTH, StepSelector.ALL_STEPS)
                            .every(Duration.ofHours(1))
                            .with(CheckRow.Option.NEEDS_PLANNED_ID));
        }

        @Override
        public Check getCheck(CheckRow row) {
            return this;
        }

        @Override
        public boolean isAsPlanned(Position position, StepContext context) {
            calls.add("id");
            return identity.getAsBoolean();
        }

        @Override
        public void advance(Position position, StepContext context) {
            calls.add("task");
            work.accept(context);
        }

        @Override
        public void read(Position position, StepContext context) {
            calls.add("watcher");
        }
    }

    @Test
    void eachCheckRunsWhenItIsDueAfterOneReadingOfTheId() {
        assertThat(pollAt(0)).containsExactly("id", "task", "watcher");
        assertThat(pollAt(99)).isEmpty();
        assertThat(pollAt(100)).containsExactly("id", "task");
    }

    @Test
    void anIntervalGrowsWithTheReading() {
        work = context -> DueTimes.recordReading(BackgroundTask.class, 50, context);
        pollAt(0);

        assertThat(pollAt(149)).isEmpty();
        assertThat(pollAt(150)).contains("task");
    }

    @Test
    void workInProgressIsCalledEarlyOnce() {
        work = context -> DueTimes.requestCall(BackgroundTask.class, Duration.ofSeconds(2), context);
        pollAt(0);
        work = context -> {};

        assertThat(pollAt(2)).contains("task");
        assertThat(pollAt(4)).isEmpty();
    }

    @Test
    void anotherOrAnUnreadableClusterIsLeftAloneAndReadAgainAfterAMinute() {
        identity = () -> false;
        assertThat(pollAt(0)).containsExactly("id");

        identity = () -> {
            throw new IllegalStateException("timeout");
        };
        assertThat(pollAt(60)).containsExactly("id", "WATCHER_FAILED");

        identity = () -> true;
        assertThat(pollAt(119)).isEmpty();
        assertThat(pollAt(120)).containsExactly("id", "task", "watcher");
    }

    @Test
    void aFailedCheckIsRepeatedAtTheNextStepAndAtThePointOfNoReturn() {
        work = context -> {
            throw new IllegalStateException("timeout");
        };
        pollAt(0);
        stepStart = Instant.ofEpochSecond(1);

        assertThat(pollAt(1)).containsExactly("id", "task", "WATCHER_FAILED");
        assertThat(pollAt(2)).isEmpty();
        position = new Position(
                RunRig.plan(
                        CLUSTER.name(),
                        List.of(RunRig.step("pass", new PointOfNoReturn("Sure?"), Undo.none("It is a test.")))),
                0,
                Direction.FORWARD);
        assertThat(pollAt(3)).containsExactly("id", "task", "WATCHER_FAILED");
    }

    private List<String> pollAt(long second) {
        calls.clear();
        Instant now = Instant.ofEpochSecond(second);
        StepContext context = new StepContext(
                StepDriver.RUN,
                StepDriver.STEP,
                Direction.FORWARD,
                CLUSTER,
                1,
                now,
                stepStart,
                Optional.empty(),
                notes);
        RunWatchers.watch(new Recorder(), position, context)
                .orElseThrow()
                .listConditions()
                .forEach(condition -> calls.add(condition.code()));
        return calls;
    }
}
