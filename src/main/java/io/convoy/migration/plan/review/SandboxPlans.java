package io.convoy.migration.plan.review;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.migration.plan.document.StepDescriptions;
import io.convoy.migration.plan.document.StepEffects;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.GeneralStep.Pretend;
import io.convoy.migration.plan.model.PlannedEffect;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait.Flag;
import io.convoy.migration.plan.model.Undo;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Makes a sandbox's plans with the real planners, and replaces each step that would reach a cluster by one that only waits.
 * The planner's facts are dropped, because the drift checks would compare them with a running cluster.
 */
@Singleton
public class SandboxPlans {

    private static final Logger LOG = Logger.getLogger(SandboxPlans.class);

    private final List<InventedClusterPlanner> planners;
    private final Set<ClusterName> faults = ConcurrentHashMap.newKeySet();

    public SandboxPlans(@All List<InventedClusterPlanner> planners) {
        this.planners = planners;
    }

    /** Lets the cluster's next plan find a fault. The plan after it finds the fault corrected. */
    public void injectFault(ClusterName cluster) {
        faults.add(cluster);
    }

    /**
     * Returns the plan, or empty if the real planner refuses the cluster's target.
     *
     * @param slack the time that is added to a step's limit
     */
    public Optional<ChangePlan> createPlan(String fleet, Cluster cluster, Function<Step, Duration> slack) {
        boolean hasFault = faults.remove(cluster.name());
        return callPlanner(cluster, planner -> planner.planInvented(fleet, InventedCluster.of(cluster, hasFault)))
                .map(plan -> new ChangePlan(
                        fleet,
                        cluster.name(),
                        SimulatedClusters.STRATEGY,
                        "A simulation of " + plan.strategy() + ", with invented addresses, data and clients. "
                                + plan.summary(),
                        plan.findings().stream()
                                .map(finding -> hasFault ? finding : withoutBlocking(finding))
                                .toList(),
                        List.of(),
                        plan.steps().stream()
                                .map(step -> simulate(step, slack.apply(step.apply())))
                                .toList(),
                        plan.overview()));
    }

    Optional<List<String>> describeClients(Cluster cluster) {
        return callPlanner(cluster, planner -> planner.describeInventedClients(InventedCluster.of(cluster, false)));
    }

    private <T> Optional<T> callPlanner(Cluster cluster, Function<InventedClusterPlanner, T> call) {
        try {
            return planners.stream()
                    .filter(planner -> planner.kind() == cluster.kind())
                    .findFirst()
                    .map(call);
        } catch (Refusal | IllegalArgumentException e) {
            LOG.infof("Cluster %s gets a generic simulated plan: %s", cluster.name(), e.getMessage());
            return Optional.empty();
        }
    }

    /** A blocker that planning again cannot remove would stop the sandbox's program for good. */
    private static Finding withoutBlocking(Finding finding) {
        return finding.severity() == Finding.Severity.BLOCKER
                ? new Finding(
                        Finding.Severity.WARNING,
                        finding.subject(),
                        "This would block a real plan: " + finding.message(),
                        finding.remedy())
                : finding;
    }

    private static PlannedStep simulate(PlannedStep step, Duration slack) {
        Undo undo = step.undo()
                .step()
                .map(real -> Undo.by(
                        simulate(real, "Undo: " + step.title(), step.expected(), List.of()),
                        step.undo().why()))
                .orElse(step.undo());
        return new PlannedStep(
                step.id(),
                step.phase(),
                step.title(),
                simulate(step.apply(), step.title(), step.expected(), StepEffects.of(step)),
                undo,
                step.why(),
                step.expected(),
                step.limit().plus(slack));
    }

    /** Questions and the schema freeze stay as they are, because their handlers work on simulated nodes. */
    private static Step simulate(Step step, String work, Duration lasting, List<PlannedEffect> effects) {
        return step instanceof GeneralStep.Gate
                        || step instanceof GeneralStep.PointOfNoReturn
                        || step.traits().has(Flag.FREEZES_SCHEMA)
                        || step.traits().has(Flag.RELEASES_SCHEMA)
                ? step
                : new Pretend(work, lasting, Optional.of(StepDescriptions.describe(step, effects)));
    }
}
