package io.convoy.engine.kafka.planning;

import io.convoy.common.base.DurationText;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.measurements.MeasurementSteps;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.twoclusters.MirrorSettings;
import io.convoy.engine.kafka.twoclusters.RecordSizeLimit;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration.SourceState;
import io.convoy.inventory.applications.Application;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.plan.model.TwoClusterStep.LeaveGroups;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import io.convoy.migration.plan.model.TwoClusterStep.ReadThere;
import io.convoy.migration.plan.model.TwoClusterStep.TranslateGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the plan of the MirrorMaker strategy. MirrorMaker copies records and offsets to a second cluster, consumers
 * switch to it, then producers, and the source is deleted once its last record is copied.
 *
 * <p>The arguments of {@code StepDraft.of} are the phase, the step's id, its title, its action and its expected
 * duration; {@code undoneBy} gives the action for a rollback. A {@code Gate} is a question that an operator must
 * confirm. Findings are notes and warnings for the plan's reviewer.
 */
public final class MirrorMakerPlanBuilder {

    public static final String STRATEGY = "kafka-mirror-maker";

    private static final String TIMESTAMP_TYPE = "message.timestamp.type";
    private static final Duration UNKNOWN_SIZE_TIMEOUT = Duration.ofDays(14);
    private static final Duration TRANSLATION_INTERVAL = Duration.ofSeconds(1);

    private final TwoClusterMigration migration;
    private final TwoClusterSteps commonSteps;
    private final MirrorSettings mirror;
    private final MirrorWorkerSizing workers;
    private final ServiceSteps services;
    private final ApplicationSteps applications;
    private final OrderedSwitchSteps orderedSwitch;
    private final String source;
    private final String target;

    private MirrorMakerPlanBuilder(TwoClusterMigration migration, List<Application> declared) {
        this.migration = migration;
        this.commonSteps = new TwoClusterSteps(migration);
        this.mirror = new MirrorSettings(migration);
        this.workers = MirrorWorkerSizing.of(mirror);
        this.services = new ServiceSteps(migration, Optional.of(mirror.prefix()));
        this.applications = new ApplicationSteps(migration, Optional.of(mirror.prefix()), declared);
        this.orderedSwitch = new OrderedSwitchSteps(migration, Optional.of(mirror.prefix()));
        this.source = migration.source();
        this.target = migration.destination();
    }

    public static ChangePlan build(String fleet, TwoClusterMigration migration) {
        return build(fleet, migration, List.of());
    }

    public static ChangePlan build(String fleet, TwoClusterMigration migration, List<Application> applications) {
        MirrorMakerPlanBuilder builder = new MirrorMakerPlanBuilder(migration, applications);
        return builder.commonSteps.buildPlan(fleet, STRATEGY, builder.summary(), builder.findings(), builder.steps());
    }

    private String summary() {
        return target + (migration.isIntoExisting() ? " is an existing" : " becomes a separate")
                + " cluster, to which MirrorMaker copies the topics of " + source
                + (mirror.prefix().isEmpty() ? "" : " as " + mirror.prefix() + "…")
                + ". Consumers move first, each group to its next record, then producers, and "
                + (migration.keepsSource() ? "the move ends" : "the source is deleted") + " when"
                + " its last record is copied. Transactions do not arrive as a whole.";
    }

    private List<Finding> findings() {
        List<Finding> findings = new ArrayList<>(TwoClusterFindings.forAllStrategies(migration));
        findings.addAll(applications.isEmpty() ? List.of(orderedSwitch.describeOrder()) : applications.listFindings());
        findings.add(new Finding(
                Severity.WARNING,
                "exactly once",
                "If MirrorMaker dies, consumers without isolation.level=read_committed get some copies twice."
                        + (migration.topics().stream().anyMatch(TopicDefinition::isCompacted)
                                ? " In a compacted topic, the surplus copies can come before earlier records."
                                : "")
                        + " A consumer may see part of a source's transaction. Groups continue at exactly their next"
                        + " record, unless compaction has removed the records around it.",
                "Set isolation.level=read_committed in every consumer before it moves."));
        findings.addAll(TwoClusterFindings.forMirrorMaker(migration));
        findings.addAll(CompressionFindings.of(migration));
        timestampFinding().ifPresent(findings::add);
        retentionFinding().ifPresent(findings::add);

        findings.addAll(migration.isIntoExisting() ? workers.findingsForOwnMachines() : workers.findings());
        workers.findShortTombstoneRetention(migration.topics()).ifPresent(findings::add);
        if (!mirror.listRequiredSecrets().isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "MirrorMaker",
                    "It reads its logins for the clusters from its own machine; this plan does not contain them.",
                    "Before it starts, provide there, without a trailing newline: "
                            + String.join(", ", mirror.listRequiredSecrets()) + "."));
        }
        return findings;
    }

    private List<StepDraft> steps() {
        List<StepDraft> steps = new ArrayList<>();
        steps.addAll(commonSteps.destinationSteps(commonSteps
                .createTopicsStep(
                        "topics",
                        "make-topics",
                        "Create the topics of " + source + " in " + target,
                        makeTopicsStep(withSizeLimit(MirrorSettings.timestampPreservingSettings())),
                        "MirrorMaker would create them all with the same replication factor, and"
                                + " producers need the original one. For now they use CreateTime and have no"
                                + " limits on timestamps, so that copies keep the time of their originals.")
                .notUndone("They hold only copies and are deleted with their brokers.")));
        steps.add(commonSteps.copyAccessStep());
        MeasurementSteps measurements = MeasurementSteps.ofTwoClusters(source, target);
        steps.add(measurements.measureBefore("topics"));
        steps.addAll(mirroringSteps());
        if (applications.isEmpty()) {
            steps.addAll(services.stopConnectWithConsumers());
            steps.addAll(consumerStopSteps());
            steps.addAll(orderedSwitch.awaitStreamsState());
            steps.addAll(services.startConnect());
            steps.addAll(consumerStartSteps());
        } else {

            steps.add(applications.moveReaders());
        }
        steps.addAll(pointOfNoReturnSteps());
        steps.addAll(services.moveRegistries("producers"));
        steps.addAll(producerPreparationSteps());
        steps.addAll(
                applications.isEmpty()
                        ? orderedSwitch.moveProducers(switchProducersStep())
                        : List.of(applications.moveAll()));
        steps.addAll(producerCheckSteps());
        steps.add(measurements.measureAfter("producers"));
        steps.addAll(retirementSteps());
        steps.addAll(commonSteps.mirrorCleanupSteps());
        return steps;
    }

    /**
     * Builds the step that creates the topics in the new cluster or updates their settings. If MirrorMaker prefixes
     * topic names, {@code settingOverrides} is ignored. Prefixed topics receive only mirrored records, so they always
     * get the settings that preserve the original timestamps.
     */
    private MakeTopics makeTopicsStep(Map<String, String> settingOverrides) {
        return mirror.prefix().isEmpty()
                ? new MakeTopics(
                        source,
                        target,
                        Optional.of(settingOverrides).filter(settings -> !settings.isEmpty()),
                        Optional.empty())
                : new MakeTopics(
                        source,
                        target,
                        Optional.of(withSizeLimit(MirrorSettings.timestampPreservingSettings())),
                        Optional.of(mirror.prefix()));
    }

    private Map<String, String> withSizeLimit(Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>(settings);
        RecordSizeLimit.find(migration).ifPresent(limit -> all.put(RecordSizeLimit.KEY, limit));
        return all;
    }

    /** A segment expires by its latest timestamp, and MirrorMaker's transaction markers have the time of the copy. */
    private Optional<Finding> retentionFinding() {
        return migration.topics().stream()
                .flatMap(topic -> topic.findRetention().stream())
                .max(Comparator.naturalOrder())
                .map(
                        longest -> new Finding(
                                Severity.WARNING,
                                "retention",
                                "Copies restart their retention, so records stay in " + target
                                        + " for up to twice retention.ms. That lasts for up to "
                                        + DurationText.format(longest) + " after the first copy.",
                                "Provide up to twice the disk space for these topics. Where records have a deadline for deletion, use kafka-delete-records.sh after the move."));
    }

    private Optional<Finding> timestampFinding() {
        List<String> topics = migration.topics().stream()
                .filter(topic -> "LogAppendTime".equals(topic.settings().get(TIMESTAMP_TYPE)))
                .map(TopicDefinition::name)
                .toList();
        return topics.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Severity.WARNING,
                        "timestamps",
                        "These topics use LogAppendTime: " + MigrationBlocker.abbreviateList(topics)
                                + ". Copies keep their timestamps until the producers' switch begins;"
                                + " later ones get the time of the copy. So does a topic that is created"
                                + " during the move, if LogAppendTime is the brokers' default.",
                        "Move the producers soon after the point of no return."));
    }

    private List<StepDraft> mirroringSteps() {
        return List.of(
                StepDraft.of(
                                "mirror",
                                "start-mirror",
                                "Start MirrorMaker",
                                mirror.startStep(),
                                TwoClusterSteps.DURATION_PER_NODE)
                        .withReason("It copies records, in one direction only.")
                        .undoneBy(mirror.stopStep(), "Copying stops; the source is not affected."),
                StepDraft.of(
                                "mirror",
                                "mirror-topics",
                                "Wait until nearly all records are copied",
                                new MirrorTopics(source, target, MirrorTopics.NOTED_ENDS),
                                workers.estimateCopyTime())
                        .withTimeLimit(
                                migration.refusedCalls().contains(OptionalCall.LOG_DIRS)
                                        ? UNKNOWN_SIZE_TIMEOUT
                                        : StepDraft.defaultLimit(workers.estimateCopyTime()))
                        .withReason("Consumers that move earlier would find fewer records than they have already read.")
                        .notUndone("This step changes nothing."),
                StepDraft.of(
                                "mirror",
                                "follow-groups",
                                "Rehearse the translation of every group's offsets",
                                new TranslateGroups(source, target, mirror.prefix(), Duration.ZERO),
                                TwoClusterSteps.DURATION_PER_NODE)
                        .withTimeLimit(Duration.ofDays(1))
                        .withReason("An obstacle is found while the consumers still run.")
                        .notUndone("This step changes nothing."));
    }

    private List<StepDraft> consumerStopSteps() {

        return List.of(
                StepDraft.of(
                                "consumers",
                                "stop-consumers",
                                "Stop consumers in " + source,
                                new Gate("Have all consumers committed and stopped in " + source + "? They start in "
                                        + target + " when their offsets are there."),
                                TwoClusterSteps.OPERATOR_DURATION)
                        .withTimeLimit(TwoClusterSteps.OPERATOR_TIMEOUT)
                        .withReason("A group that still reads would be ahead of the offsets that it gets in " + target
                                + ".")
                        .undoneBy(
                                new Gate("Do all consumers read in " + source + " again?"),
                                "They continue at their committed offsets."),
                StepDraft.of(
                                "consumers",
                                "stopped-" + source,
                                "Check that no group reads in " + source + " any more",
                                new LeaveGroups(source),
                                TwoClusterSteps.CHECK_DURATION)
                        .withTimeLimit(Duration.ofDays(1))
                        .withReason("A forgotten group would keep reading from a cluster that gets no new records.")
                        .notUndone("This step changes nothing."),
                translationStep());
    }

    private StepDraft translationStep() {
        TranslateGroups translation = new TranslateGroups(source, target, mirror.prefix(), TRANSLATION_INTERVAL);
        return StepDraft.of(
                        "consumers",
                        "translate-groups",
                        "Give every group its offsets in " + target,
                        translation,
                        TwoClusterSteps.CHECK_DURATION)
                .withTimeLimit(Duration.ofDays(1))
                .withReason("A group without offsets would start at the end and miss records, or at the beginning"
                        + " and read all of them again.")
                .undoneBy(
                        translation,
                        "Groups continue in " + source + " after the last record that they read in " + target
                                + ". If clients have written there, they keep their old offsets and repeat that work.");
    }

    private List<StepDraft> consumerStartSteps() {
        return List.of(
                StepDraft.of(
                                "consumers",
                                "start-consumers",
                                "Start consumers in " + target,
                                new Gate("Do all consumers read in " + target
                                        + (mirror.prefix().isEmpty()
                                                ? "?"
                                                : ", topics with and without " + mirror.prefix()
                                                        + " before their names?")),
                                TwoClusterSteps.OPERATOR_DURATION)
                        .withTimeLimit(TwoClusterSteps.OPERATOR_TIMEOUT)
                        .withReason("From now on they read the copies.")
                        .undoneBy(
                                new Gate("Have all consumers stopped in " + target + "?"),
                                "They stop reading the" + " copies."),
                StepDraft.of(
                                "consumers",
                                "read-there",
                                "Check that every group reads in " + target,
                                new ReadThere(source, target, mirror.prefix(), listActiveGroups()),
                                TwoClusterSteps.CHECK_DURATION)
                        .withTimeLimit(Duration.ofDays(1))
                        .withReason("A forgotten group would read nothing after the producers' switch.")
                        .notUndone("This step changes nothing."));
    }

    private List<String> listActiveGroups() {
        return migration
                .sourceState()
                .map(SourceState::consumption)
                .map(ConsumptionSnapshot::groups)
                .orElse(List.of())
                .stream()
                .filter(GroupState::hasMembers)
                .map(GroupState::name)
                .toList();
    }

    private List<StepDraft> pointOfNoReturnSteps() {
        return List.of(
                StepDraft.of(
                                "producers",
                                "still-mirroring",
                                "Check that MirrorMaker still copies everything",
                                new MirrorTopics(source, target, MirrorTopics.NOTED_ENDS),
                                TwoClusterSteps.CHECK_DURATION)
                        .withTimeLimit(Duration.ofDays(1))
                        .withReason("After the point of no return a part of it that has given up would hold up the last"
                                + " records.")
                        .notUndone("This step changes nothing."),
                commonSteps.pointOfNoReturnStep(
                        "From here on producers may write to " + target + ", and " + source + " does not get it.",
                        "MirrorMaker copies in one direction only."));
    }

    private List<StepDraft> producerPreparationSteps() {
        return List.of(
                StepDraft.of(
                                "producers",
                                "mirror-before-switch",
                                "Check that MirrorMaker has kept up",
                                new MirrorTopics(source, target, MirrorTopics.NOTED_ENDS),
                                TwoClusterSteps.CHECK_DURATION)
                        .withTimeLimit(Duration.ofDays(1))
                        .withReason("After the next step, copies to a LogAppendTime topic get the time at"
                                + " which they are copied.")
                        .notUndone("This step changes nothing."),
                commonSteps
                        .createTopicsStep(
                                "producers",
                                "set-timestamp-type",
                                "Give the topics in " + target + " the timestamp type of " + source,
                                makeTopicsStep(withSizeLimit(MirrorSettings.NO_TIMESTAMP_LIMITS)),
                                "Producers rely on it. Topics that were created in " + source
                                        + " meanwhile get their settings too.")
                        .notUndone("The point of no return has been passed."));
    }

    private StepDraft switchProducersStep() {
        return commonSteps
                .switchProducersStep()
                .withReason("Producers move last, because nothing copies their records back to " + source + ".")
                .notUndone("The point of no return has been passed.");
    }

    private List<StepDraft> producerCheckSteps() {
        return List.of(
                commonSteps.awaitQuietStep(),
                StepDraft.of(
                                "producers",
                                "mirror-last-records",
                                "Wait until the last record is copied",
                                new MirrorTopics(source, target, 0),
                                TwoClusterSteps.DURATION_PER_NODE)
                        .withReason("Records that have not been copied would be lost with " + source + ".")
                        .notUndone("This step changes nothing."),
                commonSteps
                        .createTopicsStep(
                                "producers",
                                "set-timestamp-limits",
                                "Give the topics in " + target + " the timestamp and size limits of " + source,
                                makeTopicsStep(Map.of()),
                                "Any earlier, they could have refused a copy. All other settings stay as they are.")
                        .notUndone("The point of no return has been passed."),
                commonSteps.awaitWritesStep());
    }

    private List<StepDraft> retirementSteps() {
        return List.of(
                commonSteps.awaitNoGroupsStep(),
                commonSteps.retireSourceStep(),
                StepDraft.of(
                                "retirement",
                                "stop-mirror",
                                "Stop MirrorMaker",
                                mirror.stopStep(),
                                TwoClusterSteps.DURATION_PER_NODE)
                        .withReason(
                                migration.keepsSource()
                                        ? "It runs until the last check, so that it copies late records too."
                                        : "It runs until " + source
                                                + " is gone, so that it copies late records too. It logs errors meanwhile.")
                        .notUndone("The point of no return has been passed."));
    }
}
