package io.convoy.wave.today;

import io.convoy.base.ClusterName;
import io.convoy.execution.engine.RunService;
import io.convoy.hooks.subscriptions.ForbiddenSubscribers;
import io.convoy.hooks.subscriptions.SubscriberReport;
import io.convoy.hooks.subscriptions.Subscribers;
import io.convoy.plan.review.PlanService;
import io.convoy.program.decide.Admission;
import io.convoy.program.decide.Decision.Withheld;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.today.Matter.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Collects everything that currently needs an operator's action. */
@ApplicationScoped
public class Today {

    private final WaveReports reports;
    private final RunService runs;
    private final PlanService plans;
    private final Subscribers subscribers;
    private final ForbiddenSubscribers forbidden;

    Today(WaveReports reports, RunService runs, PlanService plans, Subscribers subscribers, ForbiddenSubscribers forbidden) {
        this.reports = reports;
        this.runs = runs;
        this.plans = plans;
        this.subscribers = subscribers;
        this.forbidden = forbidden;
    }

    /**
     * The open action items, with the cluster counts.
     *
     * @param items ordered by how much they block, most first
     */
    public record Agenda(Standings standings, List<Matter> matters) {
        public Agenda {
            matters = List.copyOf(matters);
        }
    }

    /**
     * Returns the open action items.
     *
     * @param isVisible selects the clusters that are counted, for users who may not see all of them
     */
    @Transactional
    public Agenda agenda(Predicate<ClusterName> seen) {
        Roster roster = reports.roster();
        Situation situation = reports.situation(roster);
        Followers followers = new Followers(roster, situation);
        RunMatters ofRuns = new RunMatters(roster, followers);
        List<Withheld> withheld = Admission.decide(roster, situation).stream()
                .filter(Withheld.class::isInstance)
                .map(Withheld.class::cast)
                .toList();
        Map<String, String> unreadable = forbidden.describeAll();
        List<Matter> matters = Stream.of(
                        runs.listActive().stream()
                                .flatMap(run -> ofRuns.of(run, runs.isAwaitingAnswer(run), runs.findRequest(run)).stream()),
                        roster.members().stream()
                                .filter(member -> situation.of(member).phase() == Phase.ROLLED_BACK)
                                .flatMap(member -> runs.findLatest(member.cluster()).stream())
                                .flatMap(run -> ofRuns.of(run, false, Optional.empty()).stream()),
                        new PlanMatters(plans.findPlannedClusters(), followers).of(roster, situation),
                        new ProgramMatters(roster, situation, followers).of(withheld),
                        subscribers.listReports().stream()
                                .flatMap(report ->
                                        ofSubscriber(report, Optional.ofNullable(unreadable.get(report.receiver())))
                                                .stream()))
                .flatMap(found -> found)
                .sorted(Comparator.comparing(Matter::heldUp).reversed().thenComparing(Matter::kind))
                .toList();
        return new Agenda(
                Standings.of(roster.members().stream()
                        .filter(member -> seen.test(member.cluster()))
                        .map(situation::of)
                        .toList()),
                matters);
    }

    private static Optional<Matter> ofSubscriber(SubscriberReport report, Optional<String> unreadable) {
        return Optional.of(report)
                .filter(one -> one.attempts() > 0 || unreadable.isPresent())
                .map(one -> new Matter(
                        Kind.WEBHOOK,
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        "Repair the receiver " + one.receiver(),
                        unreadable.orElse(one.backlog() + " messages wait, and the last one failed: " + one.reason()),
                        "./convoy get subscribers",
                        one.oldest(),
                        HeldUp.NOTHING));
    }
}
