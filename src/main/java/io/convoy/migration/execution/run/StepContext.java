package io.convoy.migration.execution.run;

import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.CancelledDowntime;
import io.convoy.migration.execution.notes.ClientArrival;
import io.convoy.migration.execution.notes.CopyHistory;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.webhook.delivery.WebhookCall;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * The input of each call to a step handler.
 *
 * @param direction whether the step is being executed or undone
 * @param attempt the one-based attempt number, which increases after each failure
 * @param now the time of this call
 * @param attemptStarted when this attempt started
 * @param confirmation the operator's comment, if an operator has confirmed the step
 * @param notes the data that the run stores across its steps
 * @param proof what the deletion guards have proven in this poll
 * @param windDown whether the handler must start nothing new
 * @param streams decides whether this poll may start streams
 */
public record StepContext(
        RunId run,
        StepId step,
        RunState.Direction direction,
        Cluster cluster,
        int attempt,
        Instant now,
        Instant attemptStarted,
        Optional<String> confirmation,
        RunNotes notes,
        DeletionProof proof,
        WindDown windDown,
        StreamGate streams,
        PollCache cache) {

    /** Creates a context that caches nothing. */
    public StepContext(
            RunId run,
            StepId step,
            RunState.Direction direction,
            Cluster cluster,
            int attempt,
            Instant now,
            Instant attemptStarted,
            Optional<String> confirmation,
            RunNotes notes,
            DeletionProof proof,
            WindDown windDown,
            StreamGate streams) {
        this(
                run,
                step,
                direction,
                cluster,
                attempt,
                now,
                attemptStarted,
                confirmation,
                notes,
                proof,
                windDown,
                streams,
                PollCache.NONE);
    }

    /** Creates a context in which nothing may be deleted or streamed. */
    public StepContext(
            RunId run,
            StepId step,
            RunState.Direction direction,
            Cluster cluster,
            int attempt,
            Instant now,
            Instant attemptStarted,
            Optional<String> confirmation,
            RunNotes notes) {
        this(
                run,
                step,
                direction,
                cluster,
                attempt,
                now,
                attemptStarted,
                confirmation,
                notes,
                DeletionProof.NONE,
                WindDown.notRequested(),
                StreamGate.CLOSED);
    }

    public StepContext withNewCache() {
        return new StepContext(
                run,
                step,
                direction,
                cluster,
                attempt,
                now,
                attemptStarted,
                confirmation,
                notes,
                proof,
                windDown,
                streams,
                PollCache.create());
    }

    /** Returns the context for a part of the step that keeps its own notes. */
    public StepContext forPart(String name) {
        return new StepContext(
                run,
                new StepId(step + "+" + name),
                direction,
                cluster,
                attempt,
                now,
                attemptStarted,
                confirmation,
                notes,
                proof,
                windDown,
                streams,
                cache);
    }

    public StepContext withProof(DeletionProof newProof) {
        return new StepContext(
                run,
                step,
                direction,
                cluster,
                attempt,
                now,
                attemptStarted,
                confirmation,
                notes,
                newProof,
                windDown,
                streams,
                cache);
    }

    public StepContext withStreams(StreamGate gate) {
        return new StepContext(
                run,
                step,
                direction,
                cluster,
                attempt,
                now,
                attemptStarted,
                confirmation,
                notes,
                proof,
                windDown,
                gate,
                cache);
    }

    public StepContext withWindDown(WindDown newWindDown) {
        return new StepContext(
                run,
                step,
                direction,
                cluster,
                attempt,
                now,
                attemptStarted,
                confirmation,
                notes,
                proof,
                newWindDown,
                streams,
                cache);
    }

    /** Returns the context for work within a step to which the operator's confirmation does not refer. */
    public StepContext withoutConfirmation() {
        return new StepContext(
                run,
                step,
                direction,
                cluster,
                attempt,
                now,
                attemptStarted,
                Optional.empty(),
                notes,
                proof,
                windDown,
                streams,
                cache);
    }

    /** Returns the evidence, if this poll has seen the clients do what the gate asks, and the target lets that replace the answer. */
    public Optional<String> findClientArrival() {
        return direction == RunState.Direction.FORWARD
                ? ClientArrival.findEvidence(notes, step, now)
                : Optional.empty();
    }

    /** Reports what the step has left to copy, for the plot of the copy rate. */
    public void recordBacklog(long amount, CopyHistory.CopyUnit unit) {
        CopyHistory.recordBacklog(notes, step, unit, amount, now);
    }

    /** Returns the step's request to a webhook. After a cancelled downtime, a receiver must not take it for one that it has served. */
    public WebhookCall toWebhookCall(String purpose) {
        Optional<CancelledDowntime> cancelled =
                CancelledDowntime.find(notes, step).filter(any -> direction == RunState.Direction.FORWARD);
        RunState.Direction asked =
                cancelled.filter(CancelledDowntime::isReturning).isPresent() ? RunState.Direction.BACK : direction;
        return new WebhookCall(
                cluster.name(),
                run,
                step,
                asked.name().toLowerCase(Locale.ROOT),
                purpose,
                cancelled.map(CancelledDowntime::count).orElse(0));
    }
}
