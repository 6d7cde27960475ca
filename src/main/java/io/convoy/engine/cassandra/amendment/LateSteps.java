package io.convoy.engine.cassandra.amendment;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.planning.KeyspaceDrafts;
import io.convoy.engine.cassandra.planning.ReaperDrafts;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.replan.PlanEditor;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.CassandraStep.CheckConsistency;
import io.convoy.migration.plan.model.CassandraStep.CheckUnusedKeyspaces;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.FinishTransactions;
import io.convoy.migration.plan.model.CassandraStep.FreezeSchema;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.ReleaseSchema;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.CassandraStep.VerifySettings;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.plan.model.StepRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Inserts the work that an amendment adds. It follows the planned copy, which thus continues, and precedes the cutover. */
final class LateSteps {

    private static final Duration DEFAULT_QUIET_PERIOD = Duration.ofSeconds(10);

    private final PlanEditor plan;
    private final Cluster cluster;
    private final ObservedCluster observed;
    private final PlanningPolicy policy;
    private final WorkRates rates;

    LateSteps(PlanEditor plan, Cluster cluster, ObservedCluster observed, PlanningPolicy policy) {
        this.plan = plan;
        this.cluster = cluster;
        this.observed = observed;
        this.policy = policy;
        this.rates = policy.rates();
    }

    /** Returns the source of each new datacenter, in the plan's order. */
    Map<String, String> findSources() {
        Map<String, String> sources = new LinkedHashMap<>();
        plan.listSteps(VerifyDatacenter.class).forEach(step -> sources.put(step.datacenter(), step.source()));
        return sources;
    }

    /** Returns the index for added work. A running comparison and the work of earlier amendments end first. */
    int findIndex() {
        List<PlannedStep> steps = plan.steps();
        int index = Math.max(
                plan.current(),
                IntStream.range(0, steps.size())
                        .filter(at -> StepRole.IN_CUTOVER.matches(steps.get(at))
                                || StepRole.IN_AFTERCARE.matches(steps.get(at)))
                        .findFirst()
                        .orElseThrow());
        while (StepRole.IN_AMENDMENT.matches(steps.get(index))
                || (index == plan.current() && steps.get(index).apply() instanceof VerifyDatacenter)) {
            index++;
        }
        return index;
    }

    /**
     * Copies keyspaces with the consistent rebuild, and compares them.
     *
     * @param additions the steps that give those keyspaces their new replicas that do not have them yet
     */
    void insertCopy(String target, String source, List<String> keyspaces, List<SetReplication> additions) {
        KeyspaceDrafts factory = new KeyspaceDrafts(cluster, policy, source, target);
        String names = Texts.abbreviateList(keyspaces, 3);
        List<StepDraft> drafts = new ArrayList<>();
        Duration quiet = cluster.target()
                .filter(move -> !additions.isEmpty())
                .flatMap(move -> move.clients().quiet())
                .orElse(DEFAULT_QUIET_PERIOD);
        // Replicas that exist may be empty too. The additions lead, because the first of them repeats the check.
        List<String> added = additions.stream().map(SetReplication::keyspace).toList();
        List<String> replicated =
                keyspaces.stream().filter(keyspace -> !added.contains(keyspace)).toList();
        drafts.add(draft(
                "check-unused-" + target,
                "Check that no client uses " + names + " through " + target,
                new CheckUnusedKeyspaces(
                        target,
                        Stream.concat(added.stream(), replicated.stream()).toList(),
                        quiet,
                        Optional.of(replicated).filter(any -> !replicated.isEmpty())),
                quiet,
                "Until the copy ends, the new replicas answer \"not found\" without an error."));
        // The freeze comes next, because it may wait for hours, during which the new replicas would be empty.
        drafts.add(plan.draftRepetition(plan.listSteps(FreezeSchema.class).get(0))
                .inPhase(PlanEditor.PHASE)
                .withReason("A table that is truncated during its copy would get its rows back.")
                .undoneBy(new ReleaseSchema(), "Jobs that wait for a permit can continue."));
        additions.forEach(step ->
                drafts.add(asLate(factory.draftReplication(step), "From here on every write reaches the new replicas.")
                        .notUndone("An earlier step's undo removes the replicas, after the clients have moved back.")));
        RebuildDatacenter rebuild = plan.listSteps(RebuildDatacenter.class).stream()
                .flatMap(RebuildDatacenter::split)
                .filter(step -> step.datacenter().equals(target))
                .findFirst()
                .orElseGet(() -> factory.createRebuild(
                        keyspaces, Math.max(1, observed.listPeers(target).size())))
                .withKeyspaces(keyspaces);
        long bytes = keyspaces.stream()
                .mapToLong(keyspace -> observed.bytesPerNode().apply(keyspace, source))
                .sum();
        Duration streamingTime =
                rates.estimateStreaming(bytes, rebuild.bytesPerSecond().map(ByteSize::new));
        Duration passTime = rates.estimatePass(bytes);
        long sampledBytes = policy.findSamplePercentages(cluster, keyspaces).orElse(Map.of()).entrySet().stream()
                .mapToLong(share -> observed.bytesPerNode().apply(share.getKey(), source)
                        * observed.listPeers(source).size()
                        / Math.max(1, observed.countReplicas(share.getKey(), source))
                        * share.getValue()
                        / 100)
                .sum();
        drafts.add(asLate(
                factory.draftRebuild(rebuild, streamingTime).withTitle("Copy " + names + " to " + target),
                "Each new replica reads from another old one, so that a quorum read finds whatever a quorum had."
                        + " The freeze does not bind superusers. If a table of these keyspaces is truncated during the copy, clients of "
                        + target
                        + " can read its deleted rows again. This step then names the table, and waits until it is truncated once more."
                        + " After a rollback during this step, they can read them until they have moved back."));
        observed.schema().get().stream()
                .filter(keyspace -> keyspaces.contains(keyspace.name())
                        && !keyspace.viewNames().isEmpty())
                .forEach(keyspace -> drafts.add(asLate(
                        factory.draftViewRepair(keyspace.name(), rebuild.longestFreeze(), passTime),
                        "A view and its table are copied at different times.")));
        drafts.add(asLate(plan.draftRepetition(new ReleaseSchema()), "Jobs that drop tables have been waiting."));
        drafts.add(asLate(
                factory.draftComparison(keyspaces, true, rates.estimateSample(sampledBytes))
                        .withTitle("Compare " + names + " in " + target + " and " + source),
                "A successful rebuild does not prove that the data is complete."));
        int index = findIndex();
        boolean isGateAhead = plan.steps().stream().skip(index).anyMatch(step -> ClientGate.ofStep(step)
                .isPresent());
        plan.position()
                .completedSteps(CheckConsistency.class)
                .filter(check ->
                        isGateAhead && !check.allAtOnce() && check.datacenter().equals(source))
                .findFirst()
                .ifPresent(check -> drafts.add(asLate(
                        plan.draftRepetition(check), "The earlier check did not see the clients of " + names + ".")));

        UnaryOperator<List<String>> extend = listed ->
                Stream.concat(listed.stream(), keyspaces.stream()).distinct().toList();
        plan.editAt(
                VerifyDatacenter.class,
                (at, step) -> at >= index && step.datacenter().equals(target)
                        ? factory.extendComparison(step, keyspaces)
                        : step);
        plan.editAt(
                FinishTransactions.class,
                (at, step) -> at >= index && step.datacenters().contains(target)
                        ? new FinishTransactions(step.datacenters(), extend.apply(step.keyspaces()))
                        : step);
        plan.insert(index, addReaperPause(drafts, target));
    }

    /** Pauses Reaper around added work, if it would be running then. */
    private List<StepDraft> addReaperPause(List<StepDraft> drafts, String target) {
        boolean isRunning = plan.steps().stream()
                .skip(findIndex())
                .map(PlannedStep::apply)
                .filter(step ->
                        step instanceof CassandraStep.PauseRepairs || step instanceof CassandraStep.ResumeRepairs)
                .limit(1)
                .anyMatch(CassandraStep.PauseRepairs.class::isInstance);
        return isRunning
                ? Stream.of(List.of(ReaperDrafts.draftPause()), drafts, List.of(ReaperDrafts.draftResumption(target)))
                        .flatMap(List::stream)
                        .toList()
                : drafts;
    }

    /** Sets the replication of one of Cassandra's own keyspaces and repairs it. Logins may depend on it, so it comes next. */
    void insertRestoration(SetReplication step) {
        String keyspace = step.keyspace();
        List<StepDraft> drafts = new ArrayList<>(List.of(draft(
                "restore-" + keyspace,
                "Restore the replication of " + keyspace,
                step,
                rates.schemaChange(),
                "The new nodes need their replicas of it.")));
        if (keyspace.equals(Keyspace.SYSTEM_AUTH) || !Keyspace.isSystem(keyspace)) {
            List<String> datacenters = step.replication().factors().keySet().stream()
                    .filter(name -> step.replication().replicasIn(name) > 0)
                    .toList();
            drafts.add(draft(
                    "repair-" + keyspace,
                    "Repair " + keyspace,
                    new RepairKeyspace(
                            keyspace,
                            datacenters,
                            findSources().values().stream()
                                    .filter(datacenters::contains)
                                    .findFirst()),
                    rates.estimateSmallRepair(),
                    "The restored replicas have missed every write meanwhile."));
        }
        plan.insert(plan.current(), drafts);
    }

    /** Checks a new datacenter whose nodes have changed. If its tokens have changed too, its copied keyspaces are repaired. */
    void insertNodeChecks(JoinDatacenter join, boolean hasOtherTokens) {
        String target = join.datacenter();
        String source = Objects.requireNonNull(findSources().get(target));
        List<StepDraft> drafts = new ArrayList<>(List.of(asLate(
                plan.draftRepetition(join)
                        .named("join-" + target, "Wait until all nodes of " + target + " are in the ring"),
                "Its nodes have changed.")));
        plan.position()
                .completedSteps(VerifySettings.class)
                .filter(check -> check.datacenter().equals(target)
                        && !check.beforeRoles()
                        && !observed.listPeers(source).isEmpty())
                .findFirst()
                .ifPresent(check -> drafts.add(asLate(
                        plan.draftRepetition(check)
                                .named(
                                        "verify-settings-" + target,
                                        "Compare the settings of " + target + " with " + source),
                        "A node that Convoy did not order may have other settings.")));
        plan.listSteps(VerifyDatacenter.class).stream()
                .flatMap(step -> step.keyspaces().stream())
                .distinct()
                .filter(keyspace -> hasOtherTokens && observed.countReplicas(keyspace, target) > 0)
                .forEach(keyspace -> drafts.add(draft(
                        "repair-" + keyspace,
                        "Repair " + keyspace,
                        new RepairKeyspace(keyspace, List.of(source, target)),
                        rates.estimatePass(observed.bytesPerNode()
                                .apply(keyspace, observed.countReplicas(keyspace, source) > 0 ? source : target)),
                        "Ranges have moved to other nodes, and a node with auto_bootstrap: false joins empty.")));
        plan.insert(findIndex(), hasOtherTokens ? addReaperPause(drafts, target) : drafts);
    }

    /** Inserts the removal of a keyspace's old replicas, before the first decommission of their nodes if it can. */
    void insertWithdrawal(String source, SetReplication step) {
        int departure = plan.findIndexes(other -> other instanceof DecommissionNode node
                        && node.datacenter().equals(source))
                .findFirst()
                .orElseThrow();
        long bytes = observed.bytesPerNode().apply(step.keyspace(), source);
        StepDraft draft = KeyspaceDrafts.draftWithdrawal(
                        source,
                        step,
                        plan.position()
                                        .laterSteps(VerifyDatacenter.class)
                                        .anyMatch(later -> later.purpose() == VerifyDatacenter.Purpose.REPEAT)
                                ? rates.schemaChange()
                                : rates.estimatePass(bytes),
                        rates.estimatePass(bytes))
                .withReason("Convoy first checks that no hint is left and that the last pass has ended.");
        plan.insert(Math.max(departure, findIndex()), List.of(PlanEditor.allowForGrowth(draft)));
    }

    /** Drafts a step that only amendments have. */
    private static StepDraft draft(String slug, String title, Step step, Duration expected, String reason) {
        return asLate(StepDraft.of(PlanEditor.PHASE, slug, title, step, expected), reason);
    }

    private static StepDraft asLate(StepDraft draft, String reason) {
        return PlanEditor.allowForGrowth(draft)
                .inPhase(PlanEditor.PHASE)
                .withReason(reason)
                .notUndone("This step leaves nothing to undo.");
    }
}
