package io.convoy.simulation.fleet;

import com.google.common.collect.Maps;
import io.convoy.Stubs;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Reason;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.migration.plan.review.Approval;
import io.convoy.migration.plan.review.PlanRevision;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.migration.plan.review.StartObjection;
import io.convoy.program.rules.admission.WaveControlState;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.scheduling.admission.ApprovedPlans;
import io.convoy.program.scheduling.admission.RosterCache;
import io.convoy.program.scheduling.admission.StartCondition;
import io.convoy.program.scheduling.store.BaselineEntry;
import io.convoy.program.scheduling.store.BaselineStore;
import io.convoy.program.scheduling.store.FailedStartCheckStore;
import io.convoy.program.scheduling.store.ProgramStore;
import io.convoy.program.scheduling.store.SkipDecision;
import io.convoy.simulation.Beans;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Stands in for the stored inventory, program, waves and approved plans of a fleet. Its plans never become stale. */
final class FleetProgram {

    final Map<ClusterName, PlannedMove> plans = new HashMap<>();

    private final FleetScenario scenario;
    private final Map<String, WaveControlState> waves = new TreeMap<>();
    private final Map<ClusterName, SkipDecision> skipped = new HashMap<>();

    private ProgramStore.StoredProgramVersion stored;

    FleetProgram(FleetScenario scenario) {
        this.scenario = scenario;
        stored = new ProgramStore.StoredProgramVersion(1, scenario.program(), Set.of());
    }

    Program removeDependencies() {
        stored = new ProgramStore.StoredProgramVersion(2, scenario.program().withoutDependencies(), Set.of());
        return stored.program();
    }

    void install(Beans beans) {
        Stream.of(
                        ProgramStore.class,
                        InventoryStore.class,
                        MigratedClusterStore.class,
                        PlanService.class,
                        ApprovedPlans.class,
                        FailedStartCheckStore.class,
                        BaselineStore.class)
                .forEach(store -> beans.standIn(store, this));
        Stream.of(RosterCache.class, beans.findType("SituationReader")).forEach(beans::removeStandIn);
        Function<ProgramMember, Optional<Reason>> noControls = member -> Optional.empty();
        beans.put(
                StartCondition.class,
                Stubs.create(
                        StartCondition.class,
                        (method, arguments) -> method.equals("readObstacles") ? noControls : Optional.empty()));
    }

    ProgramStore.StoredProgramVersion readVersioned() {
        return stored;
    }

    long readVersion() {
        return stored.version();
    }

    void lockProgram() {}

    Map<String, WaveControlState> readWaveStatuses() {
        return new TreeMap<>(waves);
    }

    void saveWaveStatus(String wave, WaveControlState status, String changedBy, Instant now) {
        waves.put(wave, status);
    }

    Map<ClusterName, SkipDecision> readSkipDecisions() {
        return skipped;
    }

    void saveSkipDecision(ClusterName cluster, SkipDecision decision) {
        skipped.put(cluster, decision);
    }

    long version() {
        return 1;
    }

    Optional<Cluster> find(ClusterName name) {
        return Optional.of(scenario.requireCluster(name));
    }

    List<Cluster> listClusters() {
        return scenario.clusters();
    }

    List<Cluster> asPlanned(List<Cluster> clusters) {
        return clusters;
    }

    boolean tryToLockInventory() {
        return true;
    }

    Set<ClusterName> findPlannedClusters() {
        return plans.keySet();
    }

    Map<ClusterName, Approval> findActiveApprovals() {
        return Maps.transformValues(plans, PlannedMove::approval);
    }

    Optional<Approval> findActiveApproval(ClusterName cluster) {
        return Optional.ofNullable(plans.get(cluster)).map(PlannedMove::approval);
    }

    PlanRevision requireRevision(ClusterName cluster, int revision) {
        PlannedMove move = Objects.requireNonNull(plans.get(cluster));
        return new PlanRevision(
                cluster,
                revision,
                move.approval().digest(),
                move.world().plan(),
                move.approval().at(),
                move.approval().by());
    }

    Map<ClusterName, StartObjection> findStartObjections() {
        return Map.of();
    }

    boolean coversCurrentTarget(Approval approval) {
        return true;
    }

    void lockPlans(ClusterName cluster) {}

    Optional<String> findStaleness(ClusterName cluster) {
        return Optional.empty();
    }

    Optional<Reason> findMissingOperators(ClusterName cluster) {
        return Optional.empty();
    }

    /** No start check has failed. */
    void remove(ClusterName cluster) {}

    List<BaselineEntry> listEntries() {
        return List.of();
    }
}
