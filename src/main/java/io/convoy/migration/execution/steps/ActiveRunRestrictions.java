package io.convoy.migration.execution.steps;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.schema.permits.RunRestrictions;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Denies client jobs permission to change a cluster's schema while its run streams data or removes a datacenter. {@link
 * SchemaWindows} defines these periods. A repair at any other time, also after the run, holds the lease of a {@link FreezeCycle}.
 */
@ApplicationScoped
class ActiveRunRestrictions implements RunRestrictions {

    private static final List<NoteKey<FreezeCycle>> REPAIR_CYCLES =
            List.of(FreezeCycle.keyOf(FreezeCycle.REPAIRS), FreezeCycle.keyOf(FreezeCycle.AFTERCARE));

    private final RunStore store;
    private final RunPlanSource plans;
    private final NoteStore notes;
    private final Clock clock;

    ActiveRunRestrictions(RunStore store, RunPlanSource plans, NoteStore notes, Clock clock) {
        this.clock = clock;
        this.notes = notes;
        this.store = store;
        this.plans = plans;
    }

    @Override
    public Optional<Restriction> findRestriction(ClusterName cluster) {
        try {
            return store.findActiveRun(cluster).flatMap(this::findRestriction).or(() -> findRepair(cluster));
        } catch (Refusal | IllegalArgumentException e) {
            return restrictWithoutGap(
                    "Convoy cannot read the cluster's run or its plan, so it does not know whether schema changes are safe");
        }
    }

    private Optional<Restriction> findRepair(ClusterName cluster) {
        return notes.listByCluster(cluster, REPAIR_CYCLES).stream()
                .filter(cycle -> cycle.isLeasedAt(clock.instant()))
                .findFirst()
                .map(cycle -> new Restriction(
                        "Convoy is repairing data",
                        cycle.phase() == FreezeCycle.Phase.FROZEN
                                ? Optional.of(new NextGap(cycle.until(), false))
                                : Optional.empty()));
    }

    /** Returns why the run's current step rules out schema changes, if it does. */
    private Optional<Restriction> findRestriction(Run run) {
        Position position = Position.of(run, plans.requirePlan(run));
        if (RestoredRecord.awaitsComparison(notes.open(run.id()))) {
            return restrictWithoutGap("Run " + run.id()
                    + " was restored from a backup, so Convoy does not know yet whether schema changes are safe");
        }
        if (SchemaWindows.reliesOnFreeze(position)) {
            Optional<FreezeCycle> cycle = findCycle(run, position);
            if (cycle.filter(current -> current.phase() == FreezeCycle.Phase.GAP)
                    .isPresent()) {
                return Optional.empty();
            }
            return Optional.of(new Restriction(
                    "Run " + run.id() + " streams data to a new datacenter",
                    cycle.filter(current -> current.phase() == FreezeCycle.Phase.FROZEN)
                            .map(current -> toNextGap(current, position))));
        }
        return SchemaWindows.isRemoving(position, notes.open(run.id()))
                ? Optional.of(new Restriction(
                        "Run " + run.id()
                                + " is removing a datacenter; Cassandra cannot write roles and rights until that is complete",
                        Optional.empty(),
                        true))
                : Optional.empty();
    }

    private static NextGap toNextGap(FreezeCycle cycle, Position position) {
        Duration expected = position.plan().steps().get(position.step()).expected();
        return new NextGap(cycle.until(), cycle.since().plus(expected).isAfter(cycle.until()));
    }

    private static Optional<Restriction> restrictWithoutGap(String reason) {
        return Optional.of(new Restriction(reason, Optional.empty()));
    }

    private Optional<FreezeCycle> findCycle(Run run, Position position) {
        return FreezeCycle.find(
                notes.open(run.id()),
                position.plan().steps().get(position.step()).id());
    }

    @Override
    public List<ClusterName> listClustersWithRuns() {
        return Stream.concat(
                        store.listClustersWithActiveRun().stream(),
                        notes.listClustersWith(REPAIR_CYCLES, cycle -> cycle.isLeasedAt(clock.instant())).stream())
                .toList();
    }
}
