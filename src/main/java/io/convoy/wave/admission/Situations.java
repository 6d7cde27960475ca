package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.program.decide.ClusterProgress;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.model.Measure;
import io.convoy.program.model.Member;
import io.convoy.wave.store.Choice;
import io.convoy.wave.store.HoldStore;
import io.convoy.wave.store.ProgramStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/** Reads the stored state of every cluster, wave and hold that admission needs. Joins the caller's transaction. */
@ApplicationScoped
class Situations {

    private final ProgramStore store;
    private final HoldStore holds;
    private final RunService runs;
    private final ApprovedPlans plans;
    private final Clock clock;

    Situations(ProgramStore store, HoldStore holds, RunService runs, ApprovedPlans plans, Clock clock) {
        this.store = store;
        this.holds = holds;
        this.runs = runs;
        this.plans = plans;
        this.clock = clock;
    }

    Situation of(Roster roster) {
        Known known = new Known(
                runs.latestByCluster(),
                plans.obstacles(),
                store.choices(),
                roster.program().limits().count(Measure.PAST_RETURN));
        return new Situation(
                roster.members().stream().map(member -> standing(member, known)).toList(),
                store.waves(),
                holds.all(),
                clock.instant());
    }

    /**
     * The data that is read once for all clusters.
     *
     * @param needsPointOfNoReturn whether a limit counts the runs past their point of no return, which requires a query
     *     per run
     */
    private record Known(
            Map<ClusterName, Run> latest,
            ApprovedPlans.Obstacles obstacles,
            Map<ClusterName, Choice> choices,
            boolean returnCounts) {}

    private ClusterProgress standing(Member member, Known known) {
        ClusterName cluster = member.cluster();
        Optional<Run> run = Optional.ofNullable(known.latest().get(cluster));
        Optional<Choice> choice = Optional.ofNullable(known.choices().get(cluster));
        if (run.isPresent() && !run.get().state().isFinal()) {
            return moving(run.get(), known.returnCounts());
        }
        if (choice.filter(Choice::skips).isPresent()) {
            return ClusterProgress.of(Phase.SKIPPED, choice.get().at());
        }
        if (run.isPresent() && !isToGoAgain(run.get(), choice, known)) {
            boolean moved = run.get().state() instanceof RunState.Succeeded;
            return ClusterProgress.of(
                    moved ? Phase.SUCCEEDED : Phase.ROLLED_BACK, run.get().changedAt());
        }
        return ClusterProgress.waiting(
                member.subject().isImported()
                        ? known.obstacles().of(cluster)
                        : Optional.of("It is not in the inventory, or its entry cannot be read: import it"));
    }

    private ClusterProgress moving(Run run, boolean returnCounts) {
        return new ClusterProgress(
                Phase.MOVING,
                run.createdAt(),
                returnCounts && runs.hasPassedPointOfNoReturn(run),
                run.state() instanceof RunState.NeedsAttention,
                Optional.empty());
    }

    private static boolean isToGoAgain(Run ended, Optional<Choice> choice, Known known) {
        boolean chosen = choice.filter(one -> !one.skips() && one.at().isAfter(ended.changedAt()))
                .isPresent();
        // A retry does not restart an abandoned run, because its plan starts from a state that the cluster has left.
        return (chosen && !(ended.state() instanceof RunState.Abandoned))
                || known.obstacles().isApprovedSince(ended);
    }
}
