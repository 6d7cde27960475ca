package io.convoy.engine.cassandra.clients;

import io.convoy.common.database.DatabaseFailure;
import io.convoy.engine.cassandra.guards.ClientCutover;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ObservedClient;
import io.convoy.inventory.model.Datacenter;
import io.convoy.migration.execution.applications.ApplicationProbe;
import io.convoy.migration.execution.applications.ApplicationProbe.Verdict.Result;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Proves an application's move from its connections: it has none in the datacenter that it leaves, and has been seen in
 * the other one since. Requests of clients that connect only briefly are left to {@link ProveNoClientsHandler}.
 */
@Singleton
final class DatacenterApplicationProbe implements ApplicationProbe {

    private static final NoteKey<IdleClients> IDLE_CLIENTS_KEY = new NoteKey<>("clients/idle", IdleClients.class);
    private static final NoteKey<LastSighting> LAST_SIGHTING_KEY =
            new NoteKey<>("clients/last-sighting", LastSighting.class);
    private static final NoteKey<Staying> STAYING_KEY = new NoteKey<>("clients/staying", Staying.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

    private final ClientSampler sampler;

    /** The run note with the datacenter that an application was last seen to use; empty once it has stopped. */
    record LastSighting(Optional<String> datacenter) {}

    /** The run note with the datacenters that do not move in which an application has been seen, while it used no other. */
    record Staying(List<String> datacenters) {}

    /** The run note with an earlier sample of a datacenter, and the clients that had sent only heartbeats before it. */
    record IdleClients(ClientSample sample, Set<String> names) {}

    /**
     * The clients of one datacenter.
     *
     * @param users the connected clients, without waived ones and the idle pools of drivers that connect to all datacenters
     * @param unread the nodes that may serve further clients
     */
    private record Side(
            String name,
            List<ObservedClient> connected,
            List<ObservedClient> users,
            List<String> unread,
            boolean listsClients) {}

    DatacenterApplicationProbe(ClientSampler sampler) {
        this.sampler = sampler;
    }

    @Override
    public boolean appliesTo(ClientGate gate, Position position) {
        return ClientCutover.find(position).isPresent();
    }

    @Override
    public Reading read(ClientGate gate, Position position, StepContext context) {
        ClientCutover cutover = ClientCutover.find(position).orElseThrow();
        ClientSample ofOrigin = sample(cutover.origin(), context);
        ClientSample ofDestination = sample(cutover.destination(), context);
        boolean isStop = gate.action() == ClientGate.Action.STOP;
        Side origin =
                toSide(cutover.origin(), ofOrigin, isStop ? ClientSample.empty(context.now()) : ofDestination, context);
        Side destination = toSide(cutover.destination(), ofDestination, ofOrigin, context);
        Map<String, List<ObservedClient>> staying = readStayingDatacenters(cutover, context);
        return new Reading(
                origin.name(),
                destination.name(),
                origin.users(),
                POLL_INTERVAL,
                (application, isGoingBack) -> isGoingBack
                        ? judge(application, destination, origin, isStop, context.notes())
                        : judge(application, origin, destination, isStop, context.notes()),
                application -> findStayingPlace(application, List.of(origin, destination), staying, context.notes()));
    }

    private Map<String, List<ObservedClient>> readStayingDatacenters(ClientCutover cutover, StepContext context) {
        Map<String, List<ObservedClient>> clients = new TreeMap<>();
        context.cluster().stayingDatacenters().stream()
                .map(Datacenter::name)
                .filter(name -> !name.equals(cutover.origin()) && !name.equals(cutover.destination()))
                .forEach(name -> {
                    ClientSample sample = sample(name, context);
                    clients.put(
                            name,
                            sample.claimableClients().stream()
                                    .map(sample::toObservedClient)
                                    .toList());
                });
        return clients;
    }

    /**
     * An application stays once a complete reading has shown it only in datacenters that stay, and until it is seen on a
     * side of the move. That is remembered for jobs that disconnect, and for a rollback from nodes that cannot be read.
     */
    private static Optional<String> findStayingPlace(
            Application application, List<Side> sides, Map<String, List<ObservedClient>> staying, RunNotes notes) {
        if (notes.find(LAST_SIGHTING_KEY.child(application.name())).isPresent()
                || sides.stream().flatMap(side -> side.connected().stream()).anyMatch(application.clients()::claims)) {
            return Optional.empty();
        }
        NoteKey<Staying> key = STAYING_KEY.child(application.name());
        List<String> used = staying.entrySet().stream()
                .filter(datacenter -> datacenter.getValue().stream().anyMatch(application.clients()::claims))
                .map(Map.Entry::getKey)
                .toList();
        if (!used.isEmpty() && sides.stream().allMatch(side -> side.unread().isEmpty() && side.listsClients())) {
            notes.put(key, new Staying(used));
        }
        return notes.find(key).map(found -> String.join(", ", found.datacenters()));
    }

    /** A failed read prevents the proof but not the question, which a rollback from a broken datacenter needs. */
    private ClientSample sample(String datacenter, StepContext context) {
        try {
            return sampler.sampleDatacenter(context.cluster(), datacenter, context.now());
        } catch (RuntimeException e) {
            if (DatabaseFailure.findIn(e).isPresent()) {
                throw e;
            }
            return new ClientSample(
                    context.now(), Map.of(), Map.of(datacenter, String.valueOf(e.getMessage())), Set.of());
        }
    }

    private Side toSide(String datacenter, ClientSample sample, ClientSample elsewhere, StepContext context) {
        Set<String> idle = findIdleClients(datacenter, sample, context);
        Predicate<ConnectedClient> isIdlePool = client -> client.mayUseAllDatacenters()
                && idle.contains(client.name())
                && elsewhere.clients().anyMatch(other -> other.name().equals(client.name()));
        List<ConnectedClient> clients = sample.claimableClients();
        return new Side(
                datacenter,
                clients.stream().map(sample::toObservedClient).toList(),
                clients.stream()
                        .filter(client ->
                                !isIdlePool.test(client) && !StepObjections.isWaived(context, client.waiverName()))
                        .map(sample::toObservedClient)
                        .toList(),
                sample.unread().entrySet().stream()
                        .filter(node ->
                                !sample.down().contains(node.getKey()) || !sampler.isStopped(context, node.getKey()))
                        .map(node -> node.getKey() + " (" + node.getValue() + ")")
                        .toList(),
                !sample.hasOnlyTotals());
    }

    /** An answer causes an immediate poll, and any client looks idle between two close samples. */
    private static Set<String> findIdleClients(String datacenter, ClientSample sample, StepContext context) {
        NoteKey<IdleClients> key = IDLE_CLIENTS_KEY.child(datacenter);
        Optional<IdleClients> earlier = context.notes().find(key);
        if (earlier.isPresent()
                && earlier.get()
                        .sample()
                        .taken()
                        .plus(ClientCheckIntervals.SHORT_QUIET_PERIOD)
                        .isAfter(context.now())) {
            return earlier.get().names();
        }
        Set<String> idle = new TreeSet<>();
        earlier.map(IdleClients::sample).ifPresent(before -> {
            before.clients().map(ConnectedClient::name).forEach(idle::add);
            idle.removeAll(
                    ClientActivity.between(before, sample, ClientActivity.OwnReads.NONE, Set.of(), client -> false)
                            .activeClients());
        });
        context.notes().put(key, new IdleClients(sample, idle));
        return idle;
    }

    private static Verdict judge(Application application, Side from, Side to, boolean isStop, RunNotes notes) {
        NoteKey<LastSighting> key = LAST_SIGHTING_KEY.child(application.name());
        List<String> remaining = describeClaimed(application, from.users());
        List<String> arrived = describeClaimed(application, to.connected());
        if (!remaining.isEmpty()) {
            notes.put(key, new LastSighting(Optional.of(from.name())));
            return Result.CONTRADICTED.because(
                    "Still connected to " + from.name() + ": " + ClientMessages.joinFirstItems(remaining));
        }
        if (!from.unread().isEmpty()) {
            return Result.CONTRADICTED.because(
                    "Convoy cannot read the clients of " + ClientMessages.joinFirstItems(from.unread()));
        }
        if (!from.listsClients() || !to.listsClients()) {
            return Result.UNOBSERVABLE.because(CassandraClientObserver.UNLISTED_CLIENTS);
        }
        if (!arrived.isEmpty()) {
            notes.put(key, new LastSighting(Optional.of(to.name())));
            return isStop
                    ? Result.CONTRADICTED.because("Connected to " + to.name() + " before the common start: "
                            + ClientMessages.joinFirstItems(arrived))
                    : Result.PROVEN.because("Uses no connection to " + from.name() + ". Connected to " + to.name()
                            + ": " + ClientMessages.joinFirstItems(arrived));
        }
        Optional<LastSighting> last = notes.find(key);
        if (last.isEmpty()) {
            return Result.UNOBSERVABLE.because("No client that matches its patterns has been seen");
        }
        if (isStop) {
            notes.put(key, new LastSighting(Optional.empty()));
            return Result.PROVEN.because("Its connections to " + from.name() + " are closed");
        }
        return last.get().datacenter().equals(Optional.of(to.name()))
                ? Result.PROVEN.because("Not connected now, and last seen on " + to.name())
                : Result.CONTRADICTED.because("It has left " + from.name() + ", but has not been seen on " + to.name());
    }

    private static List<String> describeClaimed(Application application, List<ObservedClient> clients) {
        return clients.stream()
                .filter(application.clients()::claims)
                .map(ObservedClient::description)
                .toList();
    }
}
