package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.streams.RebuildPlan;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.RebuildDatacenter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of one poll of a rebuild, from which the step's outcome is derived without any I/O.
 *
 * @param remainingPlan the ranges that are still to be streamed
 * @param reports the reports of the nodes that were polled
 * @param backloggedNodes the nodes that must catch up before their next call
 */
record RebuildOutcome(
        RebuildSnapshot scene,
        RebuildState state,
        RebuildPlan left,
        NodeAnswers<NodeRebuild.Report> reports,
        Set<String> behind) {

    private static final Duration LOOK_AGAIN = Duration.ofMillis(500);
    private static final Duration LOOK_LATER = Duration.ofSeconds(3);
    /**
     * The extra delay for each rebuilding node. Large clusters are polled less often, because their calls take hours.
     */
    private static final Duration PER_NODE = Duration.ofMillis(50);

    Outcome outcome(RebuildDatacenter step, RebuildSettings settings, Instant now) {
        if (left.isComplete() && state.open().isEmpty()) {
            return new Outcome.Done(evidence(step));
        }
        Optional<String> failed = RebuildWarnings.hopeless(scene, state, settings);
        if (failed.isPresent()) {
            return Outcome.retry(failed.get());
        }
        return RebuildWarnings.stalled(scene, state, settings, now)
                .<Outcome>map(why -> new Outcome.Blocked(why, LOOK_LATER))
                .orElseGet(() -> new Outcome.Waiting(progress(now), pause()));
    }

    private Progress progress(Instant now) {
        Progress progress = new RebuildProgress(left, scene, reports.given(), reports.silent()).progress();
        Progress told = behind.isEmpty()
                ? progress
                : progress.appendDetail(String.join(", ", behind)
                        + " dropped writes or has many compactions to do, and gets more when it has caught up");
        return RebuildWarnings.words(scene, left, state, reports.silent(), now)
                .map(told::appendDetail)
                .orElse(told);
    }

    private Duration pause() {
        boolean working = reports.given().values().stream()
                .anyMatch(report -> !report.done().isEmpty());
        return (working ? LOOK_AGAIN : LOOK_AGAIN.multipliedBy(2))
                .plus(PER_NODE.multipliedBy(reports.given().size()));
    }

    private List<String> evidence(RebuildDatacenter step) {
        List<String> evidence = new ArrayList<>();
        scene.hostIds()
                .keySet()
                .forEach(target -> evidence.add(target + " has recorded "
                        + Plurals.format(left.all(target).reads(), "range") + " of "
                        + Plurals.format(left.keyspacesOf(target), "keyspace") + ", each streamed from " + step.source()
                        + " after its history of earlier rebuilds was cleared"));
        int ranges = scene.keyspaces().stream()
                .mapToInt(keyspace -> keyspace.usual().ranges().size())
                .sum();
        evidence.add("For each of the " + ranges + " ranges, whatever a quorum of " + step.source()
                + " had before the copy, a quorum read in " + step.datacenter()
                + " finds: Convoy chose the source replicas to ensure this");
        evidence.add("This step does not prove that no new node missed a write during the rebuild. The comparison that"
                + " follows checks every row");
        return evidence;
    }
}
