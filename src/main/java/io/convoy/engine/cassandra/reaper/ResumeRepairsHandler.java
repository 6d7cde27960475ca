package io.convoy.engine.cassandra.reaper;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.ResumeRepairs;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Points Reaper at a live node of the step's datacenter, then resumes the schedules and repair runs that Convoy paused.
 * Reaper is Cassandra's repair scheduler. A migration that goes forward uses the new Reaper if the inventory names one;
 * a rollback uses the original Reaper.
 */
@Singleton
public final class ResumeRepairsHandler implements StatelessHandler<ResumeRepairs> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final CassandraConnections connections;
    private final ReaperPauseLeases reaperLeases;

    ResumeRepairsHandler(CassandraConnections connections, ReaperPauseLeases reaperLeases) {
        this.connections = connections;
        this.reaperLeases = reaperLeases;
    }

    @Override
    public Outcome advance(ResumeRepairs step, StepContext context) {
        Optional<ReaperClient> reaper = context.direction() == RunState.Direction.FORWARD
                ? reaperLeases.connectToReaperAfterMigration(context.cluster())
                : reaperLeases.connectToSourceReaper(context.cluster());
        if (reaper.isEmpty()) {
            return Outcome.done(
                    "The inventory names no Reaper any more. If Convoy has paused its schedules, resume them there");
        }
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        Ring ring = Ring.of(clusterConnections);
        Optional<String> reaperClusterName = reaper.get().findClusterName(ring.clusterName());
        if (reaperClusterName.isEmpty()) {
            return Outcome.done("Reaper does not know the cluster " + ring.clusterName());
        }
        List<String> waivers = listWaiversThatForbidRepairs(ring, context);
        if (!waivers.isEmpty()) {
            return Outcome.done(
                    "Reaper stays paused, because a repair could bring deleted rows back to the old nodes. Waived: "
                            + String.join(", ", waivers));
        }
        List<String> liveNodes = ReaperSeeds.listLiveNodes(clusterConnections, ring, step.datacenter());
        if (liveNodes.isEmpty()) {
            return Outcome.waiting(
                    "No node of " + step.datacenter() + " is up for Reaper to connect to", POLL_INTERVAL);
        }
        Optional<KubernetesAccess> newSide = context.cluster()
                .target()
                .filter(target -> context.direction() == RunState.Direction.FORWARD)
                .flatMap(MigrationTarget::access)
                .flatMap(Access::kubernetes);
        Outcome seeds = new ReaperSeeds(reaper.get(), reaperClusterName.get(), newSide)
                .update(
                        step.datacenter(),
                        liveNodes,
                        ring.addresses(),
                        ReaperSeeds.jmxPortOf(context.cluster(), context.direction()));
        List<String> replacements = new ArrayList<>();
        // The schedules do not wait for the operator to correct the seeds.
        int resumedCount =
                reaperLeases.resumePausedJobs(context.cluster(), context.run(), reaper.get(), replacements::add);
        if (!(seeds instanceof Outcome.Done seedsDone)) {
            // The poll that completes the step will not know of them.
            replacements.forEach(
                    text -> new Incident(context.now(), Optional.of(context.now()), text).saveTo(context.notes()));
            return seeds;
        }
        List<String> evidence = new ArrayList<>(reaper.get()
                .describeOutdatedSchedules(
                        reaperClusterName.get(),
                        datacenter -> !ring.peersIn(datacenter).isEmpty(),
                        ring.addresses()::contains));
        evidence.addAll(replacements);
        evidence.addAll(seedsDone.evidence());
        evidence.add(Plurals.format(resumedCount, "schedule or repair goes on", "schedules and repairs go on"));
        evidence.add("Reaper lists "
                + reaper.get().listActiveJobs(reaperClusterName.get()).size()
                + " active schedules and running repairs");
        return new Outcome.Done(evidence);
    }

    /** A waived table may have deleted rows on the new nodes. They must not reach a datacenter that a rollback returns to. */
    private static List<String> listWaiversThatForbidRepairs(Ring ring, StepContext context) {
        Optional<MigrationTarget> target = context.cluster().target();
        boolean hasOldNodes = target.stream()
                .flatMap(move -> move.datacenters().stream())
                .flatMap(datacenter -> datacenter.replaces().stream())
                .anyMatch(source -> !ring.peersIn(source).isEmpty());
        if (!hasOldNodes || context.direction() == RunState.Direction.BACK) {
            return List.of();
        }
        return Stream.concat(
                        Waiver.listIn(context.notes()).stream()
                                .map(waiver -> waiver.objection().name()),
                        target.stream().flatMap(move -> move.waivers().keySet().stream()))
                .filter(name -> name.startsWith("table:") || name.startsWith("deleted-rows:"))
                .distinct()
                .sorted()
                .toList();
    }
}
