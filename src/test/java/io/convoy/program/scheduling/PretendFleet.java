package io.convoy.program.scheduling;

import static org.awaitility.Awaitility.await;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.store.InventoryImporter;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StaleEpochException;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.review.PlanRevision;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.migration.plan.review.StandInPlanner;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.Dependent;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** Creates pretend clusters in a region of their own. The steps of their plans do nothing but take time. */
@Dependent
public class PretendFleet {

    public static final Actor ANN = new Actor("ann");

    private static final String CLUSTER_TEMPLATE = """
              - name: %s
                kind: %s
                version: 4.1.10
                labels: {pretend: %s%s}
                datacenters: [{name: old, provider: lab, region: %s, racks: [{name: r1, nodes: 3}]}]
                target: {strategy: %s}
            """;

    private final String name = "pretend-" + UUID.randomUUID().toString().substring(0, 8);
    private final List<ClusterName> allClusters = new ArrayList<>();
    private final InventoryImporter imports;
    private final PlanService plans;
    private final RunService runs;
    private final RunStore store;
    private final Clock clock;
    private String kind = "cassandra";
    private String furtherLabels = "";
    private String strategy = SimulatedClusters.STRATEGY;

    PretendFleet(InventoryImporter imports, PlanService plans, RunService runs, RunStore store, Clock clock) {
        this.imports = imports;
        this.plans = plans;
        this.runs = runs;
        this.store = store;
        this.clock = clock;
    }

    /**
     * Makes the migrations of the clusters that are imported from now on count as real ones instead of rehearsals. They
     * are Kafka clusters, whose aftercare has no repair.
     */
    public PretendFleet asRealMigrations() {
        kind = "kafka";
        strategy = StandInPlanner.STRATEGY;
        return this;
    }

    /** Gives the clusters that are imported from now on the steps of a real move, including its schema freeze. */
    public PretendFleet withFullPlans() {
        furtherLabels = ", pretend-steps: full";
        return this;
    }

    /** Imports more clusters whose migrations take the given time. They have no plan yet. */
    public List<ClusterName> importClusters(int count, Duration duration) {
        List<ClusterName> clusters = IntStream.range(allClusters.size(), allClusters.size() + count)
                .mapToObj(number -> new ClusterName(name + "-" + number))
                .toList();
        importEntries(clusters, duration);
        allClusters.addAll(clusters);
        return clusters;
    }

    /** Changes how long the cluster's migration takes and plans it again. */
    public PlanRevision revisePlan(ClusterName cluster, Duration duration) {
        importEntries(List.of(cluster), duration);
        return createPlan(cluster);
    }

    private void importEntries(List<ClusterName> clusters, Duration duration) {
        StringBuilder file =
                new StringBuilder("apiVersion: convoy/v1\nkind: Inventory\nfleet: " + name + "\nclusters:\n");
        clusters.forEach(cluster ->
                file.append(CLUSTER_TEMPLATE.formatted(cluster, kind, duration, furtherLabels, name, strategy)));
        imports.importFleet(ANN, ImportFormat.YAML, file.toString().getBytes(StandardCharsets.UTF_8), Optional.empty());
    }

    /** Imports more clusters and approves their plans, so that they may start. */
    public List<ClusterName> importAndApprove(int count, Duration duration) {
        List<ClusterName> clusters = importClusters(count, duration);
        clusters.forEach(cluster -> approvePlan(createPlan(cluster)));
        return clusters;
    }

    /** Includes a cluster that the test has imported itself in {@link #endActiveRuns}. */
    public void adopt(ClusterName cluster) {
        allClusters.add(cluster);
    }

    /** Returns the region of all the clusters, as a hold's scope names it. */
    public String region() {
        return "lab/" + name;
    }

    public PlanRevision createPlan(ClusterName cluster) {
        return plans.createPlan(cluster, ANN).revision();
    }

    public void approvePlan(PlanRevision plan) {
        plans.approvePlan(plan.cluster(), plan.revision(), plan.digest(), "", ANN);
    }

    /** Starts a run as admission does, in the caller's transaction. */
    public Run startRun(ClusterName cluster, String wave) {
        PlanRevision plan = plans.findLatest(cluster).orElseThrow();
        return runs.start(cluster, wave, plan.revision(), plan.digest(), ANN);
    }

    public Optional<RunState> findRunState(ClusterName cluster) {
        return runs.findLatest(cluster).map(Run::state);
    }

    /** Ends all active runs of these clusters, as if they had been rolled back. */
    public void endActiveRuns() {
        await().atMost(Duration.ofMinutes(1))
                .ignoreException(StaleEpochException.class)
                .until(() -> {
                    inTransaction(() -> {
                        allClusters.stream()
                                .flatMap(cluster -> store.findActiveRun(cluster).stream())
                                .forEach(this::markRolledBack);
                        return true;
                    });
                    return true;
                });
    }

    private void markRolledBack(Run run) {
        store.writeState(run, new RunState.RolledBack(), clock.instant());
    }

    public static <T> T inTransaction(Callable<T> work) {
        return QuarkusTransaction.requiringNew().call(work);
    }
}
