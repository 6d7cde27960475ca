package io.convoy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.TestClusters;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Undo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class LongMoveTest {

    record EmptyWorld(Cluster cluster, ChangePlan plan) implements LongMoveWorld {

        @Override
        public void act(Position position) {}

        @Override
        public void assertSafe(Position position) {}
    }

    @Test
    void aGateIsAskedInTheWindowAndAnsweredADayLaterWithoutCountingAsWork() {
        Cluster cluster = TestClusters.withTargetDatacenter("orders");
        ChangePlan plan = RunRig.plan(
                cluster.name(),
                List.of(RunRig.step(
                        "cutover", new GeneralStep.Gate("Moved?"), new Undo(Optional.empty(), "Nothing."))));

        MoveFigures figures = new LongMove(
                        LongMove.createBeans("io.convoy.common.base"), new EmptyWorld(cluster, plan), LongMove.NIGHTLY)
                .run();

        assertThat(figures.elapsed()).hasHours(10 + 24);
        assertThat(figures.workingTime()).isZero();
    }

    @Test
    void parallelTasksTakeAsLongAsTheSlowest() {
        long start = System.nanoTime();

        for (CompletableFuture<Void> task : Stream.of(3, 5)
                .map(hours -> CompletableFuture.runAsync(
                        () -> VirtualTime.spend(Duration.ofHours(hours)), VirtualTime.EXECUTOR))
                .toList()) {
            task.join();
        }

        assertThat(Duration.ofNanos(System.nanoTime() - start)).hasHours(5);
    }
}
