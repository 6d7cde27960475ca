package io.convoy.engine.kafka.services;

import io.convoy.common.base.DurationText;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.PlannedService;
import io.convoy.migration.plan.model.TwoClusterStep.StopService;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Waits until the owner of a service (a Kafka Connect cluster or a schema registry) has stopped it.
 *
 * <ol>
 * <li>Before the owner is asked, the service's connectors or schemas are recorded for the check after its start.
 * <li>The service has stopped when its Kafka group is empty or, if it has no group, when its API keeps refusing
 *     connections. Any other failure of the API needs a confirmation.
 * <li>MirrorMaker must then copy the service's last records. If the service started on the destination before that, it
 *     would miss changes, and a registry could assign a schema id twice.
 * </ol>
 */
@Singleton
class StopServiceHandler implements StepHandler<StopService, MirrorCatchUp.Mark> {

    private static final NoteKey<ServiceOutage> SERVICE_OUTAGE_KEY =
            new NoteKey<>("kafka/service-outage", ServiceOutage.class);

    /** A shorter outage may be a restart. */
    static final Duration MIN_OUTAGE = Duration.ofSeconds(30);

    /** The run note for an API that has refused every connection since the given time. */
    record ServiceOutage(Instant since) {}

    private final ServiceCluster.Factory clusters;
    private final MirrorCatchUp mirror;

    @Inject
    StopServiceHandler(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this(ServiceCluster.createFactory(connections), new MirrorCatchUp.Live(connections, reconciler));
    }

    StopServiceHandler(ServiceCluster.Factory clusters, MirrorCatchUp mirror) {
        this.clusters = clusters;
        this.mirror = mirror;
    }

    @Override
    public Outcome advance(StopService step, StepContext context, StepMemory<MirrorCatchUp.Mark> memory) {
        Optional<Outcome> stillRunning = awaitStop(step, context);
        if (stillRunning.isPresent()) {
            memory.clear();
            return stillRunning.get();
        }
        String stopped = "The " + step.service().describe() + " has stopped in " + step.datacenter()
                + context.confirmation()
                        .map(comment -> ", as an operator confirmed: " + comment)
                        .orElse("");
        if (step.copiedTo().isEmpty()) {
            return Outcome.done(stopped);
        }
        MirrorCatchUp.Mark mark = memory.get().orElseGet(() -> mirror.markEnds(context.cluster(), step.datacenter()));
        memory.set(mark);
        return mirror.describeBacklog(mark, step.datacenter(), step.copiedTo().get(), context)
                .map(backlog -> Outcome.waiting(
                        "Do not start the " + step.service().describe() + " yet: " + backlog,
                        ServiceBaseline.POLL_INTERVAL))
                .orElseGet(() -> Outcome.done(
                        stopped,
                        "MirrorMaker has copied its last records to "
                                + step.copiedTo().get()));
    }

    private Optional<Outcome> awaitStop(StopService step, StepContext context) {
        PlannedService service = step.service();
        boolean isSource = step.datacenter()
                .equals(MigrationNodes.of(context.cluster()).source().name());
        ServiceBaseline baseline = new ServiceBaseline(service, context, clusters);
        Optional<ServiceApi> api =
                ServiceApi.find(context.cluster(), service, false).filter(found -> isSource);
        Optional<ServiceUnavailableException> failure = api.flatMap(baseline::refresh);
        Optional<Outcome> incomplete = api.flatMap(found -> baseline.awaitComplete(failure));
        if (incomplete.isPresent()) {
            return incomplete;
        }
        OwnerRequests owner = new OwnerRequests(service, context);
        String instruction = "Stop the " + service.describe() + " in " + step.datacenter()
                + ". Do not start it elsewhere until Convoy asks for that.";
        if (service.hasGroup()) {
            List<String> hosts =
                    clusters.open(context.cluster(), step.datacenter()).listMemberHosts(service.name());
            return hosts.isEmpty()
                    ? Optional.empty()
                    : Optional.of(owner.awaitAction(
                            instruction,
                            "the " + service.describe() + " runs on " + MigrationBlocker.abbreviateList(hosts)));
        }
        if (api.isEmpty() || !baseline.isComplete()) {
            return owner.awaitConfirmation(instruction);
        }
        NoteKey<ServiceOutage> noteKey = SERVICE_OUTAGE_KEY.child(service.name());
        if (failure.filter(ServiceUnavailableException::isConnectionRefused).isPresent()) {
            return awaitLastingOutage(service, noteKey, context);
        }
        context.notes().remove(noteKey);
        return failure.isPresent()
                ? owner.awaitConfirmation(instruction + " Confirm when it has stopped, because this does not prove it: "
                        + failure.get().getMessage())
                : Optional.of(owner.awaitAction(
                        instruction,
                        "the " + service.describe() + " answers at " + api.get().url()));
    }

    private static Optional<Outcome> awaitLastingOutage(
            PlannedService service, NoteKey<ServiceOutage> noteKey, StepContext context) {
        ServiceOutage outage = context.notes().find(noteKey).orElseGet(() -> new ServiceOutage(context.now()));
        context.notes().put(noteKey, outage);
        return context.now().isBefore(outage.since().plus(MIN_OUTAGE))
                ? Optional.of(Outcome.countingDown(
                        "The " + service.describe() + " refuses connections. It counts as stopped after "
                                + DurationText.format(MIN_OUTAGE),
                        ServiceBaseline.POLL_INTERVAL,
                        context.now()))
                : Optional.empty();
    }
}
