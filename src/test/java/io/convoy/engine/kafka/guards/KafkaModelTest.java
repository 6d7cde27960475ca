package io.convoy.engine.kafka.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.ModelRun;
import io.convoy.migration.execution.guard.ModelWorld;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the plans for two clusters with the real guards, forwards and back, with seeded faults between polls. Unlike in the
 * simulator, the operator overrides unfinished steps, and one plan has the order of an earlier release.
 */
@Tag("slow")
class KafkaModelTest {

    @ParameterizedTest
    @MethodSource("worlds")
    void noDataIsDeletedThatTheOperatorDidNotNameAndEveryRunEnds(Function<Random, ModelWorld> worlds) {
        ModelRun.assertSafe(worlds);
    }

    @Test
    void dataIsLostWithoutAnyOneGuard() {
        ModelRun.assertEveryGuardIsNeeded(
                worlds().stream().map(Named::getPayload).toList());
    }

    @Test
    void eachDeletionHasOneGuardAndNoOtherStepHasAny() {
        assertThat(listGuardedSteps(DrainOutPlanBuilder.build("fleet", TwoClustersTest.move())))
                .containsExactly("BACK provision-dc_new", "BACK make-topics", "FORWARD retire-dc_old");
        ChangePlan mirror = MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move());
        assertThat(listGuardedSteps(mirror)).containsExactly("BACK provision-dc_new", "FORWARD retire-dc_old");
        assertThat(listGuardedSteps(stoppingMirrorFirst(mirror)))
                .containsExactly("BACK provision-dc_new", "FORWARD stop-mirror", "FORWARD retire-dc_old");
        assertThat(listGuardedSteps(
                        SharedClusterPlanBuilder.build("fleet", PaymentsClusterFixture.withDedicatedControllers())))
                .containsExactly("BACK provision-dc_new", "FORWARD retire-dc_old", "FORWARD leave-dc_old");
    }

    private static List<String> listGuardedSteps(ChangePlan plan) {
        List<DeletionGuard> guards = new ArrayList<>();
        for (Named<Function<Random, ModelWorld>> named : worlds()) {
            KafkaWorld world = (KafkaWorld) named.getPayload().apply(new Random(0));
            guards.addAll(world.guards());
            guards.addAll(List.of(new HiddenTopicsGuard(world), new ExternalZnodesGuard()));
        }
        List<String> guarded = new ArrayList<>();
        for (PlannedStep planned : plan.steps()) {
            for (Direction direction : Direction.values()) {
                Position position = new Position(plan, plan.steps().indexOf(planned), direction);
                guards.stream()
                        .filter(guard -> TestChecks.applies(DeletionGuard.class, guard, position))
                        .map(Object::getClass)
                        .distinct()
                        .forEach(guard ->
                                guarded.add(direction + " " + planned.id().word()));
            }
        }
        return guarded;
    }

    static List<Named<Function<Random, ModelWorld>>> worlds() {
        ChangePlan mirror = MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move());

        return List.of(
                twoClusters("drain-out", DrainOutPlanBuilder.build("fleet", TwoClustersTest.move())),
                twoClusters("MirrorMaker", mirror),
                twoClusters("MirrorMaker, stopped first as in earlier releases", stoppingMirrorFirst(mirror)));
    }

    private static Named<Function<Random, ModelWorld>> twoClusters(String name, ChangePlan plan) {
        Cluster cluster = PaymentsClusterFixture.cluster();
        return Named.of(name, random -> new TwoClusterWorld(plan, cluster, random));
    }

    private static ChangePlan stoppingMirrorFirst(ChangePlan plan) {
        List<PlannedStep> steps = new ArrayList<>(plan.steps());
        int stop = steps.stream().map(step -> step.id().word()).toList().indexOf("stop-mirror");
        Collections.swap(steps, stop - 1, stop);
        return new ChangePlan(
                plan.fleet(), plan.cluster(), plan.strategy(), plan.summary(), plan.findings(), plan.facts(), steps);
    }
}
