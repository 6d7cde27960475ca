package io.convoy.engine.kafka.cutover;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.clients.ClientNames;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.model.KafkaStep.LeaveClients;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides from one poll what the cutover still waits for, and builds that step's outcome. */
record CutoverStatus(LeaveClients step, ClientWatch watch, Set<String> waivedClients) {

    boolean isComplete() {
        return watch.listRemaining(waivedClients).isEmpty()
                && watch.listFailures().isEmpty()
                && isQuietTimeOver();
    }

    /** Returns whether a complete reading shows no client from before the cutover. */
    private boolean isQuiet() {
        return listNotRestarted().isEmpty() && watch.listFailures().isEmpty();
    }

    boolean hasOnlyTimeLeft() {
        return listNotRestarted().isEmpty() && watch.requestFailures().isEmpty() && !isQuietTimeOver();
    }

    boolean hasBeenQuiet() {
        return isQuiet() && isQuietTimeOver();
    }

    /** Returns whether the clients move by restarts, and none is known to be left. An answer then excuses no client that turns up later. */
    boolean haveVisibleClientsRestarted() {
        return listNotRestarted().isEmpty()
                && watch.producers().failure().isEmpty()
                && ClientList.of(watch).statuses().containsValue(ClientList.Status.RESTARTED);
    }

    private boolean isQuietTimeOver() {
        return watch.quietDuration().compareTo(step.quiet()) >= 0;
    }

    /** Asks for the missing restarts, then waits for the quiet time, and then asks one question about all that Convoy cannot know. */
    Outcome toWaitingOutcome(StepContext context, Duration checkAgainAfter) {
        List<ClientObservation> notRestarted = listNotRestarted();
        if (!notRestarted.isEmpty()) {
            return askForRestarts(notRestarted, context, checkAgainAfter);
        }
        // With the waiver, the answer does not end the quiet time, so an incomplete reading can ask at once.
        boolean asksAtOnce = GateWaits.of(context.cluster()).waivesPointOfNoReturn() && !isQuiet();
        if (hasOnlyTimeLeft() && !asksAtOnce) {
            return toQuietWait(checkAgainAfter);
        }
        return new Outcome.NeedsOperator(
                RunCode.CLIENTS_REMAIN,
                Progress.unmeasured("No client from before the cutover is seen" + describeUnknown()
                        + ". Check the clients' bootstrap.servers, then answer this step"),
                OperatorRequest.ofConfirmation(
                        "Check the clients", "Do all clients have the new bootstrap servers?", List.of()),
                checkAgainAfter);
    }

    Outcome toQuietWait(Duration checkAgainAfter) {
        return Outcome.waiting(
                "No client from before the cutover was seen for "
                        + watch.quietDuration().toSeconds() + " of "
                        + step.quiet().toSeconds() + " s" + describeUnknown(),
                checkAgainAfter);
    }

    private List<ClientObservation> listNotRestarted() {
        return watch.listRemaining(waivedClients).stream()
                .filter(ClientObservation::isNotRestarted)
                .toList();
    }

    private Outcome askForRestarts(List<ClientObservation> clients, StepContext context, Duration checkAgainAfter) {
        List<StepObjection> objections = ClientObservation.toObjections(clients);
        // Kafka keeps only the id of a producer without transactions.
        List<String> hints = clients.stream().map(ClientObservation::name).anyMatch(ClientNames::isProducerId)
                ? List.of("To find a Java producer, search the logs for 'ProducerId set to N'.")
                : List.of();
        return new Outcome.NeedsOperator(
                RunCode.CLIENTS_REMAIN,
                Progress.unmeasured("Not restarted: " + ClientObservation.describeNames(clients)
                        + ". Restart them with the new bootstrap servers, or answer this step if they need no change"
                        + describeUnknown()),
                new OperatorRequest(
                        OperatorRequest.Need.ACTION,
                        StepObjections.listInstructions(context, objections, hints),
                        Optional.of(objections),
                        Optional.of("Restart the remaining clients"),
                        Optional.empty()),
                checkAgainAfter);
    }

    Outcome toObservedCompletion() {
        if (!isComplete()) {
            return Outcome.done(
                    "No client from before the cutover had been seen for "
                            + watch.quietDuration().toSeconds() + " s" + describeUnknown(),
                    "The point of no return asks about these clients");
        }
        String waiverSuffix = waivedClients.isEmpty() ? "" : ", except for waived clients";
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
        List<ClientObservation> notRestarted = listNotRestarted();
        return Outcome.done(
                "Confirmed: " + comment,
                (notRestarted.isEmpty()
                                ? "No client from before the cutover had been seen for "
                                        + watch.quietDuration().toSeconds() + " s"
                                : "Clients remaining then: " + ClientObservation.describeAll(notRestarted))
                        + describeUnknown());
    }

    private String describeUnknown() {
        return ClientList.of(watch).describeUnknown(waivedClients)
                + (watch.listFailures().isEmpty()
                        ? ""
                        : ". Convoy cannot see all clients: " + MigrationBlocker.abbreviateList(watch.listFailures()));
    }
}
