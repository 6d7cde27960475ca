package io.convoy.cassandra.reaper;

import io.convoy.base.Plurals;
import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Access;
import io.convoy.plan.model.CassandraStep.ResumeRepairs;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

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
    public Class<ResumeRepairs> stepType() {
        return ResumeRepairs.class;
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
        Set<String> liveNodes = GossipView.readFromFirstReachable(ring.addresses(), clusterConnections)
                .liveNodes();
        Optional<String> seedHost = ring.peersIn(step.datacenter()).stream()
                .map(Peer::address)
                .filter(liveNodes::contains)
                .findFirst();
        if (seedHost.isEmpty()) {
            return Outcome.waiting(
                    "No node of " + step.datacenter() + " is up for Reaper to connect to", POLL_INTERVAL);
        }
        int jmxPort = context.cluster()
                .access()
                .flatMap(Access::jmx)
                .map(Access.Jmx::port)
                .orElse(Access.Jmx.DEFAULT_PORT);
        reaper.get().updateSeedHost(reaperClusterName.get(), seedHost.get(), jmxPort);
        int resumedCount = reaperLeases.resumePausedJobs(context.cluster(), reaper.get());
        return Outcome.done(
                "Reaper finds " + reaperClusterName.get() + " by " + seedHost.get() + " of " + step.datacenter()
                        + ", and "
                        + Plurals.format(resumedCount, "schedule or repair goes on", "schedules and repairs go on"),
                "Reaper lists "
                        + reaper.get().listActiveJobs(reaperClusterName.get()).size()
                        + " active schedules and running repairs");
    }
}
