package io.convoy.migration.plan.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedEffect;
import io.convoy.migration.plan.model.PlannedEffect.Action;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.SamplePlans;
import io.convoy.migration.plan.model.StepTrait;
import io.convoy.migration.plan.model.StepTraits;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanEffectsTest {

    @Test
    void aSharedClusterListsItsZooKeeperServersAndTheReplicasThatGoBeforeThePointOfNoReturn() throws IOException {
        PlanEffects effects = new PlanEffects(SamplePlans.read("demo/clicks"));

        assertThat(effects.describe(Action.CREATE)).anyMatch(line -> line.startsWith("3 ZooKeeper servers"));
        assertThat(effects.describe(Action.DESTROY))
                .satisfiesExactly(
                        line -> assertThat(line).contains("replica", "before the point of no return"),
                        line -> assertThat(line)
                                .contains("3 brokers of kafka_old", "data", "after the point of no return"),
                        line -> assertThat(line).contains("new ZooKeeper servers"));
    }

    @Test
    void oldDataIsDestroyedInTheRunUnlessItIsKept() throws IOException {
        for (String sample : List.of("demo/orders", "k8ssandra/orders")) {
            ChangePlan kept = SamplePlans.read(sample, yaml -> yaml.replaceAll("keepData: .*", "keepData: PT72H"));
            ChangePlan deleted = SamplePlans.read(sample, yaml -> yaml.replaceAll("keepData: .*", ""));

            assertThat(new PlanEffects(kept).describe(Action.DESTROY))
                    .last()
                    .asString()
                    .contains("all data", "aftercare", "3 d");
            assertThat(new PlanEffects(deleted).describe(Action.DESTROY))
                    .last()
                    .asString()
                    .contains("all data", "after the point of no return");
        }
    }

    @Test
    void everyKindOfStepThatAddsOrRetiresNodesSaysSo() {
        for (PlannedStep step : SamplePlans.withEveryStepType().steps()) {
            StepTraits traits = step.apply().traits();
            List<Action> actions =
                    StepEffects.of(step).stream().map(PlannedEffect::action).toList();
            if (traits.find(StepTrait.AddsNodes.class).isPresent()) {
                assertThat(actions).as("%s", step.id()).contains(Action.CREATE);
            }
            if (traits.find(StepTrait.RetiresNodes.class).isPresent()
                    || traits.find(StepTrait.KeepsOldData.class).isPresent()) {
                assertThat(actions).as("%s", step.id()).contains(Action.DESTROY);
            }
        }
    }
}
