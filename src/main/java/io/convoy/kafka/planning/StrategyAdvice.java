package io.convoy.kafka.planning;

import io.convoy.kafka.sharedcluster.SharedClusterPlan;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Adds findings that explain to a plan's reviewer why it uses this strategy and what the alternatives would cost. */
final class StrategyAdvice {

    private static final String SUBJECT = "strategy";

    private static final Map<String, String> GIVEN_UP = Map.of(
            SharedClusterPlan.STRATEGY,
            "Every partition is copied, both sides must run the same version, and clients need both networks during"
                    + " the move.",
            DrainOutPlan.STRATEGY,
            "The order of records across the switch, the offsets, and all records in the source once they have been read.",
            MirrorMakerPlan.STRATEGY,
            "The order of records across the switch, exactly-once processing and whole transactions; consumers get"
                    + " some records twice.");

    private final StrategyChoice choice;

    StrategyAdvice(StrategyChoice choice) {
        this.choice = choice;
    }

    /** Adds the explanation to a plan whose strategy Convoy proposed. */
    ChangePlan proposed(ChangePlan plan) {
        List<Finding> findings = new ArrayList<>();
        choice.unsolved()
                .ifPresent(reason -> findings.add(new Finding(
                        Severity.BLOCKER,
                        SUBJECT,
                        reason,
                        "Remove one of these reasons, or say in the inventory's target what may be given up.")));
        findings.add(new Finding(
                Severity.NOTE,
                SUBJECT,
                "Convoy proposes " + choice.proposed() + ": " + choice.why() + ". The cost: "
                        + GIVEN_UP.get(choice.proposed()),
                "To use another one, set target.strategy."));
        choice.against().keySet().stream()
                .sorted()
                .filter(other -> !other.equals(choice.proposed()))
                .forEach(other -> findings.add(whyNot(other)));
        List<Fact> facts = new ArrayList<>(plan.facts());
        facts.add(fact());
        return with(plan, plan.summary() + " Proposed by Convoy: " + choice.why() + ".", findings, facts);
    }

    /** Adds the explanation to a plan whose strategy the inventory names. */
    ChangePlan demanded(ChangePlan plan) {
        List<String> against = choice.against(plan.strategy());
        Finding finding = new Finding(
                against.isEmpty() ? Severity.NOTE : Severity.WARNING,
                SUBJECT,
                "The inventory demands " + plan.strategy() + ". The cost: " + GIVEN_UP.get(plan.strategy())
                        + (against.isEmpty() ? "" : " Reasons against it: " + String.join("; ", against) + "."),
                choice.proposed().equals(plan.strategy())
                        ? "Convoy would propose the same."
                        : "Convoy would propose " + choice.proposed() + ": " + choice.why() + ".");
        return with(plan, plan.summary(), List.of(finding), plan.facts());
    }

    /** Returns the binding fact that makes a plan stale when Convoy would propose a different strategy. */
    Fact fact() {
        return new Fact("strategy", choice.proposed(), Fact.Weight.BINDING);
    }

    private Finding whyNot(String other) {
        List<String> against = choice.against(other);
        return new Finding(
                Severity.NOTE,
                SUBJECT,
                "Not " + other + ": "
                        + (against.isEmpty() ? "it would work too, but costs more" : String.join("; ", against)) + ".",
                "The cost would be: " + GIVEN_UP.get(other));
    }

    private static ChangePlan with(ChangePlan plan, String summary, List<Finding> first, List<Fact> facts) {
        List<Finding> findings = new ArrayList<>(first);
        findings.addAll(plan.findings());
        return new ChangePlan(
                plan.fleet(), plan.cluster(), plan.strategy(), summary, findings, facts, plan.steps(), plan.overview());
    }
}
