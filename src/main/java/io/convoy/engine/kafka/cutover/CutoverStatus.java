package io.convoy.engine.kafka.cutover;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.clients.ClientNames;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.LeaveClients;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides from one poll what the step that switches clients to the new brokers (the cutover) still waits for, and
 * builds that step's outcome.
 *
 * <p>The step completes by itself once no client remains, the observation has no failures, and no client has been seen
 * for the step's quiet time. An operator can exempt (waive) single clients, or complete the step by confirming it.
 *
 * @param step the cutover step, which names the old brokers and the quiet time
 * @param watch everything that has been observed about the clients since the step began
 * @param remaining the signs of clients that may still use the old brokers, except for clients that an operator has
 *     exempted
 * @param inconclusive the clients that contacted old brokers only while those had replicas, except for exempted ones
 */
record CutoverStatus(
        LeaveClients step, ClientWatch watch, List<ClientObservation> remaining, List<String> inconclusive) {

    boolean isComplete() {
        return remaining.isEmpty()
                && inconclusive.isEmpty()
                && watch.listFailures().isEmpty()
                && isQuietTimeOver();
    }

    private boolean isQuietTimeOver() {
        return watch.quietDuration().compareTo(step.quiet()) >= 0;
    }

    /**
     * Builds the step's outcome while it is not certain that all clients have switched to the new brokers. The first
     * case that applies decides:
     *
     * <ol>
     * <li>If clients still need a restart, it asks the operator to restart them. A client that has merely left no trace is no objection yet.
     * <li>If the brokers' request metrics are readable, it waits until no client has been seen for the required time.
     * <li>Otherwise, it asks the operator to confirm the switch, because further observation cannot prove it.
     * </ol>
     */
    Outcome toWaitingOutcome(StepContext context, Duration checkAgainAfter) {
        List<ClientObservation> current = remaining.stream()
                .filter(observation -> observation.kind().isTransient())
                .toList();
        String clientList = ClientList.of(watch).describe();
        if (!current.isEmpty()) {
            String summary = "Clients that have not left " + step.datacenter() + ": "
                    + ClientObservation.describeAll(current) + describeFailures()
                    + ". Restart them with the new bootstrap servers, waive them, or answer this step if all may stay"
                    + describeProducerSearch();
            return askOperator(
                    context,
                    OperatorRequest.ofAction("Restart the remaining clients", List.of()),
                    summary + clientList,
                    remaining.stream()
                            .filter(observation -> observation.kind().isTransient()
                                    || observation.kind().isRequest())
                            .toList(),
                    checkAgainAfter);
        }
        if (watch.requestFailures().isEmpty() && !isQuietTimeOver()) {
            return Outcome.waiting(
                    "No client was seen at " + step.datacenter() + " for "
                            + watch.quietDuration().toSeconds() + " of "
                            + step.quiet().toSeconds() + " s" + describeRemainingClients() + clientList,
                    checkAgainAfter);
        }
        String summary = "No client is seen at " + step.datacenter() + " now" + describeRemainingClients()
                + describeInconclusive() + describeFailures()
                + ". Check the clients' bootstrap.servers, then answer this step" + describeProducerSearch();
        return askOperator(
                context,
                OperatorRequest.ofConfirmation(
                        "Check the clients", "Do all clients have the new bootstrap servers?", List.of()),
                summary + clientList,
                remaining,
                checkAgainAfter);
    }

    /**
     * Builds an outcome that asks the operator to act. It also offers to exempt each client that still uses the old
     * brokers from the check.
     */
    private Outcome askOperator(
            StepContext context,
            OperatorRequest task,
            String summary,
            List<ClientObservation> objected,
            Duration retryDelay) {
        Optional<OperatorRequest> waiverRequest = StepObjections.raise(
                        RunCode.CLIENTS_REMAIN, context, summary, ClientObservation.toObjections(objected), retryDelay)
                .map(outcome -> ((Outcome.NeedsOperator) outcome).request());
        OperatorRequest request = waiverRequest.map(task::withObjectionsOf).orElse(task);
        return new Outcome.NeedsOperator(RunCode.CLIENTS_REMAIN, Progress.unmeasured(summary), request, retryDelay);
    }

    Outcome toObservedCompletion(boolean hasWaivers) {
        String waiverSuffix = hasWaivers ? ", except for waived clients" : "";
        return Outcome.done(
                "No request of a client was seen at the "
                        + Plurals.format(step.brokers().size(), "broker") + " of " + step.datacenter() + " since "
                        + DurationText.formatInstant(watch.times().begun()) + waiverSuffix,
                "For " + watch.quietDuration().toSeconds() + " s, none of the "
                        + Plurals.format(watch.members().firstIds().size(), "group member")
                        + " of that time was present and no producer id of that time wrote" + waiverSuffix,
                "Not observable: clients that are switched off, and restarts of producers without idempotence and of"
                        + " consumers without a group");
    }

    Outcome toConfirmedCompletion(String comment) {
        return Outcome.done(
                "Confirmed: " + comment,
                remaining.isEmpty()
                        ? "No client had been seen for " + watch.quietDuration().toSeconds() + " s"
                                + describeInconclusive()
                        : "Clients remaining then: " + ClientObservation.describeAll(remaining),
                watch.listFailures().isEmpty()
                        ? "The request counters of all running old brokers were read"
                        : "Not observed: " + MigrationBlocker.abbreviateList(watch.listFailures()));
    }

    private String describeRemainingClients() {
        return remaining.isEmpty()
                ? ""
                : ". These may still have the old bootstrap list: " + ClientObservation.describeAll(remaining);
    }

    private String describeInconclusive() {
        return inconclusive.isEmpty()
                ? ""
                : ". Old brokers had replicas of new topics, so the requests of these clients say nothing about their bootstrap list: "
                        + MigrationBlocker.abbreviateList(inconclusive);
    }

    private String describeFailures() {
        return watch.listFailures().isEmpty()
                ? ""
                : ". Convoy cannot see all clients: " + MigrationBlocker.abbreviateList(watch.listFailures());
    }

    /**
     * Returns a hint that tells the operator how to find the application behind a reported producer id; an empty string
     * if no such id is reported. Kafka keeps only the id of a non-transactional producer, but the client logs that id
     * when it starts.
     */
    private String describeProducerSearch() {
        return remaining.stream().anyMatch(observation -> ClientNames.isProducerId(observation.name()))
                ? ". Kafka does not record a producer's client id or host: search the logs of the applications that write"
                        + " to its topics for 'ProducerId set to N' (Java clients)"
                : "";
    }
}
