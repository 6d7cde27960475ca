package io.convoy.cassandra.reaper;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.ring.Ring;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.PauseRepairs;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Pauses Reaper's schedules and repair runs, then waits for the segments that are already being repaired, because those
 * cannot be stopped.
 */
@Singleton
public final class PauseRepairsHandler implements StatelessHandler<PauseRepairs> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(5);

    private final CassandraConnections links;
    private final PausedReaper paused;

    PauseRepairsHandler(CassandraConnections links, PausedReaper paused) {
        this.links = links;
        this.paused = paused;
    }

    @Override
    public Class<PauseRepairs> stepType() {
        return PauseRepairs.class;
    }

    @Override
    public Outcome advance(PauseRepairs step, StepContext context) {
        Optional<Reaper> reaper = paused.of(context.cluster());
        if (reaper.isEmpty()) {
            return Outcome.done("The inventory names no Reaper any more: nothing was paused");
        }
        ClusterConnections link = links.to(context.cluster());
        Ring ring = Ring.of(link);
        Optional<String> name = reaper.get().cluster(ring.clusterName());
        if (name.isEmpty()) {
            return Outcome.done("Reaper does not know the cluster " + ring.clusterName() + ": nothing was paused");
        }
        int now = paused.pause(context.cluster(), context.run(), reaper.get(), name.get());
        String repairing = repairing(link, ring);
        if (!repairing.isEmpty()) {
            return Outcome.waiting("Reaper is paused. Its last parts of a repair still run: " + repairing, LOOK_AGAIN);
        }
        return now > 0
                ? Outcome.waiting(
                        "Reaper was paused (" + Plurals.format(now, "schedule or repair", "schedules and repairs") + ")",
                        LOOK_AGAIN)
                : Outcome.done("All schedules and repairs of Reaper for " + name.get()
                        + " are paused, and no node coordinates a repair");
    }

    private String repairing(ClusterConnections link, Ring ring) {
        return NodeAnswers.ask(
                        ring.addresses(), address -> new NodeViews(link.cql(address)).repairing(), links.threads())
                .given()
                .entrySet()
                .stream()
                .filter(node -> !node.getValue().isEmpty())
                .map(node -> String.join(", ", node.getValue()) + " by " + node.getKey())
                .collect(Collectors.joining("; "));
    }
}
