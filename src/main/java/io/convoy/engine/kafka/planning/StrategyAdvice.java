package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Adds findings that explain to a plan's reviewer why it uses this strategy and what the alternatives would cost. */
final class StrategyAdvice {

    private static final String SUBJECT = "strategy";

    private static final Map<String, String> COST_BY_STRATEGY = Map.of(
            SharedClusterPlanBuilder.STRATEGY,
            "Every partition is copied, the new brokers must not be older than the old ones, and clients need both networks during"
                    + " the move.",
            DrainOutPlanBuilder.STRATEGY,
            "The order of records across the switch unless producers stop, the offsets, and all records in the source once they have been read.",
            MirrorMakerPlanBuilder.STRATEGY,
            "A stop of each consumer, whole transactions, and the order of records across the switch unless producers stop.");

    private final StrategyChoice choice;

    StrategyAdvice(StrategyChoice choice) {
        this.choice = choice;
    }

    /**
     * Adds findings to a plan whose strategy Convoy chose: why it was chosen, what it costs, and why each alternative
     * was not.
     */
    ChangePlan explainProposed(ChangePlan plan) {
        List<Finding> findings = new ArrayList<>();
        choice.blockingReason()
                .ifPresent(reason -> findings.add(new Finding(
                        Severity.BLOCKER,
                        SUBJECT,
                        reason,
                        "Remove one of these reasons, or say in the inventory's target what may be given up.")));
        findings.add(new Finding(
                Severity.NOTE,
                SUBJECT,
                "Convoy proposes " + choice.proposedStrategy() + ": " + choice.rationale() + ". The cost: "
                        + COST_BY_STRATEGY.get(choice.proposedStrategy()),
                "To use another one, set target.strategy."));
        choice.drawbacks().keySet().stream()
                .sorted()
                .filter(alternative -> !alternative.equals(choice.proposedStrategy()))
                .forEach(alternative -> findings.add(explainAlternative(alternative)));
        List<Fact> facts = new ArrayList<>(plan.facts());
        facts.add(strategyFact());
        return copyPlanWith(plan, plan.summary() + " Proposed by Convoy: " + choice.rationale() + ".", findings, facts);
    }

    /**
     * Adds a finding to a plan whose strategy the operator chose in the inventory. The finding states the cost of that
     * strategy, and which strategy Convoy would propose.
     */
    ChangePlan explainExplicit(ChangePlan plan) {
        List<String> drawbacks = choice.drawbacksOf(plan.strategy());
        Finding finding = new Finding(
                drawbacks.isEmpty() ? Severity.NOTE : Severity.WARNING,
                SUBJECT,
                "The inventory demands " + plan.strategy() + ". The cost: " + COST_BY_STRATEGY.get(plan.strategy())
                        + (drawbacks.isEmpty() ? "" : " Reasons against it: " + String.join("; ", drawbacks) + "."),
                choice.proposedStrategy().equals(plan.strategy())
                        ? "Convoy would propose the same."
                        : "Convoy would propose " + choice.proposedStrategy() + ": " + choice.rationale() + ".");
        return copyPlanWith(plan, plan.summary(), List.of(finding), plan.facts());
    }

    /**
     * Returns the proposed strategy as a fact that the plan depends on, so that the plan becomes outdated if Convoy
     * would later propose a different strategy.
     */
    Fact strategyFact() {
        return new Fact("strategy", choice.proposedStrategy(), Fact.Weight.BINDING);
    }

    private Finding explainAlternative(String alternative) {
        List<String> drawbacks = choice.drawbacksOf(alternative);
        return new Finding(
                Severity.NOTE,
                SUBJECT,
                "Not " + alternative + ": "
                        + (drawbacks.isEmpty() ? "it would work too, but costs more" : String.join("; ", drawbacks))
                        + ".",
                "The cost would be: " + COST_BY_STRATEGY.get(alternative));
    }

    private static ChangePlan copyPlanWith(
            ChangePlan plan, String summary, List<Finding> leadingFindings, List<Fact> facts) {
        List<Finding> findings = new ArrayList<>(leadingFindings);
        findings.addAll(plan.findings());
        return new ChangePlan(
                plan.fleet(), plan.cluster(), plan.strategy(), summary, findings, facts, plan.steps(), plan.overview());
    }
}
