package io.convoy.migration.execution.applications;

import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.migration.execution.guard.Checks;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.HandlerDecorator;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.GeneralStep;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Splits a client gate by application if the cluster has any, and calls the webhooks for every step that asks applications.
 * Plans do not store the split, so applications can be declared until the cutover.
 */
@Singleton
public class ApplicationGates implements HandlerDecorator {

    private final ApplicationCatalog catalog;
    private final List<ApplicationProbe> probes;
    private final Checks checks;
    private final ApplicationWebhooks webhooks;

    ApplicationGates(
            ApplicationCatalog catalog,
            @All List<ApplicationProbe> probes,
            Checks checks,
            ApplicationWebhooks webhooks) {
        this.catalog = catalog;
        this.probes = probes;
        this.checks = checks;
        this.webhooks = webhooks;
    }

    @Override
    public Outcome advance(Position position, StepContext context, Supplier<Outcome> handler) {
        Outcome outcome = position.findClientGate()
                .flatMap(gate -> probes.stream()
                        .filter(probe -> probe.appliesTo(gate, position))
                        .findFirst())
                .map(probe -> pollGate(probe, position, context, handler))
                .orElseGet(handler);
        return outcome instanceof Outcome.NeedsOperator asking
                ? webhooks.callWebhooks(asking, position, context)
                : outcome;
    }

    private Outcome pollGate(
            ApplicationProbe probe, Position position, StepContext context, Supplier<Outcome> handler) {
        List<Application> applications = catalog.listFor(context.cluster().name());
        if (applications.isEmpty() && ApplicationStatus.listOfStep(context).isEmpty()) {
            return handler.get();
        }
        ClientGate gate = position.findClientGate().orElseThrow();
        boolean isOnlyQuestion = gate.step() instanceof GeneralStep.Gate || gate.step() instanceof GeneralStep.Webhook;
        Optional<Outcome> ownCheck = isOnlyQuestion ? Optional.empty() : Optional.of(handler.get());
        Supplier<Optional<String>> returnObstacle = () -> checks.list(ClientGateProof.class, position).stream()
                .flatMap(proof -> proof.findReturnObstacle(position, context).stream())
                .findFirst();
        return new SplitGatePoll(
                        gate,
                        probe.read(gate, position, context),
                        returnObstacle,
                        !RehearsalProbe.isRehearsal(position),
                        context)
                .poll(applications, ownCheck);
    }
}
