package io.convoy.engine.k8ssandra.operators;

import io.convoy.common.base.StepId;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.migration.execution.guard.HandlerDecorator;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import io.convoy.migration.plan.model.KubernetesStep.PauseOperators;
import io.convoy.migration.plan.model.KubernetesStep.ResumeOperators;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Pauses cass-operator again for the next decommission. Other clusters need that operator to start their pods, so {@link OperatorPauseLeases}
 * resumes it whenever the run is held up. That risks no data: it may restart a decommissioned node, but Cassandra then refuses to start.
 */
@Singleton
public final class DecommissionPause implements HandlerDecorator {

    private static final Logger LOG = Logger.getLogger(DecommissionPause.class);
    private static final NoteKey<PausedStep> KEY = new NoteKey<>("decommission-pause", PausedStep.class);

    private final KubernetesClients kubernetesClients;
    private final OperatorPauseManager pauseManager;

    /** Each step pauses only once, so that the polls of a step that waits for a person leave the operator running. */
    record PausedStep(StepId step) {}

    DecommissionPause(KubernetesClients kubernetesClients, OperatorPauseManager pauseManager) {
        this.kubernetesClients = kubernetesClients;
        this.pauseManager = pauseManager;
    }

    /** Lists the operators that the run has begun to pause after its point of no return, and has not resumed for good. */
    static List<Operator> listOperators(Position position) {
        if (position.completedSteps(ResumeOperators.class).findAny().isPresent()) {
            return List.of();
        }
        return position.startedSteps(Step.class)
                .dropWhile(step -> !step.traits().has(StepTrait.Flag.POINT_OF_NO_RETURN))
                .flatMap(step -> step instanceof PauseOperators pause ? pause.operators().stream() : Stream.empty())
                .distinct()
                .toList();
    }

    @Override
    public Outcome advance(Position position, StepContext context, Supplier<Outcome> handler) {
        PausedStep current = new PausedStep(context.step());
        if (!context.notes().find(KEY).equals(Optional.of(current))) {
            for (Operator operator : listOperators(position)) {
                tryToPause(operator, context);
                context.notes().put(KEY, current);
            }
        }
        return handler.get();
    }

    /** The step need not wait for the pause, because cass-operator restarts a pod only after ten minutes without readiness. */
    private void tryToPause(Operator operator, StepContext context) {
        try {
            pauseManager.pauseOperator(
                    KubernetesSides.of(context.cluster(), kubernetesClients)
                            .source()
                            .apiAt(operator.place()),
                    operator,
                    context.run(),
                    context.cluster().name());
        } catch (KubernetesException e) {
            LOG.infof("%s may keep running during step %s: %s", operator, context.step(), e.getMessage());
        }
    }
}
