package io.convoy.kafka.twoclusters;

import io.convoy.base.ClusterName;
import io.convoy.base.DurationWords;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.MirrorFailure;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.Provisioner;
import io.convoy.provision.Provisioners;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sees that a MirrorMaker works while something is expected of it: a worker that has died is started again as it was at first, and one
 * whose parts have given up is stopped for that.
 */
@Singleton
public class MirrorKeeper {

    /** Between restarts: it takes a while until it says that it is at work again. */
    private static final Duration BACKOFF = Duration.ofMinutes(2);

    private final Function<Cluster, Provisioner> provisioner;
    private final Function<Cluster, Optional<MirrorFailure>> failures;
    private final Duration backoff;

    /** Of one with many topics that is longer, and until then its old failure stands written. */
    private static final int LONGEST_START = 5;

    /** Another Convoy that goes on does not know it, and restarts once more at worst. */
    private final Map<ClusterName, Restart> restarted = new ConcurrentHashMap<>();

    /** The last restart, with the provisioner's answers to it. */
    private record Restart(Instant at, List<ProvisionState> answers) {}

    /**
     * Why MirrorMaker does not copy everything.
     *
     * @param instructions what the operator has to do; empty where the provisioner acts
     */
    record Trouble(String detail, List<String> instructions) {

        private static Trouble of(String detail, Collection<ProvisionState> answers) {
            return new Trouble(
                    detail,
                    answers.stream()
                            .filter(ProvisionState.ActionRequired.class::isInstance)
                            .map(answer -> ((ProvisionState.ActionRequired) answer).instruction())
                            .toList());
        }

        /** Returns the outcome of a step that has come so far. */
        Outcome outcome(Progress progress, Duration checkAgainAfter) {
            return instructions.isEmpty()
                    ? new Outcome.Waiting(progress, checkAgainAfter)
                    : Outcome.NeedsOperator.of(progress.detail(), instructions, checkAgainAfter);
        }
    }

    @Inject
    MirrorKeeper(Provisioners provisioners, KafkaConnections links) {
        this(provisioners::of, cluster -> failure(cluster, links), BACKOFF);
    }

    MirrorKeeper(
            Function<Cluster, Provisioner> provisioner,
            Function<Cluster, Optional<MirrorFailure>> failures,
            Duration backoff) {
        this.provisioner = provisioner;
        this.failures = failures;
        this.backoff = backoff;
    }

    /** Restarts what has died or failed, and describes that with what the operator has to do; empty while all of it works. */
    public Optional<String> keepRunning(Cluster cluster, Instant now) {
        return tend(cluster, now)
                .map(trouble -> (trouble.detail() + ". " + String.join(" ", trouble.instructions())).strip());
    }

    /** Why it does not copy everything at the moment; empty while it does. */
    Optional<Trouble> tend(Cluster cluster, Instant now) {
        ProvisionNodes start = mirror(cluster).start();
        List<NodeOrder> workers = start.nodes().stream()
                .map(node -> NodeOrder.of(cluster, start, node))
                .toList();
        Map<String, ProvisionState> missing = new LinkedHashMap<>();
        workers.forEach(
                worker -> missing.put(worker.node(), provisioner.apply(cluster).provide(worker)));
        missing.values().removeIf(ProvisionState.Present.class::isInstance);
        if (missing.isEmpty()) {
            return failures.apply(cluster).map(failure -> restart(failure, cluster, suspects(failure, workers), now));
        }
        // The worker has stopped, so the operator must not be asked again to stop it.
        restarted.computeIfPresent(cluster.name(), (name, last) -> new Restart(last.at(), List.of()));
        String detail = missing.entrySet().stream()
                .map(worker -> "MirrorMaker " + worker.getKey() + " is not running" + remedy(worker.getValue()))
                .collect(Collectors.joining(". "));
        return Optional.of(Trouble.of(detail, missing.values()));
    }

    private static String remedy(ProvisionState state) {
        if (state instanceof ProvisionState.Underway underway) {
            return "; Convoy starts it again: " + underway.detail();
        }
        return " and needs attention: "
                + (state instanceof ProvisionState.Failed failed ? failed.reason() : "start it by hand");
    }

    /** The worker that has failed; all of them where it calls itself by another name than the inventory does. */
    private static List<NodeOrder> suspects(MirrorFailure failure, List<NodeOrder> workers) {
        List<NodeOrder> named = workers.stream()
                .filter(worker -> worker.address()
                        .filter(address -> failure.worker().startsWith(address + ":"))
                        .isPresent())
                .toList();
        return named.isEmpty() ? workers : named;
    }

    static Optional<MirrorFailure> failure(Cluster cluster, KafkaConnections links) {
        TwoClusterMigration move = move(cluster);
        return links.side(cluster, move.destination()).mirror(move.source()).failure();
    }

    static MirrorSettings mirror(Cluster cluster) {
        return new MirrorSettings(move(cluster));
    }

    private static TwoClusterMigration move(Cluster cluster) {
        return new TwoClusterMigration(MovingNodes.of(cluster), Optional.empty());
    }

    private Trouble restart(MirrorFailure failure, Cluster cluster, List<NodeOrder> workers, Instant now) {
        Restart last = restarted.getOrDefault(cluster.name(), new Restart(Instant.EPOCH, List.of()));
        boolean isNew = !failure.since().isBefore(last.at());
        if (!now.isBefore(last.at().plus(isNew ? backoff : backoff.multipliedBy(LONGEST_START)))) {
            last = new Restart(
                    now, workers.stream().map(provisioner.apply(cluster)::stop).toList());
            restarted.put(cluster.name(), last);
        }
        String detail = "MirrorMaker's " + failure.task() + " has failed: " + failure.reason()
                + ". Convoy restarts MirrorMaker every " + DurationWords.of(backoff) + " until it works"
                + last.answers().stream().map(MirrorKeeper::detail).distinct().collect(Collectors.joining());
        return Trouble.of(detail, last.answers());
    }

    private static String detail(ProvisionState state) {
        return state instanceof ProvisionState.Underway underway ? ": " + underway.detail() : "";
    }
}
