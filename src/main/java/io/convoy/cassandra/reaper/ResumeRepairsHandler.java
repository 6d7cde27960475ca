package io.convoy.cassandra.reaper;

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
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.ResumeRepairs;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Points Reaper at a live node of the step's datacenter, then resumes the schedules and repair runs that Convoy paused.
 */
@Singleton
public final class ResumeRepairsHandler implements StatelessHandler<ResumeRepairs> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(5);

    private final CassandraConnections links;
    private final PausedReaper paused;

    ResumeRepairsHandler(CassandraConnections links, PausedReaper paused) {
        this.links = links;
        this.paused = paused;
    }

    @Override
    public Class<ResumeRepairs> stepType() {
        return ResumeRepairs.class;
    }

    @Override
    public Outcome advance(ResumeRepairs step, StepContext context) {
        Optional<Reaper> reaper = context.direction() == RunState.Direction.FORWARD
                ? paused.afterTheMove(context.cluster())
                : paused.of(context.cluster());
        if (reaper.isEmpty()) {
            return Outcome.done(
                    "The inventory names no Reaper any more. If Convoy has paused its schedules, resume them there");
        }
        ClusterConnections link = links.to(context.cluster());
        Ring ring = Ring.of(link);
        Optional<String> name = reaper.get().cluster(ring.clusterName());
        if (name.isEmpty()) {
            return Outcome.done("Reaper does not know the cluster " + ring.clusterName());
        }
        Set<String> live = GossipView.ofAny(ring.addresses(), link).live();
        Optional<String> node = ring.in(step.datacenter()).stream()
                .map(Peer::address)
                .filter(live::contains)
                .findFirst();
        if (node.isEmpty()) {
            return Outcome.waiting("No node of " + step.datacenter() + " is up for Reaper to connect to", LOOK_AGAIN);
        }
        int port = context.cluster()
                .access()
                .flatMap(Access::jmx)
                .map(Access.Jmx::port)
                .orElse(Access.Jmx.DEFAULT_PORT);
        reaper.get().find(name.get(), node.get(), port);
        int resumed = paused.resume(context.cluster(), reaper.get());
        return Outcome.done(
                "Reaper finds " + name.get() + " by " + node.get() + " of " + step.datacenter() + ", and "
                        + Plurals.format(resumed, "schedule or repair goes on", "schedules and repairs go on"),
                "Reaper lists " + reaper.get().atWork(name.get()).size() + " active schedules and running repairs");
    }
}
