package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.TokenRange;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.ForgetRebuild;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Clears each node's record of streamed ranges in a datacenter. If a node is still rebuilding, the step waits for that
 * rebuild to end.
 */
@Singleton
public final class ForgetRebuildHandler implements StatelessHandler<ForgetRebuild> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(5);

    private final CassandraConnections links;

    public ForgetRebuildHandler(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public Class<ForgetRebuild> stepType() {
        return ForgetRebuild.class;
    }

    @Override
    public Outcome advance(ForgetRebuild step, StepContext context) {
        ClusterConnections link = links.to(context.cluster());
        Ring ring = Ring.of(link);
        List<String> addresses =
                ring.in(step.datacenter()).stream().map(Peer::address).toList();
        if (addresses.isEmpty()) {
            return Outcome.done("Datacenter " + step.datacenter() + " has no node in the ring");
        }
        NodeAnswers<Forgotten> answers =
                NodeAnswers.ask(addresses, address -> forget(new NodeViews(link.cql(address))), links.threads());
        List<String> open = new ArrayList<>(answers.silent().values());
        answers.given().forEach((address, forgotten) -> {
            if (forgotten.rebuilding()) {
                open.add(address + " is still rebuilding");
            }
        });
        if (!open.isEmpty()) {
            return Outcome.waiting(
                    "The rebuild history could not be cleared on every node: " + String.join("; ", open), LOOK_AGAIN);
        }
        return new Outcome.Done(answers.given().entrySet().stream()
                .map(entry -> entry.getKey() + " lists no ranges as copied; "
                        + Plurals.format(entry.getValue().keyspaces().size(), "keyspace was", "keyspaces were")
                        + " cleared just now")
                .toList());
    }

    private record Forgotten(Set<String> keyspaces, boolean rebuilding) {}

    private static Forgotten forget(NodeViews views) {
        if (views.streams().stream().anyMatch(stream -> stream.isRebuild() && stream.isRunning())) {
            return new Forgotten(Set.of(), true);
        }
        Map<String, Set<TokenRange>> memory = views.rebuildMemory();
        memory.keySet().forEach(views::forgetRebuild);
        if (!views.rebuildMemory().isEmpty()) {
            throw new UnreachableException("ranges are still listed after they were deleted");
        }
        return new Forgotten(memory.keySet(), false);
    }
}
