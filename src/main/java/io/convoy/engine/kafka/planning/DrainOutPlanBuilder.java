package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.measurements.MeasurementSteps;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.applications.Application;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.plan.model.TwoClusterStep.DrainTopics;
import io.convoy.migration.plan.model.TwoClusterStep.DropTopics;
import io.convoy.migration.plan.model.TwoClusterStep.ReadBoth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the plan of the drain-out strategy, which copies no records. Consumers read both the old and the new cluster,
 * producers switch to the new one, and the old one is retired once every group has read it to the end.
 *
 * <p>The arguments of {@code StepDraft.of} are the phase, the step's id, its title, its action and its expected
 * duration; {@code undoneBy} gives the action for a rollback. A {@code Gate} is a question that an operator must
 * confirm. Findings are notes and warnings for the plan's reviewer.
 */
public final class DrainOutPlanBuilder {

    public static final String STRATEGY = "kafka-drain-out";

    private static final Duration EXPECTED_DRAIN_TIME = Duration.ofMinutes(10);
    private static final Duration DRAIN_TIMEOUT = Duration.ofDays(14);

    private final TwoClusterMigration migration;
    private final TwoClusterSteps commonSteps;
    private final ApplicationSteps applications;
    private final OrderedSwitchSteps orderedSwitch;
    private final String source;
    private final String target;

    private DrainOutPlanBuilder(TwoClusterMigration migration, List<Application> declared) {
        this.migration = migration;
        this.commonSteps = new TwoClusterSteps(migration);
        this.applications = new ApplicationSteps(migration, Optional.empty(), declared);
        this.orderedSwitch = new OrderedSwitchSteps(migration, Optional.empty());
        this.source = migration.source();
        this.target = migration.destination();
    }

    public static ChangePlan build(String fleet, TwoClusterMigration migration) {
        return build(fleet, migration, List.of());
    }

    public static ChangePlan build(String fleet, TwoClusterMigration migration, List<Application> applications) {
        DrainOutPlanBuilder builder = new DrainOutPlanBuilder(migration, applications);
        return builder.commonSteps.buildPlan(fleet, STRATEGY, builder.summary(), builder.findings(), builder.steps());
    }

    private String summary() {
        return target
                + (migration.isIntoExisting()
                        ? " is an existing cluster that gets"
                        : " becomes a separate cluster with")
                + " the topics of " + source
                + ". Consumers read both clusters, then producers write to the new one, and " + source
                + " is given up when every group has read every partition to its end. No record is copied."
                + (applications.isEmpty() && !orderedSwitch.ordersAllTopics()
                        ? " The order of records is kept before and after the switch but not across it."
                        : "")
                + " Offsets start again, and records that have been read stay behind with " + source + ".";
    }

    private List<Finding> findings() {
        List<Finding> findings = new ArrayList<>(TwoClusterFindings.forAllStrategies(migration));
        findings.addAll(TwoClusterFindings.forDrainOut(migration));
        findings.addAll(applications.isEmpty() ? List.of(orderedSwitch.describeOrder()) : applications.listFindings());
        findings.add(new Finding(
                Severity.NOTE,
                "start offsets",
                "From the first request to clients on, Convoy commits the earliest offset wherever an idle group lacks one, in both clusters.",
                "Give its login Read on the groups."));
        findings.add(new Finding(
                Severity.NOTE,
                "transactions",
                "A transaction cannot span two clusters: one that reads in " + source + " cannot write in " + target
                        + ", so exactly-once processing starts again there.",
                "Let such applications finish with " + source + " before they move."));
        return findings;
    }

    private List<StepDraft> steps() {
        MeasurementSteps measurements = MeasurementSteps.ofTwoClusters(source, target);
        ServiceSteps services = new ServiceSteps(migration, Optional.empty());
        List<StepDraft> steps = new ArrayList<>(commonSteps.destinationSteps(commonSteps
                .createTopicsStep(
                        "topics",
                        "make-topics",
                        "A consumer that subscribes to a missing topic would notice its creation only after"
                                + " minutes.")
                .undoneBy(
                        new DropTopics(source, target),
                        "Topics are deleted if they are empty or read to their end. Records written there"
                                + " meanwhile are gone from the log then.")));
        steps.addAll(List.of(commonSteps.copyAccessStep(), measurements.measureBefore("topics")));
        steps.addAll(services.startConnect());
        steps.addAll(applications.isEmpty() ? commonCutoverSteps() : List.of(applications.moveAll()));
        steps.addAll(List.of(
                commonSteps.awaitQuietStep(),
                commonSteps.awaitWritesStep(),
                drainStep(),
                measurements.measureAfter("drain"),
                commonSteps.pointOfNoReturnStep(
                        migration.keepsSource()
                                ? "From here on the consumers leave " + source + ", which keeps its data."
                                : "From here on the brokers of " + source
                                        + (commonSteps.findKeepOldData().isPresent()
                                                ? " are stopped. They keep their data."
                                                : " are stopped and their data is deleted."),
                        "The groups have read their topics to the end, but reading them again needs " + source + ".")));
        steps.addAll(services.stopDrainedConnect());
        steps.addAll(services.moveRegistries("retirement"));
        steps.addAll(List.of(commonSteps.awaitNoGroupsStep(), commonSteps.retireSourceStep()));
        return steps;
    }

    private List<StepDraft> commonCutoverSteps() {
        List<StepDraft> steps = new ArrayList<>(List.of(
                addConsumersStep(),
                checkConsumersStep(),
                commonSteps
                        .createTopicsStep(
                                "producers",
                                "make-new-topics",
                                "Topics that were created in " + source + " meanwhile would be missing for producers.")
                        .notUndone("They are deleted with the others.")));
        steps.addAll(orderedSwitch.moveProducers(moveProducersStep()));
        return steps;
    }

    private StepDraft addConsumersStep() {
        return StepDraft.of(
                        "consumers",
                        "consumers-read-both",
                        "Consumers read " + source + " and " + target,
                        new Gate("Does every consumer read " + source + " and " + target + ", under the same group?"),
                        TwoClusterSteps.OPERATOR_DURATION)
                .withTimeLimit(TwoClusterSteps.OPERATOR_TIMEOUT)
                .withReason("A consumer that moves after the producers would miss their new records, or get them late.")
                .undoneBy(
                        new Gate("Does every consumer read " + source + " only?"),
                        "The consumers leave " + target + ", which is about to be deleted.");
    }

    private StepDraft checkConsumersStep() {
        return StepDraft.of(
                        "consumers",
                        "read-both",
                        "Check that every group reads both clusters",
                        new ReadBoth(source, target),
                        TwoClusterSteps.CHECK_DURATION)
                .withTimeLimit(Duration.ofDays(1))
                .withReason("A forgotten group would read nothing after the switch.")
                .undoneBy(
                        new DrainTopics(target, commonSteps.quietTime()),
                        "Records that producers have sent there are read to the end before any consumer leaves.");
    }

    private StepDraft moveProducersStep() {
        return commonSteps
                .switchProducersStep()
                .withReason("Consumers can finish the source only when no new records arrive there.")
                .undoneBy(
                        commonSteps.producerSwitchAction(target, source),
                        "The producers write to " + source + " again; consumers still read both.");
    }

    private StepDraft drainStep() {
        return StepDraft.of(
                        "drain",
                        "drain-" + source,
                        "Wait until every group has read " + source + " to its end",
                        new DrainTopics(source, commonSteps.quietTime()),
                        EXPECTED_DRAIN_TIME)
                .withTimeLimit(DRAIN_TIMEOUT)
                .withReason("A group would lose the records that it has not read when the source is deleted.")
                .notUndone("This step changes nothing.");
    }
}
