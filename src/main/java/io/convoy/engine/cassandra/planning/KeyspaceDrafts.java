package io.convoy.engine.cassandra.planning;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RepairViews;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Drafts the steps that copy, compare and withdraw keyspaces between two datacenters. Planners and amenders both call
 * it, so a keyspace gets the same parameters and limits whenever it enters a run. Callers add the reason and the undo.
 */
public record KeyspaceDrafts(Cluster cluster, PlanningPolicy policy, String source, String target) {

    static KeyspaceDrafts of(DatacenterMigration migration, PlanningPolicy policy) {
        return new KeyspaceDrafts(migration.cluster(), policy, migration.source(), migration.targetName());
    }

    public StepDraft draftReplication(SetReplication step) {
        return StepDraft.of(
                "replication",
                "replicate-" + step.keyspace(),
                "Replicate " + step.keyspace() + " to " + target + " as well",
                step,
                policy.rates().schemaChange());
    }

    public RebuildDatacenter createRebuild(List<String> keyspaces, int concurrency) {
        return new RebuildDatacenter(
                target,
                source,
                keyspaces,
                concurrency,
                cluster.target().flatMap(MigrationTarget::throttle).map(ByteSize::bytes),
                Optional.of(MigrationTarget.longestFreezeOf(cluster)));
    }

    /** Drafts a copy, whose expected duration is the streaming time plus the gaps of the schema freeze. */
    public StepDraft draftRebuild(RebuildDatacenter step, Duration streamingTime) {
        return StepDraft.of(
                "rebuild",
                "rebuild-" + target,
                "Copy every range to " + String.join(" and ", step.listRebuiltDatacenters()),
                step,
                step.longestFreeze()
                        .map(bound -> FreezeCycle.addGaps(streamingTime, bound))
                        .orElse(streamingTime));
    }

    public StepDraft draftViewRepair(String keyspace, Optional<Duration> longestFreeze, Duration comparisonTime) {
        return StepDraft.of(
                "rebuild",
                "repair-views-" + keyspace,
                "Repair the materialized views of " + keyspace,
                new RepairViews(keyspace, List.of(source, target), longestFreeze),
                comparisonTime.multipliedBy(2));
    }

    /**
     * Drafts the first comparison of the keyspaces.
     *
     * @param isAmendment whether it covers only an amendment's keyspaces, and so does not verify the datacenter
     */
    public StepDraft draftComparison(List<String> keyspaces, boolean isAmendment, Duration comparisonTime) {
        return StepDraft.of(
                        "verification",
                        "verify-" + target,
                        "Compare a sample of " + target + " with " + source,
                        new VerifyDatacenter(
                                target,
                                source,
                                keyspaces,
                                policy.findSamplePercentages(cluster, keyspaces),
                                isAmendment ? Optional.of(false) : Optional.empty()),
                        comparisonTime)
                .withTimeLimit(StepDraft.defaultLimit(comparisonTime).plus(VerifyDatacenter.LONGEST_SAMPLE));
    }

    VerifyDatacenter createPass(List<String> keyspaces, boolean areClientsStopped) {
        return new VerifyDatacenter(
                target,
                source,
                keyspaces,
                Optional.empty(),
                Optional.of(true),
                areClientsStopped ? Optional.of(true) : Optional.empty(),
                Optional.of(VerifyDatacenter.PASS_BUDGET));
    }

    /** Adds keyspaces to a comparison. Those that it already has keep their approved percentages. */
    public VerifyDatacenter extendComparison(VerifyDatacenter step, List<String> keyspaces) {
        List<String> added = keyspaces.stream()
                .filter(keyspace -> !step.keyspaces().contains(keyspace))
                .toList();
        Map<String, Integer> percent = new TreeMap<>(step.percent().orElse(Map.of()));
        policy.findSamplePercentages(cluster, added)
                .filter(any -> step.purpose() != VerifyDatacenter.Purpose.REPEAT)
                .ifPresent(percent::putAll);
        return new VerifyDatacenter(
                target,
                source,
                Stream.concat(step.keyspaces().stream(), added.stream()).toList(),
                percent.isEmpty() ? Optional.empty() : Optional.of(percent),
                step.again(),
                step.standstill(),
                step.passBudget());
    }

    /** Drafts the removal of old replicas. Its limit allows for its guard, which may wait for hints and nodes. */
    public static StepDraft draftWithdrawal(
            String source, SetReplication step, Duration expected, Duration comparisonTime) {
        return StepDraft.of(
                        RetirementPhase.PHASE,
                        "withdraw-" + step.keyspace(),
                        "Remove " + source + " from the replication of " + step.keyspace(),
                        step,
                        expected)
                .withTimeLimit(StepDraft.defaultLimit(comparisonTime))
                .notUndone(RetirementPhase.NO_UNDO_NOTE);
    }
}
