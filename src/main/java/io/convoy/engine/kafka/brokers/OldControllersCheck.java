package io.convoy.engine.kafka.brokers;

import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.plan.model.KafkaStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Defines the aftercare item for the KRaft controllers that a shared cluster has deleted. Kafka checks every feature upgrade
 * against their registrations (KAFKA-20295).
 */
@Singleton
final class OldControllersCheck implements AftercareCheck {

    private static final Duration DUE_AFTER = Duration.ofDays(30);

    @Override
    public String name() {
        return "leftovers-controllers";
    }

    @Override
    public List<ItemDefinition> defineItems(MovedCluster cluster) {
        return cluster.plan().steps().stream()
                .flatMap(step -> step.undo().step().stream())
                .filter(KafkaStep.MoveControllers.class::isInstance)
                .map(undo -> defineItem(((KafkaStep.MoveControllers) undo).voters()))
                .limit(1)
                .toList();
    }

    private static ItemDefinition defineItem(List<Integer> ids) {
        return new ItemDefinition(
                "old-controllers",
                "Registrations of the old controllers",
                "If metadata.version was 4.4 or later, the run has removed them: confirm this item. While the controllers "
                        + ids
                        + " are registered, Kafka refuses a metadata.version above their release. For each id that its refusal names, start an empty controller of the newer release with that node.id and"
                        + " controller.quorum.auto.join.enable=false, formatted with --no-initial-controllers, and delete it after the upgrade. From metadata.version 4.4, unregister the ids for good. Add this to your upgrade procedure, then confirm this item.",
                DUE_AFTER,
                ItemDefinition.Start.MANUAL);
    }

    @Override
    public CheckResult poll(ItemContext context) {
        return new CheckResult.Open(
                "Convoy cannot check this item. Confirm it when it is done", List.of(), Optional.empty());
    }
}
