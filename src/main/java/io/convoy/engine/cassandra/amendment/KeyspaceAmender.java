package io.convoy.engine.cassandra.amendment;

import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.planning.PlanFacts;
import io.convoy.engine.cassandra.probe.ExpectedKeyspaces;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.migration.execution.replan.PlanEditor;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.FreezeSchema;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.RepairViews;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.plan.model.StepRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Amends a plan for keyspaces that were created, dropped or altered during its run.
 *
 * <p>A keyspace is copied whenever a new datacenter has, or is to get, replicas of it that no planned step fills. Convoy
 * never lowers a factor. It raises one in a new datacenter only before the cutover, because the added replicas are empty at first.
 */
final class KeyspaceAmender {

    private static final Replication NONE = Replication.perDatacenter(Map.of());

    private final PlanEditor plan;
    private final Cluster cluster;
    private final ObservedCluster observed;
    private final LateSteps lateSteps;
    private final ExpectedKeyspaces expected;
    private final Map<String, String> sources;
    private final List<Copy> copies = new ArrayList<>();

    /** A keyspace to copy, with the step that first gives it its replicas if it lacks any. */
    private record Copy(String keyspace, String target, Optional<SetReplication> addition) {}

    KeyspaceAmender(PlanEditor plan, Cluster cluster, ObservedCluster observed, LateSteps lateSteps) {
        this.plan = plan;
        this.cluster = cluster;
        this.observed = observed;
        this.lateSteps = lateSteps;
        this.expected = new ExpectedKeyspaces(plan.position(), observed.withdrawals());
        this.sources = lateSteps.findSources();
    }

    void amend() {
        for (String keyspace : expected.listChanged(observed.replications())) {
            Replication actual = observed.replications().get(keyspace);
            if (actual == null) {
                drop(keyspace);
            } else if (!isOperatorManaged(keyspace)) {
                Replication before = expected.findReplication(keyspace).orElse(NONE);
                findRefusal(keyspace, before, actual)
                        .ifPresentOrElse(plan::refuse, () -> follow(keyspace, before, actual));
            }
        }
        sources.forEach((target, source) -> {
            List<Copy> own =
                    copies.stream().filter(copy -> copy.target().equals(target)).toList();
            if (!own.isEmpty()) {
                lateSteps.insertCopy(
                        target,
                        source,
                        own.stream().map(Copy::keyspace).toList(),
                        own.stream().flatMap(copy -> copy.addition().stream()).toList());
            }
        });
        // Each restoration is inserted before the previous one, so that system_auth precedes the other system
        // keyspaces.
        new TreeMap<>(observed.replications()).descendingMap().forEach((keyspace, actual) -> {
            if (isOperatorManaged(keyspace)
                    && !plan.isRollback()
                    && !observed.withdrawals().containsKey(keyspace)) {
                expected.findReplication(keyspace).ifPresent(before -> restoreIfReset(keyspace, before, actual));
            }
        });
    }

    private boolean isOperatorManaged(String keyspace) {
        return cluster.movesToKubernetes() && Keyspace.isManagedByK8ssandra(keyspace);
    }

    private void restoreIfReset(String keyspace, Replication before, Replication actual) {
        if (sources.keySet().stream()
                .anyMatch(target -> before.replicasIn(target) > 0 && actual.replicasIn(target) == 0)) {
            plan.describe("Keyspace " + keyspace + " was reset to " + actual
                    + ", as the old k8ssandra-operator does when it runs. It gets " + before
                    + " back before any other step.");
            recordReplication(keyspace, actual.toString());
            lateSteps.insertRestoration(new SetReplication(keyspace, before));
        }
    }

    private void drop(String keyspace) {
        plan.describe("Keyspace " + keyspace + " was dropped. Its remaining steps are left out.");
        plan.remove(step -> isReplicationOf(keyspace, step)
                || (step instanceof RepairKeyspace repair && repair.keyspace().equals(keyspace))
                || (step instanceof RepairViews views && views.keyspace().equals(keyspace)));
        recordReplication(keyspace, ExpectedKeyspaces.GONE);
    }

    private Optional<String> findRefusal(String keyspace, Replication before, Replication actual) {
        if (!actual.isPerDatacenter()) {
            return Optional.of("Keyspace " + keyspace + " uses " + actual.strategy()
                    + ", which ignores datacenters, so its rows may be on any node."
                    + " Copy them to a keyspace with NetworkTopologyStrategy, and drop it.");
        }
        return sources.entrySet().stream()
                .filter(pair -> actual.replicasIn(pair.getValue()) == 0)
                .filter(pair -> before.replicasIn(pair.getValue()) > 0
                        || (actual.replicasIn(pair.getKey()) > 0 && !isPastPointOfNoReturn()))
                .map(pair -> "Keyspace " + keyspace + " has no replicas in " + pair.getValue()
                        + ", so it can be neither compared nor rolled back. Add " + pair.getValue()
                        + " to its replication and repair it.")
                .findFirst();
    }

    private boolean isPastPointOfNoReturn() {
        return plan.position().completedSteps(PointOfNoReturn.class).findAny().isPresent();
    }

    private void follow(String keyspace, Replication before, Replication actual) {
        boolean isMoved = sources.values().stream().anyMatch(source -> observed.countReplicas(keyspace, source) > 0);
        if (!isMoved
                && before.equals(NONE)
                && sources.keySet().stream().anyMatch(target -> actual.replicasIn(target) > 0)) {
            // It was created in the new datacenter after the point of no return, and needs nothing from the run.
            return;
        }
        Replication expanded = actual;
        List<String> unfilled = new ArrayList<>();
        for (Map.Entry<String, String> pair : sources.entrySet()) {
            String target = pair.getKey();
            if (observed.countReplicas(keyspace, pair.getValue()) == 0) {
                continue;
            }
            int present = actual.replicasIn(target);
            int factor = chooseFactor(keyspace, target, pair.getValue(), before, actual);
            expanded = expanded.withReplicas(target, factor);
            if (!plan.isRollback()
                    && (factor != present || present != before.replicasIn(target))
                    && !isCopyPlanned(keyspace, target, before, factor == present)) {
                unfilled.add(target);
                if (!Keyspace.isSystem(keyspace)) {
                    copies.add(new Copy(
                            keyspace,
                            target,
                            factor == present
                                    ? Optional.empty()
                                    : Optional.of(new SetReplication(keyspace, expanded))));
                    if (present == 0) {
                        leaveOutOfPlannedCopy(keyspace, target);
                    }
                }
            }
        }
        rewriteSteps(keyspace, expanded);
        if (isMoved
                && before.isPerDatacenter()
                && sources.values().stream()
                        .anyMatch(source -> before.replicasIn(source) == 0 && actual.replicasIn(source) > 0)) {
            addUndo(keyspace, actual);
            addWithdrawals(keyspace, expanded);
        }
        recordReplication(keyspace, actual.toString());
        if (Keyspace.isSystem(keyspace) && !unfilled.isEmpty()) {
            lateSteps.insertRestoration(new SetReplication(keyspace, expanded));
        }
        plan.describe("Keyspace " + keyspace
                + (before.equals(NONE) ? " is new, with " : " has changed from " + before + " to ") + actual + ". "
                + (unfilled.isEmpty()
                        ? "The remaining steps keep these factors."
                        : "It is replicated as " + expanded + ", and its rows are copied to "
                                + String.join(" and ", unfilled) + "."));
    }

    private int chooseFactor(String keyspace, String target, String source, Replication before, Replication actual) {
        int nodes = cluster.newDatacenters().stream()
                .filter(datacenter -> datacenter.name().equals(target))
                .mapToInt(Datacenter::nodeCount)
                .sum();
        int wanted = Math.min(
                nodes,
                cluster.target().stream()
                        .flatMap(move -> move.keyspaces().stream())
                        .filter(options -> options.name().equals(keyspace))
                        .flatMap(options -> options.replicas().stream())
                        .findFirst()
                        .orElse(actual.replicasIn(source)));
        int present = actual.replicasIn(target);
        // A gate that an earlier amendment has interrupted may have been open, so the whole phase counts.
        boolean isBeforeCutover = plan.steps().stream().limit(plan.current()).noneMatch(StepRole.IN_CUTOVER::matches);
        boolean followsSource = isBeforeCutover
                && present == before.replicasIn(target)
                && actual.replicasIn(source) > before.replicasIn(source);
        return present == 0 || followsSource ? Math.max(present, wanted) : present;
    }

    /** Returns whether a step that has not begun fills the keyspace's new replicas, and they exist by then. */
    private boolean isCopyPlanned(String keyspace, String target, Replication before, boolean hasReplicas) {
        IntStream fills = plan.findIndexes(step -> {
            if (keyspace.equals(Keyspace.SYSTEM_AUTH)) {
                return step instanceof RepairKeyspace repair
                        && repair.keyspace().equals(keyspace)
                        && repair.datacenters().contains(target);
            }
            return step.listRebuiltDatacenters().contains(target)
                    && (step instanceof RebuildDatacenter rebuild
                            ? rebuild.split()
                                    .anyMatch(copy -> copy.datacenter().equals(target)
                                            && copy.keyspaces().contains(keyspace))
                            : !before.equals(NONE));
        });
        return fills.filter(fill -> fill > plan.current())
                .anyMatch(fill -> hasReplicas
                        || findReplications(keyspace, replication -> replication.replicasIn(target) > 0)
                                .anyMatch(index -> index >= plan.current() && index < fill));
    }

    /** A rebuild or comparison fails on a keyspace that has lost its new replicas, as a recreated one has. */
    private void leaveOutOfPlannedCopy(String keyspace, String target) {
        int end = lateSteps.findIndex();
        UnaryOperator<List<String>> others =
                names -> names.stream().filter(name -> !name.equals(keyspace)).toList();
        plan.editAt(
                RebuildDatacenter.class,
                (index, step) -> RebuildDatacenter.join(step.split()
                        .map(copy -> copy.datacenter().equals(target)
                                ? copy.withKeyspaces(others.apply(copy.keyspaces()))
                                : copy)
                        .toList()));
        plan.editAt(
                VerifyDatacenter.class,
                (index, step) -> index >= plan.current()
                                && index < end
                                && step.datacenter().equals(target)
                        ? step.withKeyspaces(others.apply(step.keyspaces()))
                        : step);
    }

    /** Gives each remaining step the new factors, for those datacenters of the move that it keeps. */
    private void rewriteSteps(String keyspace, Replication expanded) {
        plan.editAt(SetReplication.class, (index, step) -> {
            if (!step.keyspace().equals(keyspace)) {
                return step;
            }
            PlannedStep planned = plan.steps().get(index);
            Map<String, Integer> factors = new TreeMap<>(expanded.factors());
            factors.keySet()
                    .removeIf(name -> step.replication().replicasIn(name) == 0
                            && (sources.containsKey(name)
                                    || (sources.containsValue(name) && StepRole.IN_RETIREMENT.matches(planned))));
            // A datacenter keeps exactly one replica of system_auth while its nodes leave.
            factors.replaceAll((name, factor) -> keyspace.equals(Keyspace.SYSTEM_AUTH)
                            && step.replication().replicasIn(name) == 1
                            && (StepRole.IN_RETIREMENT.matches(planned)
                                    ? sources.containsValue(name)
                                    : sources.containsKey(name)
                                            && !planned.apply().equals(step))
                    ? 1
                    : factor);
            return new SetReplication(keyspace, Replication.perDatacenter(factors));
        });
    }

    private void addUndo(String keyspace, Replication actual) {
        Map<String, Integer> factors = new TreeMap<>(actual.factors());
        factors.keySet().removeAll(sources.keySet());
        Replication old = Replication.perDatacenter(factors);
        plan.adopt(
                plan.findIndexes(FreezeSchema.class::isInstance).findFirst().orElseThrow(),
                StepDraft.of(
                                "replication",
                                "adopt-" + keyspace,
                                "Take " + keyspace + " into the run",
                                new SetReplication(keyspace, actual),
                                Duration.ZERO)
                        .withReason(
                                "A rollback removes its new replicas here, together with those of the other keyspaces.")
                        .undoneBy(new SetReplication(keyspace, old), "Back to " + old + "."));
    }

    private void addWithdrawals(String keyspace, Replication expanded) {
        Replication remaining = expanded;
        for (String source : plan.listSteps(DecommissionNode.class).stream()
                .map(DecommissionNode::datacenter)
                .distinct()
                .toList()) {
            remaining = remaining.withoutDatacenter(source);
            if (!plan.isRollback() && observed.countReplicas(keyspace, source) > 0) {
                lateSteps.insertWithdrawal(source, new SetReplication(keyspace, remaining));
            }
        }
    }

    /** Makes the observed replication the one from which later drift is measured. */
    private void recordReplication(String keyspace, String replication) {
        plan.putFact(PlanFacts.nameReplication(keyspace), replication);
        findReplications(keyspace, any -> true)
                .filter(index -> index < plan.current())
                .max()
                .ifPresent(index -> plan.putFact(
                        PlanFacts.nameSupersededStep(keyspace),
                        plan.steps().get(index).id().value()));
    }

    private IntStream findReplications(String keyspace, Predicate<Replication> condition) {
        return plan.findIndexes(
                step -> isReplicationOf(keyspace, step) && condition.test(((SetReplication) step).replication()));
    }

    private static boolean isReplicationOf(String keyspace, Step step) {
        return step instanceof SetReplication change && change.keyspace().equals(keyspace);
    }
}
