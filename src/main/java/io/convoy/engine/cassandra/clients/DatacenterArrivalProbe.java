package io.convoy.engine.cassandra.clients;

import io.convoy.engine.cassandra.guards.ClientCutover;
import io.convoy.migration.execution.gates.ClientArrivalProbe;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.GeneralStep;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the clients of each leaving datacenter by name, from its first gate on. Each must connect to the new
 * datacenter, and one that was busy must become busy there.
 */
@Singleton
final class DatacenterArrivalProbe implements ClientArrivalProbe {

    private static final NoteKey<Departures> DEPARTURES = new NoteKey<>("clients/departures", Departures.class);
    private static final NoteKey<Arrivals> ARRIVALS = new NoteKey<>("clients/arrivals", Arrivals.class);

    private final ClientSampler sampler;

    /** The run note with what the gates have seen in a leaving datacenter. */
    record Departures(String destination, ClientActivityLog log) {}

    /** The run note with what has been seen in its replacement. */
    record Arrivals(ClientActivityLog log) {}

    DatacenterArrivalProbe(ClientSampler sampler) {
        this.sampler = sampler;
    }

    @Override
    public boolean appliesTo(Position position) {
        return position.allSteps(CassandraStep.ProveNoClients.class).findAny().isPresent();
    }

    @Override
    public Optional<String> observe(Position position, StepContext context) {
        if (position.findClientGate().isPresent()) {
            return ClientCutover.find(position)
                    .flatMap(cutover -> observeGate(cutover.origin(), cutover.destination(), context));
        }
        position.currentSteps(CassandraStep.ProveNoClients.class)
                .filter(proof -> proof.allowsIdlePools().orElse(false))
                .flatMap(proof -> context.notes().find(DEPARTURES.child(proof.datacenter())).stream())
                .filter(departures -> !listMissing(departures, context).isEmpty())
                .forEach(departures -> sampleDestination(departures.destination(), context));
        return Optional.empty();
    }

    private Optional<String> observeGate(String origin, String destination, StepContext context) {
        Optional<ClientActivityLog> earlier =
                context.notes().find(DEPARTURES.child(origin)).map(Departures::log);
        // Any client looks idle between two close samples.
        if (earlier.filter(log ->
                        context.now().isBefore(log.latest().taken().plus(ClientCheckIntervals.SHORT_QUIET_PERIOD)))
                .isPresent()) {
            return Optional.empty();
        }

        LeavingDatacenterClientTracker tracker = new LeavingDatacenterClientTracker(sampler, origin, context);
        ClientSample sample = tracker.takeSample();
        ClientActivityLog before = earlier.orElseGet(() -> ClientActivityLog.startWith(sample));
        ClientActivity activity = before.computeActivity(sample, ClientActivity.OwnReads.NONE, context);
        Departures departures = new Departures(destination, before.addSample(sample, activity, false));
        context.notes().put(DEPARTURES.child(origin), departures);
        sampleDestination(destination, context);

        boolean haveLeft = earlier.isPresent()
                && sample.unread().isEmpty()
                && activity.isQuiet()
                && activity.restartedNodes().isEmpty()
                && tracker.listConnectedClientObjections(sample, activity, true).stream()
                        .allMatch(client -> StepObjections.isOverruled(context, client));
        return haveLeft && listMissing(departures, context).isEmpty()
                ? Optional.of("No client uses " + origin + ". Those that did are connected to " + destination
                        + ", which serves requests")
                : Optional.empty();
    }

    private void sampleDestination(String destination, StepContext context) {
        ClientSample sample = sampler.sampleDatacenter(context.cluster(), destination, context.now());
        ClientActivityLog stored = context.notes()
                .find(ARRIVALS.child(destination))
                .map(Arrivals::log)
                .orElseGet(() -> ClientActivityLog.startWith(sample));
        ClientActivityLog log = stored.adoptLateNodes(sample).orElse(stored);
        context.notes()
                .put(
                        ARRIVALS.child(destination),
                        new Arrivals(log.addSample(
                                sample,
                                log.computeActivity(sample, ClientActivity.OwnReads.POSSIBLE, context),
                                false)));
    }

    @Override
    public List<String> listUnproven(Position position, StepContext context) {
        boolean isFinal = position.currentSteps(GeneralStep.PointOfNoReturn.class)
                .findAny()
                .isPresent();
        List<String> unproven = new ArrayList<>();
        position.allSteps(CassandraStep.ProveNoClients.class)
                .map(CassandraStep.ProveNoClients::datacenter)
                .distinct()
                .forEach(origin -> context.notes()
                        .find(DEPARTURES.child(origin))
                        .ifPresentOrElse(
                                departures -> {
                                    if (isFinal) {
                                        sampleDestination(departures.destination(), context);
                                    }
                                    unproven.addAll(listMissing(departures, context));
                                    if (departures.log().latest().hasOnlyTotals()
                                            || departures.log().isTruncated()) {
                                        unproven.add("not all clients of " + origin + " can be named");
                                    }
                                },
                                () -> unproven.add("the clients of " + origin + " were not followed")));
        return unproven;
    }

    private static List<String> listMissing(Departures departures, StepContext context) {
        String destination = departures.destination();
        ClientActivityLog arrivals = context.notes()
                .find(ARRIVALS.child(destination))
                .map(Arrivals::log)
                .orElse(null);
        if (arrivals == null
                || arrivals.requests().isEmpty()
                || arrivals.latest().clients().allMatch(ConnectedClient::isTool)) {
            return List.of("no client is seen working in " + destination);
        }
        Set<String> connected =
                arrivals.latest().clients().map(ConnectedClient::name).collect(Collectors.toSet());
        return departures.log().clients().entrySet().stream()
                .filter(client ->
                        !client.getValue().isTool() && !StepObjections.isWaived(context, "client:" + client.getKey()))
                .filter(client -> !connected.contains(client.getKey())
                        || (client.getValue().hasWorked() && !arrivals.hasSentRequests(client.getKey())))
                .map(client -> "client " + client.getKey() + " is not seen working in " + destination)
                .toList();
    }
}
