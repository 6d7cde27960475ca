package io.convoy.migration.plan.model;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.StepId;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.document.SampleValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Creates plans for tests in which the plan's content does not matter. */
public final class SamplePlans {

    private SamplePlans() {}

    public static ChangePlan of(PlannedStep... steps) {
        return of(List.of(), List.of(), List.of(steps));
    }

    public static ChangePlan of(List<Finding> findings, List<Fact> facts, List<PlannedStep> steps) {
        return new ChangePlan(
                "acme", new ClusterName("orders"), "cassandra-add-datacenter", "Moves.", findings, facts, steps);
    }

    static ChangePlan withFacts(Fact... facts) {
        return of(List.of(), List.of(facts), List.of());
    }

    public static PlannedStep step(String id, Step apply, Undo undo) {
        return new PlannedStep(
                new StepId(id), "phase", "Title", apply, undo, "Because.", Duration.ofSeconds(90), Duration.ofHours(1));
    }

    public static PlannedStep gate(String id, String question) {
        return step(id, new GeneralStep.Gate(question), Undo.none("A question needs none"));
    }

    /** Returns a plan in which every kind of step occurs, both as a step and as an undo step. */
    public static ChangePlan withEveryStepType() {
        List<PlannedStep> steps = new ArrayList<>();
        for (Class<? extends Step> stepType : StepTypes.allTypes()) {
            Step sample = SampleValues.of(stepType);
            steps.add(step("%03d-%s".formatted(steps.size() + 1, sample.tag()), sample, Undo.by(sample, "Back.")));
        }
        Finding finding = new Finding(Finding.Severity.WARNING, "node 127.0.1.1", "It is | down", "Start it");
        Fact fact = new Fact("versions", "5.0", Fact.Weight.REVIEW);
        return of(List.of(finding), List.of(fact), steps);
    }

    /** Reads a sample of {@code changeplans}, such as {@code demo/orders}. */
    public static ChangePlan read(String name) throws IOException {
        return read(name, UnaryOperator.identity());
    }

    public static ChangePlan read(String name, UnaryOperator<String> editYaml) throws IOException {
        return PlanSerializer.fromYaml(editYaml.apply(Files.readString(Path.of("changeplans", name + ".yaml"))));
    }
}
