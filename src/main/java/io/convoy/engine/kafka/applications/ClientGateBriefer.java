package io.convoy.engine.kafka.applications;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds the new settings and a connection test to the gates at which all consumers or all producers stop or move. It delays no step. */
@Singleton
public final class ClientGateBriefer implements StepPrecondition {
    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        boolean asksToLeave = ClientGate.ofStep(position.plan().steps().get(position.step()))
                .filter(gate -> gate.step() instanceof GeneralStep.Gate && gate.action() != ClientGate.Action.START)
                .isPresent();
        if (asksToLeave
                && position.completedSteps(TwoClusterStep.MakeTopics.class)
                        .findAny()
                        .isPresent()) {
            // A rollback has no route, and must not show the destination's settings.
            new GateBriefing(ClientRoute.find(position)
                            .map(route -> describe(
                                    context, route.prefix().isPresent(), !CommonCutover.haveConsumersMoved(position)))
                            .orElse(List.of()))
                    .saveTo(context.notes(), context.step().word());
        }
        if (position.findClientGate()
                        .filter(gate -> gate.step() instanceof GeneralStep.Gate)
                        .isPresent()
                && !CommonCutover.haveConsumersMoved(position)) {
            StandaloneGroups.load(context.notes()).describeTask().ifPresent(task -> new GateBriefing(List.of(task))
                    .saveTo(context.notes(), context.step().word(), "standalone-groups"));
        }
        return Optional.empty();
    }

    private static List<String> describe(StepContext context, boolean isMirrored, boolean asksReaders) {
        Cluster cluster = context.cluster();
        DestinationSettings settings = DestinationSettings.of(cluster);
        List<String> lines = new ArrayList<>(List.of(
                "Each client's settings in " + settings.datacenter() + " are "
                        + settings.formatProperties(isMirrored, asksReaders, StandaloneGroups.load(context.notes()))
                        + " (unless it has a listener of its own).",
                settings.describeTest()));
        ExistingTarget.of(cluster).ifPresent(target -> target.principals()
                .forEach((before, after) -> lines.add(before + " logs in as " + after + ".")));
        return lines;
    }
}
