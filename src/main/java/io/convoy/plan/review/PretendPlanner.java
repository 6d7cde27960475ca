package io.convoy.plan.review;

import io.convoy.base.DurationText;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.GeneralStep;
import io.convoy.plan.model.Overview;
import io.convoy.plan.model.StepDraft;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Plans migrations of simulated clusters, for demonstrations and rehearsals of a fleet's schedule. Each step only
 * waits. The cluster's inventory label {@code pretend} sets the total duration, for example {@code PT30S}. The label
 * {@code pretend-gate} holds a question that an operator must answer before the simulated data copy.
 */
@Singleton
final class PretendPlanner implements Planner {

    static final String DURATION_LABEL = "pretend";
    static final String GATE_LABEL = "pretend-gate";

    private static final Duration DEFAULT_DURATION = Duration.ofSeconds(30);

    @Override
    public String strategy() {
        return "pretend";
    }

    @Override
    public ChangePlan createPlan(String fleet, Cluster cluster) {
        Optional<Duration> duration = parseDuration(cluster);
        Duration totalDuration = duration.orElse(DEFAULT_DURATION);
        List<StepDraft> drafts = new ArrayList<>(List.of(
                pretendStep("provision", "creating the new nodes", totalDuration, 20),
                pretendStep("rebuild", "copying the data", totalDuration, 50),
                pretendStep("verification", "comparing both sides", totalDuration, 20),
                pretendStep("retirement", "retiring the old nodes", totalDuration, 10)));
        Optional.ofNullable(cluster.labels().get(GATE_LABEL)).ifPresent(question -> drafts.add(1, gateStep(question)));
        ChangePlan plan = new ChangePlan(
                fleet,
                cluster.name(),
                strategy(),
                "Nothing is moved: each step waits for its duration and changes nothing.",
                duration.isPresent() ? List.of(pretendNote()) : List.of(pretendNote(), invalidDurationFinding(cluster)),
                readFacts(cluster),
                StepDraft.assignIds(drafts));
        return plan.withOverview(Overview.of(cluster, Map.of(), Map.of()));
    }

    @Override
    public List<Fact> readFacts(Cluster cluster) {
        return List.of();
    }

    private static StepDraft pretendStep(String phase, String activity, Duration totalDuration, int percent) {
        Duration stepDuration = totalDuration.multipliedBy(percent).dividedBy(100);
        return StepDraft.of(
                        phase,
                        phase,
                        "Pretend: " + activity,
                        new GeneralStep.Pretend(activity, stepDuration),
                        stepDuration)
                .undoneBy(
                        new GeneralStep.Pretend("undoing " + activity, stepDuration.dividedBy(2)),
                        "Takes half as long");
    }

    private static StepDraft gateStep(String question) {
        return StepDraft.of("provision", "gate", question, new GeneralStep.Gate(question), DEFAULT_DURATION)
                .withTimeLimit(Duration.ofDays(1))
                .withReason("People rehearse their part, too.")
                .notUndone("This step changes nothing.");
    }

    /** Returns the duration from the cluster's label, the default if the label is absent, or empty if it is invalid. */
    private static Optional<Duration> parseDuration(Cluster cluster) {
        String labelValue = cluster.labels().getOrDefault(DURATION_LABEL, DEFAULT_DURATION.toString());
        try {
            return Optional.of(DurationText.parse(labelValue)).filter(duration -> !duration.isNegative());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Finding pretendNote() {
        return new Finding(
                Finding.Severity.NOTE,
                "strategy pretend",
                "No node of this cluster is touched.",
                "To move it, name another strategy.");
    }

    private static Finding invalidDurationFinding(Cluster cluster) {
        return new Finding(
                Finding.Severity.BLOCKER,
                "label " + DURATION_LABEL,
                "'" + cluster.labels().get(DURATION_LABEL) + "' is not a duration.",
                "Write one such as 30 s or PT30S.");
    }
}
