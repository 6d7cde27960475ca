package io.convoy.migration.execution.steps;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.FreezeSchema;
import io.convoy.migration.schema.freeze.FreezeProgress;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import jakarta.inject.Singleton;
import java.time.Duration;

/**
 * Makes the Cassandra cluster refuse to drop or truncate tables until a later step of the run ends this schema freeze.
 */
@Singleton
class FreezeSchemaHandler implements StatelessHandler<FreezeSchema> {

    static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final SchemaFreezes freezes;

    FreezeSchemaHandler(SchemaFreezes freezes) {
        this.freezes = freezes;
    }

    @Override
    public Outcome advance(FreezeSchema step, StepContext context) {
        String reason = "Run " + context.run() + " streams data to a new datacenter";
        FreezeProgress progress = freezes.advance(context.cluster(), context.run(), reason);
        return progress.isComplete()
                ? Outcome.done(progress.describe())
                : Outcome.waiting(progress.describe(), POLL_INTERVAL);
    }
}
