package io.convoy.engine.kafka.services;

import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedService;
import java.util.List;
import java.util.Optional;

/**
 * Builds the outcomes with which a step waits for the person or team that owns a Kafka Connect cluster or a schema
 * registry to stop or start it.
 */
record OwnerRequests(PlannedService service, StepContext context) {

    /** Waits for an action whose result Convoy detects by itself. */
    Outcome awaitAction(String instruction, String observation) {
        return Outcome.NeedsOperator.of(
                KafkaCode.SERVICE_OWNER_AWAITED,
                title(),
                "Waiting for " + service.owner() + ": " + observation,
                List.of(address(instruction)),
                ServiceBaseline.POLL_INTERVAL);
    }

    /** Waits for the confirmation of an action whose result Convoy cannot detect; empty once it is confirmed. */
    Optional<Outcome> awaitConfirmation(String instruction) {
        return context.confirmation().isPresent()
                ? Optional.empty()
                : Optional.of(new Outcome.NeedsOperator(
                        KafkaCode.SERVICE_OWNER_AWAITED,
                        Progress.unmeasured(
                                "Waiting for " + service.owner() + ": Convoy cannot check the " + service.describe()),
                        OperatorRequest.ofConfirmation(
                                title(),
                                "Has " + service.owner() + " followed the instruction for the " + service.describe()
                                        + "?",
                                List.of(address(instruction))),
                        ServiceBaseline.POLL_INTERVAL));
    }

    private String address(String instruction) {
        return service.owner() + ": " + instruction;
    }

    private String title() {
        return "Contact " + service.owner() + " about the " + service.describe();
    }
}
