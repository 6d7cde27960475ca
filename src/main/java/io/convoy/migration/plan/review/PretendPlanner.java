package io.convoy.migration.plan.review;

import static io.convoy.migration.plan.model.Finding.Severity.BLOCKER;

import io.convoy.common.base.DurationText;
import io.convoy.common.database.SandboxMode;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Overview;
import io.convoy.migration.plan.model.PretendActivity;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.plan.model.StepTrait.Flag;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans simulated migrations, for demonstrations and rehearsals. The cluster's labels shape the plan:
 *
 * <ul>
 *   <li>{@code pretend} sets the total duration, for example {@code PT30S};
 *   <li>{@code pretend-steps} is {@code full} for the steps and gates of a real migration, or {@code short} for four
 *       steps that need no operator;
 *   <li>{@code pretend-gate} holds a question that an operator must answer before the data is copied.
 * </ul>
 *
 * <p>In a sandbox, a cluster without these labels gets its plan from {@link SandboxPlans}.
 */
@Singleton
final class PretendPlanner implements Planner {

    private static final String DURATION_LABEL = "pretend";
    private static final String STEPS_LABEL = "pretend-steps";
    private static final String GATE_LABEL = "pretend-gate";
    private static final String FULL = "full";
    private static final String SHORT = "short";
    private static final Duration DEFAULT_DURATION = Duration.ofSeconds(30);

    /**
     * How long a schema freeze may wait for client jobs' schema-change permits: twice the longest permit. This is real
     * time, because permits expire in real time even when a sandbox speeds up the clock.
     */
    private static final Duration PERMIT_WAIT = Duration.ofHours(2);

    /**
     * The wall-clock time allowed for one slow poll of a step. In a sandbox it is scaled to the accelerated clock and
     * added to each step's time limit, which a single slow poll could otherwise exceed.
     */
    private static final Duration POLL_SLACK = Duration.ofMinutes(1);

    private static final Finding NOTE = new Finding(
            Finding.Severity.NOTE,
            "strategy pretend",
            "No node of this cluster is touched.",
            "To move it, name another strategy.");

    private final SandboxMode sandbox;
    private final SandboxPlans sandboxPlans;

    PretendPlanner(SandboxMode sandbox, SandboxPlans sandboxPlans) {
        this.sandboxPlans = sandboxPlans;
        this.sandbox = sandbox;
    }

    @Override
    public String strategy() {
        return SimulatedClusters.STRATEGY;
    }

    @Override
    public ChangePlan createPlan(String fleet, Cluster cluster) {
        Duration slack = POLL_SLACK.multipliedBy(sandbox.speed() - 1L);
        Duration permitWait = PERMIT_WAIT.multipliedBy(sandbox.speed());
        return Optional.of(cluster)
                .filter(this::usesRealPlanner)
                .flatMap(any -> sandboxPlans.createPlan(
                        fleet, cluster, step -> step.traits().has(Flag.FREEZES_SCHEMA) ? permitWait : slack))
                .map(plan -> plan.withFacts(readFacts(cluster)))
                .orElseGet(() -> createGenericPlan(fleet, cluster, slack));
    }

    @Override
    public Optional<List<String>> describeClients(Cluster cluster) {
        return usesRealPlanner(cluster) ? sandboxPlans.describeClients(cluster) : Optional.empty();
    }

    private boolean usesRealPlanner(Cluster cluster) {
        return sandbox.isEnabled()
                && SimulatedClusters.isSimulated(cluster)
                && !cluster.newDatacenters().isEmpty()
                && Stream.of(DURATION_LABEL, STEPS_LABEL, GATE_LABEL).noneMatch(cluster.labels()::containsKey);
    }

    private ChangePlan createGenericPlan(String fleet, Cluster cluster, Duration slack) {
        List<StepDraft> drafts = new ArrayList<>(draftSteps(cluster));
        Optional.ofNullable(cluster.labels().get(GATE_LABEL)).ifPresent(question -> insertGate(drafts, question));

        drafts.replaceAll(draft -> draft.withTimeLimit(draft.limit().plus(slack)));
        ChangePlan plan = new ChangePlan(
                fleet,
                cluster.name(),
                strategy(),
                "Nothing is moved: each step waits for its duration and changes nothing.",
                listFindings(cluster),
                readFacts(cluster),
                StepDraft.assignIds(drafts));
        return plan.withOverview(Overview.of(cluster, Map.of(), Map.of()));
    }

    /**
     * Records, for a plan with the full steps, whether the cluster is simulated or real. The plan of a simulated
     * cluster includes a schema freeze, which would change real nodes, so it must become stale if the cluster becomes
     * real.
     */
    @Override
    public List<Fact> readFacts(Cluster cluster) {
        return chooseSteps(cluster).equals(FULL)
                ? List.of(new Fact(
                        "nodes", SimulatedClusters.isSimulated(cluster) ? "simulated" : "real", Fact.Weight.BINDING))
                : List.of();
    }

    private List<StepDraft> draftSteps(Cluster cluster) {
        Optional<Duration> duration = parseDuration(cluster);
        if (!chooseSteps(cluster).equals(FULL)) {
            return PretendSteps.draftShortPlan(duration.orElse(DEFAULT_DURATION));
        }
        // Without a duration label, a sandbox uses realistic step durations, because its clock is accelerated. Outside
        // a sandbox, the whole plan lasts DEFAULT_DURATION.
        return PretendSteps.draftFullPlan(
                cluster,
                sandbox.isEnabled() ? duration : duration.or(() -> Optional.of(DEFAULT_DURATION)),
                PERMIT_WAIT.multipliedBy(sandbox.speed()));
    }

    private static String chooseSteps(Cluster cluster) {
        boolean isShortByDefault = cluster.labels().containsKey(DURATION_LABEL)
                || cluster.newDatacenters().isEmpty();
        return cluster.labels().getOrDefault(STEPS_LABEL, isShortByDefault ? SHORT : FULL);
    }

    private static void insertGate(List<StepDraft> drafts, String question) {
        int provisionIndex = drafts.stream().map(StepDraft::slug).toList().indexOf(PretendActivity.PROVISION.slug());
        drafts.add(provisionIndex + 1, PretendSteps.draftGate("provision", "gate", question, DEFAULT_DURATION));
    }

    /** Returns the duration from the cluster's label, or empty if the label is absent or invalid. */
    private static Optional<Duration> parseDuration(Cluster cluster) {
        try {
            return Optional.ofNullable(cluster.labels().get(DURATION_LABEL))
                    .map(DurationText::parse)
                    .filter(duration -> !duration.isNegative());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static List<Finding> listFindings(Cluster cluster) {
        List<Finding> findings = new ArrayList<>(List.of(NOTE));
        if (cluster.labels().containsKey(DURATION_LABEL)
                && parseDuration(cluster).isEmpty()) {
            findings.add(new Finding(
                    BLOCKER,
                    "label " + DURATION_LABEL,
                    "'" + cluster.labels().get(DURATION_LABEL) + "' is not a duration.",
                    "Write one such as 30 s or PT30S."));
        }
        if (!List.of(FULL, SHORT).contains(chooseSteps(cluster))) {
            findings.add(new Finding(
                    BLOCKER,
                    "label " + STEPS_LABEL,
                    "'" + chooseSteps(cluster) + "' is not a kind of plan.",
                    "Write full or short."));
        }
        return findings;
    }
}
