package io.convoy.execution.store;

import io.convoy.base.StepId;
import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.Attempt.Result;
import io.convoy.execution.run.RunState.Direction;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.Nullable;

/** One attempt to execute or undo one step of a migration run. */
@Entity
@Table(name = "step_attempt")
class AttemptRow {

    /**
     * The primary key of an attempt.
     *
     * @param direction {@code FORWARD} if the step is executed, or {@code BACK} if it is undone
     * @param number the one-based position among the attempts at this step in this direction
     */
    @Embeddable
    record Key(
            @Column(name = "run") UUID run,
            @Column(name = "step") String step,
            @Column(name = "direction") String direction,
            @Column(name = "number") int number)
            implements Serializable {}

    @EmbeddedId
    Key key;

    /** The run's optimistic-locking version when the step's handler was last called. */
    @Column
    long epoch;

    @Column(name = "started_at")
    Instant startedAt;

    @Column(name = "ended_at")
    @Nullable
    Instant endedAt;

    /** {@code DONE} or {@code FAILED}; null while the attempt is in progress. */
    @Column
    @Nullable
    String result;

    /** The observations that confirm a success, or the reason for a failure, as a JSON array. */
    @Column
    @ColumnTransformer(write = "cast(? as json)")
    String notes;

    /** The progress that the handler last reported, as JSON. */
    @Column
    @ColumnTransformer(write = "cast(? as json)")
    @Nullable
    String progress;

    /** When the progress last changed. Null is read as the start time. */
    @Column(name = "moved_at")
    @Nullable
    Instant movedAt;

    /** Whether a stall has been reported since the progress last changed. */
    @Column
    boolean stalled;

    /**
     * The counts of failed polls and attempts since the step last made progress, as JSON; null if there is nothing to
     * record.
     */
    @Column
    @ColumnTransformer(write = "cast(? as json)")
    @Nullable
    String setbacks;

    protected AttemptRow() {}

    AttemptRow(UUID run, Attempt attempt, AttemptJsonCodec codec) {
        key = new Key(run, attempt.step().value(), attempt.direction().name(), attempt.number());
        copyFrom(attempt, codec);
    }

    void copyFrom(Attempt attempt, AttemptJsonCodec codec) {
        epoch = attempt.epoch();
        startedAt = attempt.startedAt();
        endedAt = attempt.endedAt().orElse(null);
        result = attempt.result().map(Enum::name).orElse(null);
        notes = codec.writeNotes(attempt.notes());
        progress = attempt.progress().map(codec::writeProgress).orElse(null);
        movedAt = attempt.movedAt();
        stalled = attempt.stalled();
        setbacks = codec.writeFailureCounters(attempt.setbacks());
    }

    Attempt toAttempt(AttemptJsonCodec codec) {
        return new Attempt(
                new StepId(key.step()),
                Direction.valueOf(key.direction()),
                key.number(),
                epoch,
                startedAt,
                Optional.ofNullable(endedAt),
                Optional.ofNullable(result).map(Result::valueOf),
                codec.readNotes(notes),
                Optional.ofNullable(progress).map(codec::readProgress),
                movedAt == null ? startedAt : movedAt,
                stalled,
                codec.readFailureCounters(setbacks));
    }
}
