package io.convoy.migration.plan.document;

import io.convoy.migration.plan.model.GeneralStep.Pretend;
import io.convoy.migration.plan.model.PlannedEffect;
import io.convoy.migration.plan.model.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks up the {@link StepDescription} of a step. A new kind of step needs one entry in the matching list, for example
 * in {@code KafkaStepDescriptions} for a Kafka step.
 */
public final class StepDescriptions {

    private static final Map<Class<?>, StepDescription<?>> BY_KIND = Stream.of(
                    GeneralStepDescriptions.ALL,
                    CassandraStepDescriptions.ALL,
                    KafkaStepDescriptions.ALL,
                    ZooKeeperStepDescriptions.ALL,
                    TwoClusterStepDescriptions.ALL,
                    KubernetesStepDescriptions.ALL)
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableMap(StepDescription::kind, description -> description));

    private StepDescriptions() {}

    /** Returns a step's texts, for a simulated step that shows them as its own. */
    public static Pretend.Original describe(Step step, List<PlannedEffect> effects) {
        StepDescription<?> description = findDescription(step);
        return new Pretend.Original(
                step.tag(),
                description.formatResult(step),
                description.formatManualCommand(step),
                description.clientImpact().text(),
                description.residualRisk().text(),
                Optional.of(effects).filter(list -> !list.isEmpty()));
    }

    public static String describeResult(Step step) {
        return findDescription(step).formatResult(step);
    }

    static Optional<String> findManualCommand(Step step) {
        return ifNotEmpty(findDescription(step).formatManualCommand(step));
    }

    static Optional<String> findClientImpact(Step step) {
        return ifNotEmpty(findDescription(step).clientImpact().text());
    }

    static Optional<String> findResidualRisk(Step step) {
        return ifNotEmpty(findDescription(step).residualRisk().text());
    }

    private static StepDescription<?> findDescription(Step step) {
        if (step instanceof Pretend pretend && pretend.original().isPresent()) {
            Pretend.Original original = pretend.original().get();
            return new StepDescription<>(
                    Pretend.class,
                    any -> original.result(),
                    any -> original.command(),
                    new StepDescription.ClientImpact(original.clientImpact()),
                    new StepDescription.ResidualRisk(original.residualRisk()));
        }
        StepDescription<?> description = BY_KIND.get(step.getClass());
        if (description == null) {
            throw new IllegalStateException("The step '" + step.tag()
                    + "' has no description: add one to the StepDescriptions class of its family");
        }
        return description;
    }

    private static Optional<String> ifNotEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}
