package io.convoy.inventory.applications;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Plurals;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.Wildcards;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.TextDecoder;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.store.InventoryStore;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replaces the list of applications, and compares it with the clients that clusters report. */
@ApplicationScoped
public class ApplicationService {

    private static final ByteSize MAX_SIZE = ByteSize.parse("1MiB");

    private final ApplicationStore store;
    private final InventoryStore inventory;
    private final List<ClientObserver> observers;
    private final AuditLog audit;
    private final Clock clock;

    ApplicationService(
            ApplicationStore store,
            InventoryStore inventory,
            @All List<ClientObserver> observers,
            AuditLog audit,
            Clock clock) {
        this.store = store;
        this.inventory = inventory;
        this.observers = observers;
        this.audit = audit;
        this.clock = clock;
    }

    /** The names of the applications that a new list adds, changes and removes, and warnings about the list. */
    public record ApplicationChanges(
            long version, List<String> added, List<String> changed, List<String> removed, List<String> warnings) {

        public String describe() {
            return Plurals.format(added.size(), "application") + " added, " + changed.size() + " changed, "
                    + removed.size() + " removed" + (removed.isEmpty() ? "" : " (" + String.join(", ", removed) + ")");
        }
    }

    /**
     * A cluster's current clients.
     *
     * @param applications the clients of each application, by its name
     * @param gaps the reasons why clients may be missing
     */
    public record ClientClaims(
            String cluster,
            Map<String, List<ObservedClient>> applications,
            List<ObservedClient> unclaimed,
            List<String> gaps) {}

    /** Saves or previews the list. If {@code expectedVersion} is given and is not the stored one, it is refused. */
    @Transactional
    public ApplicationChanges replace(byte[] file, Optional<Long> expectedVersion, boolean dryRun, Actor actor) {
        TextDecoder.checkFixedSize(file.length, MAX_SIZE);
        String text = TextDecoder.decodeAnyCharset(file, new ProblemCollector(ApplicationsReader.SUBJECT));
        ApplicationList current = store.loadLatest();
        ApplicationList next = new ApplicationList(current.version() + 1, text, ApplicationsReader.read(text));
        boolean isStored = !dryRun && !text.equals(current.text());
        if (expectedVersion.orElse(current.version()) != current.version() || (isStored && !store.insert(next))) {
            throw Refusal.versionMismatch(
                    "Another user has changed the applications; nothing was stored. Read them again, and repeat your change");
        }
        if (isStored) {
            audit.record(
                    actor,
                    "applications.replaced",
                    "inventory:applications",
                    Map.of("version", next.version(), "document", text));
        }
        return new ApplicationChanges(
                isStored ? next.version() : current.version(),
                listNames(next, application -> current.find(application.name()).isEmpty()),
                listNames(next, application -> !current.find(application.name())
                        .orElse(application)
                        .equals(application)),
                listNames(current, application -> next.find(application.name()).isEmpty()),
                Stream.concat(listUnknownClusters(next).stream(), next.listForbiddenSecrets().stream())
                        .toList());
    }

    private static List<String> listNames(ApplicationList list, Predicate<Application> filter) {
        return list.applications().stream()
                .filter(filter)
                .map(Application::name)
                .toList();
    }

    private List<String> listUnknownClusters(ApplicationList list) {
        Set<String> clusters = inventory.listClusters().stream()
                .map(cluster -> cluster.name().value())
                .collect(Collectors.toSet());
        return list.applications().stream()
                .flatMap(application -> application.clusters().stream()
                        .filter(pattern -> !clusters.contains(pattern)
                                && clusters.stream().noneMatch(name -> Wildcards.matches(name, pattern)))
                        .map(pattern ->
                                application.name() + ": no cluster of the inventory matches " + Quoted.of(pattern)))
                .toList();
    }

    public ClientClaims readClaims(Cluster cluster) {
        ClientObserver.Census census = observe(cluster);
        List<Application> applications = store.listFor(cluster.name());
        Map<String, List<ObservedClient>> claimed = new LinkedHashMap<>();
        applications.forEach(application -> claimed.put(
                application.name(),
                census.clients().stream().filter(application.clients()::claims).toList()));
        return new ClientClaims(
                cluster.name().value(),
                claimed,
                census.clients().stream()
                        .filter(client -> client.isUnclaimed(applications))
                        .toList(),
                census.gaps());
    }

    /** Returns the stored applications with proposals for the clusters' unclaimed clients. Nothing is stored. */
    public List<Application> propose(List<Cluster> clusters) {
        List<Application> applications = store.loadLatest().applications();
        for (Cluster cluster : clusters) {
            ClientObserver.Census census = observe(cluster);
            if (census.clients().isEmpty() && !census.gaps().isEmpty()) {
                throw Refusal.conflict("The clients of " + cluster.name() + " cannot be listed: "
                        + census.gaps().get(0));
            }
            applications = ApplicationProposer.propose(applications, cluster.name(), census.clients());
        }
        return applications;
    }

    private ClientObserver.Census observe(Cluster cluster) {
        if (SimulatedClusters.isUnreachable(cluster)) {
            return ClientObserver.Census.failed("the inventory has neither its addresses nor its access settings");
        }
        ClientObserver observer = observers.stream()
                .filter(candidate -> candidate.kind() == cluster.kind())
                .findFirst()
                .orElseThrow();
        try {
            return observer.listClients(cluster, clock.instant());
        } catch (RuntimeException e) {
            return ClientObserver.Census.failed(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
    }
}
