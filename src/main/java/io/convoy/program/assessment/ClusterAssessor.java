package io.convoy.program.assessment;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.HostResolver;
import io.convoy.common.base.Refusal;
import io.convoy.common.database.SandboxMode;
import io.convoy.inventory.discovery.ClusterDiscovery;
import io.convoy.inventory.discovery.DiscoveryService;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.model.UndiscoveredFact;
import io.convoy.inventory.store.ClusterResolver;
import io.convoy.inventory.store.InventoryEditor;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.inventory.store.OriginStore;
import io.convoy.inventory.store.ResolvedCluster;
import io.convoy.inventory.store.StoredCluster;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.review.ClusterBatchRunner;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.migration.provision.PortProbe;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Reads one cluster, compares it with the inventory and runs its planner. It changes neither the cluster nor its plans. */
@ApplicationScoped
class ClusterAssessor {

    private static final PortProbe PORT_PROBE = PortProbe.withTimeout(Duration.ofSeconds(1));

    private final InventoryStore inventory;
    private final OriginStore origins;
    private final InventoryEditor editor;
    private final MigratedClusterStore migratedClusters;
    private final DiscoveryService discoveries;
    private final PlanService plans;
    private final ClusterResolver.Source rules;
    private final SandboxMode sandbox;

    ClusterAssessor(
            InventoryStore inventory,
            OriginStore origins,
            InventoryEditor editor,
            MigratedClusterStore migratedClusters,
            DiscoveryService discoveries,
            PlanService plans,
            ClusterResolver.Source rules,
            SandboxMode sandbox) {
        this.inventory = inventory;
        this.origins = origins;
        this.editor = editor;
        this.migratedClusters = migratedClusters;
        this.discoveries = discoveries;
        this.plans = plans;
        this.rules = rules;
        this.sandbox = sandbox;
    }

    StoredResult assess(ClusterName name) {
        Optional<StoredCluster> stored = inventory.findStored(name);
        if (stored.isEmpty()
                || editor.findUsage(name).isPresent()
                || migratedClusters.listMigratedNames().contains(name)) {
            return StoredResult.withoutOffer(ClusterAssessment.skipped(name));
        }
        AtomicReference<StoredResult> result = new AtomicReference<>();
        return ClusterBatchRunner.runAndCatch(name, () -> result.set(inspect(stored.get())))
                .map(error -> StoredResult.withoutOffer(ClusterAssessment.of(
                        stored.get().cluster(),
                        List.of(blocker(
                                "assessment",
                                "The cluster could not be assessed. " + error,
                                "Assess it again. If the error stays, see the server log.")),
                        List.of())))
                .orElseGet(() -> Objects.requireNonNull(result.get()));
    }

    private StoredResult inspect(StoredCluster stored) {
        Cluster cluster = stored.cluster();
        ResolvedCluster resolved = origins.load(cluster);
        List<Finding> findings = new ArrayList<>(checkEntry(cluster));
        boolean canPlan = findings.isEmpty();
        DiscoveredEntry.Comparison comparison = new DiscoveredEntry.Comparison(List.of(), Optional.empty());
        Optional<ClusterDiscovery> discovery = discoveries.findDiscovery(cluster);
        if (discovery.isPresent()) {
            Access access = cluster.access().orElseThrow();
            try {
                Cluster live = discovery.get().discoverCluster(access);
                comparison = DiscoveredEntry.compare(resolved, live, HostResolver.SYSTEM);
                if (!canPlan) {
                    discovery
                            .get()
                            .findWarnings(live)
                            .forEach(warning -> findings.add(blocker(
                                    "access",
                                    warning,
                                    "Open the port to Convoy, and check its login in the rules or the inventory.")));
                }
            } catch (Refusal refusal) {
                // The planner would wait for the same timeouts, and could only sketch.
                findings.add(describeUnreadable(access, refusal));
                canPlan = false;
            }
        }
        if (canPlan) {
            // The planner would report the brokers of a merely incomplete entry as down, so it gets the discovered
            // ones.
            Optional<Cluster> completed = comparison.findEntryWithUnlistedBrokers(cluster);
            completed.ifPresent(entry -> findings.add(blocker(
                    "brokers",
                    "The inventory lacks the addresses of running brokers.",
                    "Adopt the discovered nodes.")));
            findings.addAll(plan(stored, completed));
        }
        return new StoredResult(
                ClusterAssessment.of(cluster, findings, comparison.differences()),
                comparison
                        .corrected()
                        .map(entry -> ClusterDocument.of(entry).json())
                        .orElse(""),
                StoredResult.identify(resolved));
    }

    private List<Finding> checkEntry(Cluster cluster) {
        List<Finding> findings = new ArrayList<>();
        if (!sandbox.isEnabled()
                && cluster.access()
                        .filter(access -> !access.contactPoints().isEmpty()
                                || access.kubernetes().isPresent())
                        .isEmpty()) {
            findings.add(blocker(
                    "access",
                    "The inventory does not say how to reach the cluster.",
                    "Add a column of contact points to the table, or a rule with access."));
        }
        if (!sandbox.isEnabled() && !UndiscoveredFact.listOpen(cluster).isEmpty()) {
            findings.add(blocker(
                    "inventory",
                    "The inventory lacks the cluster's version or nodes.",
                    "Run convoy assess --adopt, or complete the table."));
        }
        if (cluster.target().isEmpty() || (!sandbox.isEnabled() && SimulatedClusters.hasRehearsalTarget(cluster))) {
            findings.add(blocker(
                    "target",
                    "The cluster has no real target, so its planner did not run.",
                    "Map each of its regions in a rule, or edit its target."));
        }
        return findings;
    }

    private List<Finding> plan(StoredCluster stored, Optional<Cluster> completed) {
        try {
            Cluster cluster = completed
                    .map(own -> rules.loadResolver().resolve(own, false).effective())
                    .orElse(stored.cluster());
            return plans.draftPlan(new StoredCluster(cluster, stored.fleet(), stored.digest(), stored.importedAt()))
                    .findings();
        } catch (Refusal refusal) {
            return List.of(blocker(
                    "target",
                    "The target cannot be planned. " + refusal.detail(),
                    "Correct the target in the rules or the inventory."));
        }
    }

    /** Tells a missing secret, a closed port and a failed login apart, because different people correct them. */
    private static Finding describeUnreadable(Access access, Refusal refusal) {
        if (refusal.problems().stream().anyMatch(problem -> problem.pointer().equals("/credentials"))) {
            return blocker(
                    "access",
                    "The server cannot read the cluster's credentials. " + refusal.detail(),
                    "Create the secret as user:password, and allow it in convoy.secrets.");
        }
        boolean isOpen = access.contactPoints().stream()
                .anyMatch(point -> PORT_PROBE.probe(access.route().translateAddress(point.host()), point.port())
                        == PortProbe.PortState.OPEN);
        return isOpen
                ? blocker(
                        "access",
                        "A contact point accepts connections, but the cluster cannot be read. " + refusal.detail(),
                        "Check the login and the TLS settings, and that the servers respond at the addresses that they advertise.")
                : blocker(
                        "access",
                        "No contact point is reachable. " + refusal.detail(),
                        "Check the contact points, and open their ports to Convoy.");
    }

    private static Finding blocker(String subject, String message, String remedy) {
        return new Finding(Finding.Severity.BLOCKER, subject, message, remedy);
    }
}
