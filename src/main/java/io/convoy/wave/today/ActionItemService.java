package io.convoy.wave.today;

import io.convoy.base.ClusterName;
import io.convoy.base.DurationText;
import io.convoy.database.DatabaseClock;
import io.convoy.execution.engine.RunService;
import io.convoy.hooks.subscriptions.ForbiddenSubscribers;
import io.convoy.hooks.subscriptions.SubscriberReport;
import io.convoy.hooks.subscriptions.Subscribers;
import io.convoy.plan.review.PlanService;
import io.convoy.program.decide.AdmissionDecision.Withheld;
import io.convoy.program.decide.ClusterAdmission;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.decide.ProgramSituation;
import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.today.ActionItem.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects everything that currently needs an operator's action.
 *
 * <p>The items come from runs, missing or unapproved plans, clusters that the scheduling rules keep from starting
 * (withheld clusters), a wrong clock and failing webhook subscribers. The roster lists the scheduled clusters, and the
 * situation is a snapshot of their progress.
 */
@ApplicationScoped
public class ActionItemService {

    private final WaveReports reports;
    private final RunService runs;
    private final PlanService plans;
    private final Subscribers subscribers;
    private final ForbiddenSubscribers forbiddenSubscribers;
    private final DatabaseClock clock;

    ActionItemService(
            WaveReports reports,
            RunService runs,
            PlanService plans,
            Subscribers subscribers,
            ForbiddenSubscribers forbiddenSubscribers,
            DatabaseClock clock) {
        this.reports = reports;
        this.runs = runs;
        this.plans = plans;
        this.subscribers = subscribers;
        this.forbiddenSubscribers = forbiddenSubscribers;
        this.clock = clock;
    }

    /**
     * The open action items, with the number of clusters in each migration state.
     *
     * @param items ordered by the number of clusters that wait for each item, highest first
     */
    public record ActionItemList(Standings clusterCounts, List<ActionItem> items) {
        public ActionItemList {
            items = List.copyOf(items);
        }
    }

    /**
     * Returns the open action items.
     *
     * @param isVisible selects the clusters that are counted, for users who may not see all of them
     */
    @Transactional
    public ActionItemList listActionItems(Predicate<ClusterName> isVisible) {
        ProgramRoster roster = reports.currentRoster();
        ProgramSituation situation = reports.readSituation(roster);
        ClusterDependencyGraph dependencyGraph = new ClusterDependencyGraph(roster, situation);
        RunActionItems runItems = new RunActionItems(roster, dependencyGraph);
        List<Withheld> withheld = ClusterAdmission.decideAll(roster, situation).stream()
                .filter(Withheld.class::isInstance)
                .map(Withheld.class::cast)
                .toList();
        Map<String, String> secretProblems = forbiddenSubscribers.describeAll();
        List<ActionItem> items = Stream.of(
                        runs.listActive().stream()
                                .flatMap(run ->
                                        runItems
                                                .findItem(run, runs.isAwaitingAnswer(run), runs.findRequest(run))
                                                .stream()),
                        roster.members().stream()
                                .filter(member -> situation.progressOf(member).phase() == Phase.ROLLED_BACK)
                                .flatMap(member -> runs.findLatest(member.cluster()).stream())
                                .flatMap(run -> runItems.findItem(run, false, Optional.empty()).stream()),
                        new PlanActionItems(plans.findPlannedClusters(), dependencyGraph).listItems(roster, situation),
                        new ProgramActionItems(roster, situation, dependencyGraph).listItems(withheld),
                        findClockItem(clock.localClockOffset()).stream(),
                        subscribers.listReports().stream()
                                .flatMap(report ->
                                        findSubscriberItem(
                                                report, Optional.ofNullable(secretProblems.get(report.receiver())))
                                                .stream()))
                .flatMap(stream -> stream)
                .sorted(Comparator.comparing(ActionItem::blockedWork).reversed().thenComparing(ActionItem::kind))
                .toList();
        return new ActionItemList(
                Standings.of(roster.members().stream()
                        .filter(member -> isVisible.test(member.cluster()))
                        .map(situation::progressOf)
                        .toList()),
                items);
    }

    /**
     * Returns an item for a webhook receiver whose last delivery failed, or that has a problem with a secret reference.
     */
    private static Optional<ActionItem> findSubscriberItem(SubscriberReport report, Optional<String> secretProblem) {
        return Optional.of(report)
                .filter(subscriber -> subscriber.attempts() > 0 || secretProblem.isPresent())
                .map(subscriber -> new ActionItem(
                        Kind.WEBHOOK,
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        "Repair the receiver " + subscriber.receiver(),
                        secretProblem.orElse(subscriber.backlog() + " messages wait, and the last one failed: "
                                + subscriber.reason()),
                        "./convoy get subscribers",
                        subscriber.oldest(),
                        BlockedWork.NONE));
    }

    /** Reports that the instance which answers the request runs no scheduled work, because its clock is wrong. */
    static Optional<ActionItem> findClockItem(Duration localClockOffset) {
        return Optional.of(localClockOffset.abs())
                .filter(offset -> offset.compareTo(DatabaseClock.MAX_LOCAL_OFFSET) >= 0)
                .map(offset -> new ActionItem(
                        Kind.PROGRAM,
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        "Synchronise the clocks of Convoy's machine and its database",
                        "They differ by " + DurationText.format(offset)
                                + ", so this instance does not start or continue runs",
                        "./convoy status",
                        Optional.empty(),
                        BlockedWork.NONE));
    }
}
