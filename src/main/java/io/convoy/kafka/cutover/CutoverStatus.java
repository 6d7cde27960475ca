package io.convoy.kafka.cutover;

import io.convoy.base.DurationText;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.run.OperatorRequest;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.clients.ProducerReader;
import io.convoy.kafka.model.Objection;
import io.convoy.plan.model.KafkaStep.LeaveClients;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides from one poll what the cutover step still waits for, and builds the step's outcome.
 *
 * @param remaining the observations of clients that are not waived
 */
record CutoverStatus(LeaveClients step, ClientWatch watch, List<ClientObservation> remaining) {

    boolean isComplete() {
        return remaining.isEmpty() && watch.listFailures().isEmpty() && isQuietTimeOver();
    }

    private boolean isQuietTimeOver() {
        return watch.quiet().compareTo(step.quiet()) >= 0;
    }

    Outcome toWait(StepContext context, Duration checkAgainAfter) {
        if (remaining.stream().anyMatch(observation -> observation.kind().isTransient())) {
            String summary = "Clients that have not left " + step.datacenter() + ": "
                    + ClientObservation.describe(remaining) + describeFailures()
                    + ". Restart them with the new bootstrap servers, waive them, or answer this step if all may stay"
                    + describeProducerSearch();
            return askOperator(context, OperatorRequest.Need.ACTION, summary, checkAgainAfter);
        }
        if (watch.requestFailures().isEmpty() && !isQuietTimeOver()) {
            return Outcome.waiting(
                    "No client was seen at " + step.datacenter() + " for "
                            + watch.quiet().toSeconds() + " of " + step.quiet().toSeconds() + " s" + describeDoubts(),
                    checkAgainAfter);
        }
        String summary = "No client is seen at " + step.datacenter() + " now" + describeDoubts() + describeFailures()
                + ". Check the clients' bootstrap.servers, then answer this step" + describeProducerSearch();
        return askOperator(context, OperatorRequest.Need.CONFIRMATION, summary, checkAgainAfter);
    }

    private Outcome askOperator(StepContext context, OperatorRequest.Need need, String summary, Duration again) {
        Optional<OperatorRequest> waivable = StepObjections.raise(
                        context, summary, ClientObservation.toObjections(remaining), again)
                .map(outcome -> ((Outcome.NeedsOperator) outcome).request());
        OperatorRequest request = new OperatorRequest(
                need,
                waivable.map(OperatorRequest::instructions).orElse(List.of()),
                waivable.flatMap(OperatorRequest::objections));
        return new Outcome.NeedsOperator(Progress.unmeasured(summary), request, again);
    }

    Outcome toObservedEnd(boolean hasWaivers) {
        String except = hasWaivers ? ", except for waived clients" : "";
        return Outcome.done(
                "No request of a client was seen at the "
                        + Plurals.format(step.brokers().size(), "broker") + " of " + step.datacenter() + " since "
                        + DurationText.formatInstant(watch.times().begun()) + except,
                "For " + watch.quiet().toSeconds() + " s, none of the "
                        + Plurals.format(watch.members().firstIds().size(), "group member")
                        + " of that time was present and no producer id of that time wrote" + except,
                "Not observable: clients that are switched off, and restarts of producers without idempotence and of"
                        + " consumers without a group");
    }

    Outcome toConfirmedEnd(String comment) {
        return Outcome.done(
                "Confirmed: " + comment,
                remaining.isEmpty()
                        ? "No client had been seen for " + watch.quiet().toSeconds() + " s"
                        : "Clients remaining then: " + ClientObservation.describe(remaining),
                watch.listFailures().isEmpty()
                        ? "The request counters of all running old brokers were read"
                        : "Not observed: " + Objection.names(watch.listFailures()));
    }

    private String describeDoubts() {
        return remaining.isEmpty()
                ? ""
                : ". These may still have the old bootstrap list: " + ClientObservation.describe(remaining);
    }

    private String describeFailures() {
        return watch.listFailures().isEmpty()
                ? ""
                : ". Convoy cannot see all clients: " + Objection.names(watch.listFailures());
    }

    /**
     * Explains how to identify a non-transactional producer. Kafka keeps only its producer id, but the client logs that
     * id when it starts.
     */
    private String describeProducerSearch() {
        return remaining.stream()
                        .anyMatch(observation -> observation.description().contains(ProducerReader.UNNAMED))
                ? ". Kafka does not record a producer's client id or host: search the logs of the applications that write"
                        + " to its topics for 'ProducerId set to N' (Java clients)"
                : "";
    }
}
