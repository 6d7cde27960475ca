package io.convoy.migration.execution.steps;

import io.convoy.inventory.model.ClusterKind;
import io.convoy.migration.execution.guard.StreamSupervisor;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;

/** Puts all streams of a run behind a {@link CycleGate}, whether a handler, a guard or a precondition starts them. */
@Singleton
class RunStreams implements StreamSupervisor {

    private final FreezeGaps gaps;
    private final List<GapCheck> gapChecks;

    RunStreams(FreezeGaps gaps, @All List<GapCheck> gapChecks) {
        this.gaps = gaps;
        this.gapChecks = gapChecks;
    }

    @Override
    public void observe(Position position, StepContext context) {
        if (context.cluster().kind() == ClusterKind.CASSANDRA) {
            new CycleGate(gaps, CycleScope.of(position, context)).settleLease();
        }
    }

    @Override
    public Outcome supervise(Position position, StepContext context, Function<StepContext, Outcome> poll) {
        if (context.cluster().kind() != ClusterKind.CASSANDRA) {
            return poll.apply(context);
        }
        CycleScope scope = CycleScope.of(position, context);
        CycleGate gate = new CycleGate(gaps, scope);
        Outcome outcome = poll.apply(context.withStreams(gate));
        boolean pollsAtOnce = gate.finishPoll(
                outcome instanceof Outcome.Waiting waiting ? waiting.progress().fraction() : OptionalDouble.empty(),
                () -> !(outcome instanceof Outcome.Done) && GapCheck.prepareAll(gapChecks, position, context));
        if (!(outcome instanceof Outcome.Waiting waiting)) {
            return outcome;
        }
        Optional<Outcome.Waiting> wait = gate.findWait();
        return pollsAtOnce
                        || wait.filter(found -> found.checkAgainAfter().isZero())
                                .isPresent()
                ? waiting.withDelay(Duration.ZERO)
                : wait.map(found -> keepGateClosed(found, waiting)).orElse(waiting);
    }

    /** A gate whose proof waits for a gap must not be announced as open. */
    private static Outcome.Waiting keepGateClosed(Outcome.Waiting wait, Outcome.Waiting ofStep) {
        return ofStep.progress().gateClosure().isEmpty()
                ? wait
                : new Outcome.Waiting(
                        ofStep.progress()
                                .withDetail(ofStep.progress().detail() + ". "
                                        + wait.progress().detail()),
                        wait.checkAgainAfter(),
                        wait.suspendsTimeLimit(),
                        Stream.concat(ofStep.conditions().stream(), wait.conditions().stream())
                                .toList());
    }
}
