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
 * Plans migrations of simulated clusters, for demonstrations and program rehearsals. Each step only waits. The label
 * {@value #LABEL} sets the total duration, for example {@code PT30S}. The label {@value #GATE} adds a gate that asks an
 * operator its question before the data is copied.
 */
@Singleton
final class PretendedMove implements Planner {

    static final String LABEL = "pretend";
    static final String GATE = "pretend-gate";

    private static final Duration USUAL = Duration.ofSeconds(30);

    @Override
    public String strategy() {
        return "pretend";
    }

    @Override
    public ChangePlan plan(String fleet, Cluster cluster) {
        Optional<Duration> length = length(cluster);
        Duration all = length.orElse(USUAL);
        List<StepDraft> drafts = new ArrayList<>(List.of(
                step("provision", "creating the new nodes", all, 20),
                step("rebuild", "copying the data", all, 50),
                step("verification", "comparing both sides", all, 20),
                step("retirement", "retiring the old nodes", all, 10)));
        Optional.ofNullable(cluster.labels().get(GATE)).ifPresent(question -> drafts.add(1, gate(question)));
        ChangePlan plan = new ChangePlan(
                fleet,
                cluster.name(),
                strategy(),
                "Nothing is moved: each step waits for its duration and changes nothing.",
                length.isPresent() ? List.of(pretended()) : List.of(pretended(), unreadable(cluster)),
                facts(cluster),
                StepDraft.numbered(drafts));
        return plan.with(Overview.of(cluster, Map.of(), Map.of()));
    }

    @Override
    public List<Fact> facts(Cluster cluster) {
        return List.of();
    }

    private static StepDraft step(String phase, String work, Duration all, int percent) {
        Duration part = all.multipliedBy(percent).dividedBy(100);
        return StepDraft.of(phase, phase, "Pretend: " + work, new GeneralStep.Pretend(work, part), part)
                .undoneBy(new GeneralStep.Pretend("undoing " + work, part.dividedBy(2)), "Takes half as long");
    }

    private static StepDraft gate(String question) {
        return StepDraft.of("provision", "gate", question, new GeneralStep.Gate(question), USUAL)
                .within(Duration.ofDays(1))
                .because("People rehearse their part, too.")
                .notUndone("This step changes nothing.");
    }

    /** Returns the duration from the cluster's label, the default if the label is absent, or empty if it is invalid. */
    private static Optional<Duration> length(Cluster cluster) {
        String said = cluster.labels().getOrDefault(LABEL, USUAL.toString());
        try {
            return Optional.of(DurationText.parse(said)).filter(length -> !length.isNegative());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Finding pretended() {
        return new Finding(
                Finding.Severity.NOTE,
                "strategy pretend",
                "No node of this cluster is touched.",
                "To move it, name another strategy.");
    }

    private static Finding unreadable(Cluster cluster) {
        return new Finding(
                Finding.Severity.BLOCKER,
                "label " + LABEL,
                "'" + cluster.labels().get(LABEL) + "' is not a duration.",
                "Write one such as 30 s or PT30S.");
    }
}
