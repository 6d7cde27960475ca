package io.convoy.engine.kafka.services;

import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.inventory.model.KafkaService;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The connectors of a Kafka Connect cluster, or the schemas of a registry, before its move. They are read from the
 * service's REST API and stored in the run's notes, to be compared after the move.
 */
record ServiceBaseline(PlannedService service, StepContext context, ServiceCluster.Factory clusters) {

    private static final NoteKey<Connectors> CONNECTORS_KEY = new NoteKey<>("kafka/service", Connectors.class);
    private static final NoteKey<SchemaScan> SCHEMAS_KEY = new NoteKey<>("kafka/service", SchemaScan.class);

    static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

    private static final Duration SCAN_INTERVAL = Duration.ofMillis(200);

    Optional<Connectors> findConnectors() {
        return context.notes().find(CONNECTORS_KEY.child(service.name()));
    }

    Optional<SchemaCatalog> findSchemas() {
        return findScan().filter(SchemaScan::hasFinished).map(SchemaScan::catalog);
    }

    private Optional<SchemaScan> findScan() {
        return context.notes().find(SCHEMAS_KEY.child(service.name()));
    }

    boolean isComplete() {
        return service.kind() == KafkaService.Kind.CONNECT
                ? findConnectors().isPresent()
                : findSchemas().isPresent();
    }

    /** Reads the service, adds what is new to the baseline, and returns why that failed; empty if it succeeded. */
    Optional<ServiceUnavailableException> refresh(ServiceApi api) {
        try {
            if (service.kind() == KafkaService.Kind.CONNECT) {
                context.notes().put(CONNECTORS_KEY.child(service.name()), readConnectors(api));
            } else {
                context.notes()
                        .put(
                                SCHEMAS_KEY.child(service.name()),
                                findScan().orElse(SchemaScan.START).advance(api));
            }
            return Optional.empty();
        } catch (ServiceUnavailableException e) {
            return Optional.of(e);
        }
    }

    private Connectors readConnectors(ServiceApi api) {
        String source = MigrationNodes.of(context.cluster()).source().name();
        Connectors current =
                Connectors.read(api, clusters.open(context.cluster(), source).readClusterId(), source);
        return findConnectors().map(earlier -> earlier.merge(current)).orElse(current);
    }

    /**
     * Returns the outcome that holds a step back until the baseline is complete; empty if it is, or if an operator has
     * waived it.
     *
     * @param failure the result of {@link #refresh}
     */
    Optional<Outcome> awaitComplete(Optional<ServiceUnavailableException> failure) {
        if (isComplete()) {
            return Optional.empty();
        }
        return failure.isEmpty()
                ? Optional.of(Outcome.waiting(
                        "Convoy is reading the " + service.describe() + ": do not stop it yet", SCAN_INTERVAL))
                : StepObjections.raise(
                        KafkaCode.SERVICE_UNREADABLE,
                        context,
                        "Convoy must read the " + service.describe()
                                + " before it moves. Start it on the old cluster, or correct its url in target.services",
                        List.of(StepObjection.waivable(
                                "client",
                                service.name(),
                                String.valueOf(failure.get().getMessage()))),
                        POLL_INTERVAL);
    }
}
