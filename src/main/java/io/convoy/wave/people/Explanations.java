package io.convoy.wave.people;

import io.convoy.base.ClusterName;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.store.RunReport.StepStatus;
import io.convoy.execution.store.RunReport.StepReport;
import io.convoy.program.decide.Admission;
import io.convoy.program.decide.NextStep;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.decide.StepAdmission;
import io.convoy.program.decide.WithholdReason;
import io.convoy.program.model.Member;
import io.convoy.wave.admission.ApprovedPlans;
import io.convoy.wave.admission.WaveReports;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.Set;

/** Explains a cluster's state, from admission's decision or from the cluster's run. */
@ApplicationScoped
public class Explanations {

    /** The kinds of withhold reason that end without an operator's action. A start time is forecast only for these. */
    private static final Set<String> PASSING =
            Set.of("WAVE_BEGINS", "WAVE_AFTER", "SOAKING", "PILOTS", "AFTER", "CLOSED", "AT_LIMIT");

    private final WaveReports reports;
    private final RunService runs;
    private final ApprovedPlans plans;
    private final Forecasts forecasts;

    Explanations(WaveReports reports, RunService runs, ApprovedPlans plans, Forecasts forecasts) {
        this.reports = reports;
        this.runs = runs;
        this.plans = plans;
        this.forecasts = forecasts;
    }

    /**
     * Explains a cluster's state. If nothing stored withholds the cluster, this reads the cluster itself, outside any
     * transaction.
     */
    public Explanation of(ClusterName cluster) {
        return QuarkusTransaction.requiringNew().call(() -> begun(cluster)).orElseGet(() -> ahead(cluster));
    }

    /**
     * Explains a cluster that is in no wave, is skipped or has a run. Returns empty if the cluster is waiting to start.
     */
    private Optional<Explanation> begun(ClusterName cluster) {
        Roster roster = reports.roster();
        Situation situation = reports.situation(roster);
        Optional<Member> member = roster.find(cluster);
        Phase phase = member.map(one -> situation.of(one).phase()).orElse(Phase.MOVING);
        if (phase == Phase.SKIPPED) {
            return Optional.of(still(cluster, "It is skipped: ./convoy retry " + cluster + " includes it again"));
        }
        if (phase == Phase.NOT_STARTED) {
            return Optional.empty();
        }
        return Optional.of(runs.findLatest(cluster)
                .map(run -> ofRun(run, member, situation))
                .orElseGet(() -> still(cluster, "It is in no wave: name it in the program (./convoy program FILE)")));
    }

    private Explanation ofRun(Run run, Optional<Member> member, Situation situation) {
        Optional<StepReport> step = run.state() instanceof RunState.Active at
                ? runs.listSteps(run).stream().skip(at.step()).findFirst()
                : Optional.empty();
        Optional<WithholdReason> keeper = member.flatMap(one ->
                step.flatMap(next -> StepAdmission.keeper(one, situation.holds(), next(run, next), situation.now())));
        return RunExplanation.of(run, step, keeper);
    }

    private static NextStep next(Run run, StepReport step) {
        return new NextStep(
                step.planned().apply().canBeInterrupted(),
                step.status() != StepStatus.PENDING,
                step.planned().expected(),
                run.state() instanceof RunState.Active at && at.direction() == Direction.BACK);
    }

    private Explanation ahead(ClusterName cluster) {
        Explanation why =
                QuarkusTransaction.requiringNew().call(() -> kept(cluster)).orElseGet(() -> lookedAt(cluster));
        boolean passes = why.expectedRelease().isPresent()
                || why.keptBy().filter(PASSING::contains).isPresent();
        return passes ? why.starting(forecasts.startOf(cluster)) : why;
    }

    /** Returns why admission withholds the cluster, or empty if admission would start it. */
    private Optional<Explanation> kept(ClusterName cluster) {
        Roster roster = reports.roster();
        return Optional.ofNullable(WaveReports.keepers(Admission.decide(roster, reports.situation(roster)))
                        .get(cluster))
                .map(keeper -> blocked(cluster, keeper)
                        .orElseGet(() -> new Explanation(
                                cluster, false, keeper.words(), Optional.of(keeper.kind()), keeper.release())));
    }

    /** Reports a blocking finding or missing operators instead of asking for an approval that cannot succeed. */
    private Optional<Explanation> blocked(ClusterName cluster, WithholdReason keeper) {
        return Optional.of(keeper)
                .filter(WithholdReason.Unready.class::isInstance)
                .flatMap(unready -> plans.blocker(cluster)
                        .map(reason -> kept(cluster, "Its plan is blocked: " + reason, "BLOCKED"))
                        .or(() -> unattended(cluster)));
    }

    private Optional<Explanation> unattended(ClusterName cluster) {
        return plans.unattended(cluster).map(reason -> kept(cluster, reason, "NOBODY"));
    }

    private static Explanation kept(ClusterName cluster, String reason, String kind) {
        return new Explanation(cluster, false, reason, Optional.of(kind), Optional.empty());
    }

    private Explanation lookedAt(ClusterName cluster) {
        return plans.staleness(cluster)
                .map(reason -> kept(cluster, reason, "STALE"))
                .or(() -> unattended(cluster))
                .orElseGet(() -> still(cluster, "It starts now"));
    }

    private static Explanation still(ClusterName cluster, String reason) {
        return new Explanation(cluster, false, reason, Optional.empty(), Optional.empty());
    }
}
