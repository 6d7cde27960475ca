package io.convoy.migration.execution.store;

import io.convoy.common.base.Actor;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.run.RunState.Direction;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Optional;

/** Stores operators' confirmations of the steps that wait for one (gates). */
@ApplicationScoped
public class ConfirmationStore implements PanacheRepositoryBase<ConfirmationRow, ConfirmationRow.Key> {

    public Optional<String> findComment(GateId gate) {
        return findByIdOptional(toRowKey(gate)).map(row -> row.comment + " (" + row.confirmedBy + ")");
    }

    public Optional<Instant> findAnswerTime(GateId gate) {
        return findByIdOptional(toRowKey(gate)).map(row -> row.confirmedAt);
    }

    /** Stores an operator's confirmation of a step. Only the first confirmation counts; later ones are ignored. */
    public void confirm(GateId gate, String comment, Actor actor, Instant now) {
        ConfirmationRow.Key key = toRowKey(gate);
        if (findById(key) == null) {
            persist(new ConfirmationRow(key, comment, actor.name(), now));
        }
    }

    /** Deletes a confirmation, so that its step asks again. The audit log keeps it. */
    public void withdraw(GateId gate) {
        deleteById(toRowKey(gate));
    }

    /** Identifies what an operator confirms: a step of a run, or its undo step. */
    public record GateId(RunId run, StepId step, Direction direction) {}

    private static ConfirmationRow.Key toRowKey(GateId gate) {
        return new ConfirmationRow.Key(
                gate.run().value(), gate.step().value(), gate.direction().name());
    }
}
