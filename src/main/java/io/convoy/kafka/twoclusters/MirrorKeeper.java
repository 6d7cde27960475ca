package io.convoy.kafka.twoclusters;

import io.convoy.base.ClusterName;
import io.convoy.base.DurationText;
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
import io.convoy.provision.ProvisionerSelector;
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
 * Keeps MirrorMaker running while a step depends on it. A dead worker is started again with its original settings, and
 * a worker with a failed connector or task is stopped so that it gets restarted.
 */
@Singleton
public class MirrorKeeper {

    /** The minimum time between restarts. A restarted worker needs a while to report that it is running. */
    private static final Duration BACKOFF = Duration.ofMinutes(2);

    private final Function<Cluster, Provisioner> provisioner;
    private final Function<Cluster, Optional<MirrorFailure>> failures;
    private final Duration backoff;

    /**
     * The factor that extends the backoff if the failure predates the last restart. With many topics a start takes
     * longer, and the old failure stays in the status topic until then.
     */
    private static final int LONGEST_START = 5;

    /** The restarts are kept in memory only. At worst, an instance that takes over restarts MirrorMaker once more. */
    private final Map<ClusterName, Restart> restarted = new ConcurrentHashMap<>();

    /** The time of the last restart, with the states that the provisioner returned for it. */
    private record Restart(Instant at, List<ProvisionState> answers) {}

    /**
     * The reason why MirrorMaker is not copying everything.
     *
     * @param instructions the actions that the operator has to take; empty if the provisioner acts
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

        /** Returns a waiting outcome with this progress, or a request to the operator if there are instructions. */
        Outcome outcome(Progress progress, Duration checkAgainAfter) {
            return instructions.isEmpty()
                    ? new Outcome.Waiting(progress, checkAgainAfter)
                    : Outcome.NeedsOperator.of(progress.detail(), instructions, checkAgainAfter);
        }
    }

    @Inject
    MirrorKeeper(ProvisionerSelector provisioners, KafkaConnections links) {
        this(provisioners::provisionerFor, cluster -> failure(cluster, links), BACKOFF);
    }

    MirrorKeeper(
            Function<Cluster, Provisioner> provisioner,
            Function<Cluster, Optional<MirrorFailure>> failures,
            Duration backoff) {
        this.provisioner = provisioner;
        this.failures = failures;
        this.backoff = backoff;
    }

    /**
     * Restarts dead or failed workers. Returns a description of the problem with the operator's instructions; empty if
     * MirrorMaker is healthy.
     */
    public Optional<String> keepRunning(Cluster cluster, Instant now) {
        return tend(cluster, now)
                .map(trouble -> (trouble.detail() + ". " + String.join(" ", trouble.instructions())).strip());
    }

    /** Restarts dead or failed workers and returns the problem; empty if MirrorMaker is healthy. */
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

    /**
     * Returns the worker that reported the failure, or all workers if its reported address matches none in the
     * inventory.
     */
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
                + ". Convoy restarts MirrorMaker every " + DurationText.format(backoff) + " until it works"
                + last.answers().stream().map(MirrorKeeper::detail).distinct().collect(Collectors.joining());
        return Trouble.of(detail, last.answers());
    }

    private static String detail(ProvisionState state) {
        return state instanceof ProvisionState.Underway underway ? ": " + underway.detail() : "";
    }
}
