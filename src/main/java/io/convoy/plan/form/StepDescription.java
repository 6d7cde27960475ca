package io.convoy.plan.form;

import io.convoy.plan.model.Step;
import java.util.function.Function;

/**
 * Everything that a plan tells its reviewer about one kind of step. Every part is required, so that an omission is a decision.
 *
 * <p>In commands, {@code $BROKERS} stands for the cluster's bootstrap servers, {@code $dc_old} for those of one datacenter where there
 * are two clusters, and {@code $OLD} and {@code $NEW} for {@code --context … --namespace …} of the two Kubernetes clusters.
 *
 * @param result the state that the step brings about, as a sentence
 * @param manualCommand what an operator types to reach that state without Convoy, or {@link #noCommand()}
 */
record StepDescription<S extends Step>(
        Class<S> kind,
        Function<S, String> result,
        Function<S, String> manualCommand,
        ClientImpact clientImpact,
        ResidualRisk residualRisk) {

    /** What clients notice of the step. */
    record ClientImpact(String text) {
        static final ClientImpact NONE = new ClientImpact("");
    }

    /** What the step cannot protect against. */
    record ResidualRisk(String text) {
        static final ResidualRisk NONE = new ResidualRisk("");
    }

    /** Marks a step that only a person, a provisioner or Convoy itself can take. */
    static <S extends Step> Function<S, String> noCommand() {
        return step -> "";
    }

    String formatResult(Step step) {
        return result.apply(kind.cast(step));
    }

    String formatManualCommand(Step step) {
        return manualCommand.apply(kind.cast(step));
    }
}
