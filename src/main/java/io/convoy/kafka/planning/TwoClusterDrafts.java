package io.convoy.kafka.planning;

import io.convoy.base.DurationText;
import io.convoy.inventory.model.Plurals;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.Cutover;
import io.convoy.kafka.config.Retirements;
import io.convoy.kafka.sharedcluster.KafkaFacts;
import io.convoy.kafka.sharedcluster.KafkaOverview;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.kafka.twoclusters.TwoClusterMigration.Seen;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.GeneralStep.Gate;
import io.convoy.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.GeneralStep.Webhook;
import io.convoy.plan.model.Step;
import io.convoy.plan.model.StepDraft;
import io.convoy.plan.model.TwoClusterStep.AwaitQuiet;
import io.convoy.plan.model.TwoClusterStep.AwaitWrites;
import io.convoy.plan.model.TwoClusterStep.CopyAccess;
import io.convoy.plan.model.TwoClusterStep.FoundCluster;
import io.convoy.plan.model.TwoClusterStep.LeaveGroups;
import io.convoy.plan.model.TwoClusterStep.MakeTopics;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Builds the steps and the plan structure that the drain-out and MirrorMaker strategies share. */
record TwoClusterDrafts(TwoClusterMigration move) {

    static final Duration LOOK = Duration.ofSeconds(10);
    static final Duration PER_NODE = Duration.ofMinutes(1);
    static final Duration PEOPLE = Duration.ofMinutes(15);
    static final Duration PEOPLE_AT_MOST = Duration.ofDays(7);
    private static final Duration DEFAULT_QUIET = Duration.ofMinutes(10);

    private static final int TOPICS_A_SECOND = 20;

    ChangePlan plan(String fleet, String strategy, String summary, List<Finding> findings, List<StepDraft> steps) {
        ChangePlan plan = new ChangePlan(
                fleet,
                move.nodes().cluster().name(),
                strategy,
                summary,
                findings,
                KafkaFacts.of(move),
                StepDraft.assignIds(steps));
        return plan.withOverview(KafkaOverview.of(move.nodes(), move.seen().map(Seen::view)));
    }

    private String source() {
        return move.source();
    }

    private String target() {
        return move.destination();
    }

    StepDraft provision() {
        ProvisionNodes step = Founding.brokers(move);
        return StepDraft.of(
                        "provision",
                        "provision-" + target(),
                        "Start " + Plurals.format(move.numbered().size(), "broker") + " of " + target()
                                + " as a separate cluster",
                        step,
                        PER_NODE.multipliedBy(Math.max(1, move.numbered().size())))
                .withReason("Its own cluster id and controllers keep it separate from the source: neither"
                        + " can harm the other.")
                .undoneBy(Retirements.ofSecondCluster(step, move.nodes().target()), "The new brokers are deleted.");
    }

    StepDraft found() {
        return StepDraft.of(
                        "provision",
                        "found-" + target(),
                        "Check the cluster in " + target() + " and its settings",
                        new FoundCluster(
                                target(),
                                Founding.clusterId(move),
                                move.brokers(),
                                Optional.of(Founding.plannedDifferences(move))),
                        PER_NODE)
                .withReason("Convoy must not mistake another cluster at these addresses for the new one, nor copy data to"
                        + " brokers whose settings would lose it or open access to it.")
                .notUndone("This step changes nothing.");
    }

    /** Returns how long a cluster must receive no records before its producers count as gone. */
    Duration quietTime() {
        return move.nodes()
                .cluster()
                .target()
                .map(MigrationTarget::clients)
                .flatMap(MigrationTarget.ClientConstraints::quiet)
                .orElse(DEFAULT_QUIET);
    }

    StepDraft topics(String phase, String word, String why) {
        return topics(
                phase,
                word,
                "Create the topics of " + source() + " in " + target(),
                new MakeTopics(source(), target()),
                why);
    }

    StepDraft topics(String phase, String word, String title, MakeTopics step, String why) {
        return StepDraft.of(
                        phase,
                        word,
                        title,
                        step,
                        Duration.ofSeconds(10 + move.topics().size() / TOPICS_A_SECOND))
                .withReason(why);
    }

    StepDraft access() {
        return StepDraft.of(
                        "topics",
                        "copy-access",
                        "Copy ACLs and quotas from " + source() + " to " + target(),
                        new CopyAccess(source(), target()),
                        LOOK)
                .withTimeLimit(PEOPLE_AT_MOST)
                .withReason("Clients would be refused in " + target() + ", or could do there what they may not do here.")
                .notUndone("They belong to " + target() + " and go with its brokers.");
    }

    StepDraft producersGo() {
        return StepDraft.of(
                        "producers",
                        "switch-producers",
                        "Move producers from " + source() + " to " + target(),
                        producers(source(), target()),
                        PEOPLE)
                .withTimeLimit(PEOPLE_AT_MOST);
    }

    /**
     * Returns the step that switches the producers: a webhook if the inventory names one for the cutover, and otherwise
     * a gate for the operator.
     */
    Step producers(String from, String to) {
        return move.nodes()
                .cluster()
                .target()
                .flatMap(target -> target.cutover())
                .flatMap(Cutover::webhook)
                .<Step>map(hook -> webhook(hook, from, to))
                .orElseGet(
                        () -> new Gate("Do all producers write to " + to + " only, and none of them to " + from + "?"));
    }

    private static Step webhook(MigrationTarget.Webhook hook, String from, String to) {
        return new Webhook(hook.url(), hook.secret(), "move producers from " + from + " to " + to);
    }

    StepDraft quiet() {
        return StepDraft.of(
                        "producers",
                        "quiet-" + source(),
                        "Check that no producer writes to " + source() + " any more",
                        new AwaitQuiet(source(), quietTime()),
                        quietTime().plus(LOOK))
                .withTimeLimit(quietTime().plusDays(1))
                .withReason("A forgotten producer would write records that no consumer reads, and fail when"
                        + " the source stops.")
                .notUndone("This step changes nothing.");
    }

    StepDraft arriving() {
        return StepDraft.of(
                        "producers",
                        "arriving-" + target(),
                        "Check that records arrive in " + target(),
                        new AwaitWrites(target()),
                        LOOK)
                .withTimeLimit(Duration.ofDays(1))
                .withReason("Stopped producers write nothing to the old cluster either. Only this step shows that they"
                        + " write to the new one.")
                .notUndone("This step changes nothing.");
    }

    StepDraft pointOfNoReturn(String statement, String why) {
        return StepDraft.of(
                        "point of no return",
                        "point-of-no-return",
                        "Give up the rollback to " + source(),
                        new PointOfNoReturn(statement),
                        PEOPLE)
                .withReason(why)
                .notUndone("This is the point of no return.")
                .withTimeLimit(PEOPLE_AT_MOST);
    }

    StepDraft leave() {
        return StepDraft.of(
                        "retirement",
                        "leave-" + source(),
                        "Check that no group reads in " + source() + " any more",
                        new LeaveGroups(source()),
                        PEOPLE)
                .withTimeLimit(PEOPLE_AT_MOST)
                .withReason("A consumer that still polls " + source() + " would fail when it stops.")
                .notUndone("This step changes nothing.");
    }

    StepDraft retire() {
        return StepDraft.of(
                        "retirement",
                        "retire-" + source(),
                        "Stop the brokers of " + source(),
                        Retirements.ofOldBrokers(
                                move.nodes(),
                                move.nodes().sources(),
                                move.sourceBroker(),
                                move.seen().map(Seen::view)),
                        PER_NODE)
                .withReason("Right before they stop, Convoy checks again that no topic is hidden from it,"
                        + " that none has grown for "
                        + DurationText.format(quietTime())
                        + " (target.clientsQuiet), and that the last records have been read or"
                        + " copied. It cannot see a producer that writes more rarely.")
                .notUndone("The point of no return has been passed.");
    }
}
