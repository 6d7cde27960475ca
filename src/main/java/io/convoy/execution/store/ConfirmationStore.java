package io.convoy.execution.store;

import io.convoy.base.Actor;
import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.execution.run.RunState.Direction;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Optional;

/** Stores operators' answers to gates. */
@ApplicationScoped
public class ConfirmationStore implements PanacheRepositoryBase<ConfirmationRow, ConfirmationRow.Key> {

    public Optional<String> commentOf(Asked asked) {
        return findByIdOptional(key(asked)).map(row -> row.comment + " (" + row.confirmedBy + ")");
    }

    /** Stores an answer. Only the first answer to a gate counts; later ones are ignored. */
    public void confirm(Asked asked, String comment, Actor by, Instant now) {
        ConfirmationRow.Key key = key(asked);
        if (findById(key) == null) {
            persist(new ConfirmationRow(key, comment, by.name(), now));
        }
    }

    /** Identifies the gate of a step, or of its undo step, in a run. */
    public record Asked(RunId run, StepId step, Direction direction) {}

    private static ConfirmationRow.Key key(Asked asked) {
        return new ConfirmationRow.Key(
                asked.run().value(), asked.step().value(), asked.direction().name());
    }
}
