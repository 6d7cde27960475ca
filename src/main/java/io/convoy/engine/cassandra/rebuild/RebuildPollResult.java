package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.streams.RebuildPlan;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The result of one poll of a datacenter rebuild, from which the step's outcome is derived without any I/O. Each new
 * node (a <em>target</em>) is rebuilt by a series of JMX {@code rebuild} calls; a call is <em>open</em> until it ends.
 *
 * @param snapshot the ring and keyspaces as this poll read them
 * @param state the open calls and the failures of each new node
 * @param remainingPlan the ranges that are still to be streamed
 * @param reports the reports of the nodes that were polled
 * @param backloggedNodes the new nodes that get no further ranges for now, because they drop writes or have too many
 *     pending compactions
 */
record RebuildPollResult(
        RebuildSnapshot snapshot,
        RebuildState state,
        RebuildPlan remainingPlan,
        NodeResponses<NodeRebuildRunner.NodeRebuildReport> reports,
        Set<String> backloggedNodes) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(3);
    /**
     * The time added to the poll interval for each node that is rebuilding. Large clusters can be polled less often,
     * because each of their rebuild calls takes hours.
     */
    private static final Duration POLL_DELAY_PER_NODE = Duration.ofMillis(50);

    Outcome toOutcome(RebuildDatacenter step, RebuildSettings settings, CallTimes times, Instant now) {
        if (remainingPlan.isComplete() && state.openCallsByNode().isEmpty()) {
            return new Outcome.Done(describeEvidence(step));
        }
        Optional<String> failureMessage = RebuildWarnings.repeatedFailureMessage(snapshot, state, settings);
        if (failureMessage.isPresent()) {
            return Outcome.retry(failureMessage.get());
        }
        return RebuildWarnings.stalledStreamMessage(snapshot, state, settings, times, now)
                .<Outcome>map(
                        reason -> new Outcome.Blocked(CassandraCode.REBUILD_BLOCKED, reason, BLOCKED_POLL_INTERVAL))
                .orElseGet(() -> new Outcome.Waiting(describeProgress(now), nextPollDelay()));
    }

    /** Returns the outcome of a step from that of each datacenter. A failure comes first, then a request to the operator. */
    static Outcome combine(Map<String, Outcome> byDatacenter) {
        Collection<Outcome> outcomes = byDatacenter.values();
        return outcomes.stream()
                .filter(outcome -> outcomes.size() == 1 || outcome instanceof Outcome.Failed)
                .findFirst()
                .or(() -> outcomes.stream()
                        .filter(outcome -> !(outcome instanceof Outcome.Waiting || outcome instanceof Outcome.Done))
                        .findFirst())
                .orElseGet(() -> combineProgress(byDatacenter));
    }

    private static Outcome combineProgress(Map<String, Outcome> byDatacenter) {
        List<String> evidence = new ArrayList<>();
        List<String> details = new ArrayList<>();
        List<Outcome.Waiting> waits = new ArrayList<>();
        byDatacenter.forEach((datacenter, outcome) -> {
            if (outcome instanceof Outcome.Waiting waiting) {
                waits.add(waiting);
                details.add(datacenter + ": " + waiting.progress().detail());
            } else {
                evidence.addAll(((Outcome.Done) outcome).evidence());
            }
        });
        double remaining = waits.stream()
                .mapToDouble(wait -> 1 - wait.progress().fraction().orElse(0))
                .sum();
        return waits.isEmpty()
                ? new Outcome.Done(evidence)
                : new Outcome.Waiting(
                        Progress.of(
                                String.join(". ", details),
                                1 - remaining / byDatacenter.size(),
                                waits.stream()
                                        .flatMap(wait -> wait.progress().parts().stream())
                                        .toList()),
                        Collections.min(waits.stream()
                                .map(Outcome.Waiting::checkAgainAfter)
                                .toList()));
    }

    private Progress describeProgress(Instant now) {
        Progress progress =
                new RebuildProgress(remainingPlan, snapshot, reports.results(), reports.failures()).toProgress();
        Progress progressWithBacklog = backloggedNodes.isEmpty()
                ? progress
                : progress.appendDetail(String.join(", ", backloggedNodes)
                        + " dropped writes or has many compactions to do, and gets more when it has caught up");
        return RebuildWarnings.describeDelays(snapshot, remainingPlan, state, reports.failures(), now)
                .map(progressWithBacklog::appendDetail)
                .orElse(progressWithBacklog);
    }

    /** A node that has ended a call without starting another is not left idle. */
    private Duration nextPollDelay() {
        if (reports.results().values().stream()
                .anyMatch(report -> !report.completedCalls().isEmpty()
                        && report.openCall().isEmpty()
                        && report.failure().isEmpty())) {
            return Duration.ZERO;
        }
        boolean anyCallCompleted = reports.results().values().stream()
                .anyMatch(report -> !report.completedCalls().isEmpty());
        return (anyCallCompleted ? POLL_INTERVAL : POLL_INTERVAL.multipliedBy(2))
                .plus(POLL_DELAY_PER_NODE.multipliedBy(reports.results().size()));
    }

    /** Returns the sentences for the run's report that state what the finished rebuild has and has not proved. */
    private List<String> describeEvidence(RebuildDatacenter step) {
        List<String> evidence = new ArrayList<>();
        snapshot.hostIds()
                .keySet()
                .forEach(target -> evidence.add(target + " has recorded "
                        + Plurals.format(remainingPlan.totalVolume(target).reads(), "range") + " of "
                        + Plurals.format(remainingPlan.countKeyspaces(target), "keyspace") + ", each streamed from "
                        + step.source()
                        + " after its history of earlier rebuilds was cleared"));
        int rangeCount = snapshot.keyspaces().stream()
                .mapToInt(keyspace -> keyspace.defaultAssignment().ranges().size())
                .sum();
        evidence.add("For each of the " + rangeCount + " ranges, whatever a quorum of " + step.source()
                + " had before the copy, a quorum read in " + step.datacenter()
                + " finds: Convoy chose the source replicas to ensure this");
        evidence.add(
                "This step does not prove that no new node missed a write during the rebuild. The passes that follow cover that");
        return evidence;
    }
}
