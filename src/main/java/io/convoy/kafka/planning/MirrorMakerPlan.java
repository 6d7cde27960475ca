package io.convoy.kafka.planning;

import io.convoy.kafka.measurements.MeasurementDrafts;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.ReadingView;
import io.convoy.kafka.model.TopicShape;
import io.convoy.kafka.twoclusters.MirrorSettings;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.kafka.twoclusters.TwoClusterMigration.Seen;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import io.convoy.plan.model.GeneralStep.Gate;
import io.convoy.plan.model.StepDraft;
import io.convoy.plan.model.TwoClusterStep.LeaveGroups;
import io.convoy.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.plan.model.TwoClusterStep.MirrorTopics;
import io.convoy.plan.model.TwoClusterStep.ReadThere;
import io.convoy.plan.model.TwoClusterStep.TranslateGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the plan of the MirrorMaker strategy. MirrorMaker copies records and offsets to a second cluster, consumers
 * switch to it, then producers, and the source is deleted once its last record is copied.
 */
public final class MirrorMakerPlan {

    public static final String STRATEGY = "kafka-mirror-maker";

    private static final long NEARLY = 1_000;

    private static final String TIMESTAMP_TYPE = "message.timestamp.type";
    /** The time for three cycles in which MirrorMaker writes the groups' offsets. */
    private static final Duration SETTLED = MirrorSettings.OFFSETS_EVERY.multipliedBy(3);

    private final TwoClusterMigration move;
    private final TwoClusterDrafts drafts;
    private final MirrorSettings mirror;
    private final MirrorWorkers workers;
    private final String source;
    private final String target;

    private MirrorMakerPlan(TwoClusterMigration move) {
        this.move = move;
        this.drafts = new TwoClusterDrafts(move);
        this.mirror = new MirrorSettings(move);
        this.workers = MirrorWorkers.of(mirror);
        this.source = move.source();
        this.target = move.destination();
    }

    public static ChangePlan of(String fleet, TwoClusterMigration move) {
        MirrorMakerPlan plan = new MirrorMakerPlan(move);
        return plan.drafts.plan(fleet, STRATEGY, plan.summary(), plan.findings(), plan.steps());
    }

    private String summary() {
        return target + " becomes a separate cluster, to which MirrorMaker copies the topics of " + source
                + (mirror.prefix().isEmpty() ? "" : " as " + mirror.prefix() + "…")
                + " and the offsets of its groups. Consumers move first, then producers, and the source is deleted when"
                + " its last record is copied. Some records may be read twice. The order of records is not"
                + " kept across the producers' switch, and transactions do not arrive as a whole.";
    }

    private List<Finding> findings() {
        List<Finding> findings = new ArrayList<>(TwoClusterFindings.common(move));
        findings.add(new Finding(
                Severity.WARNING,
                "order",
                "Order across the producers' switch is not kept: a key's new records may arrive in " + target
                        + " before its last ones from " + source + " have been copied.",
                "Approve only if no consumer needs this order; otherwise use kafka-shared-cluster."));
        findings.add(new Finding(
                Severity.WARNING,
                "exactly once",
                "If MirrorMaker dies, consumers without isolation.level=read_committed get some copies twice."
                        + " Offsets differ between the clusters: consumers get the"
                        + " last records that"
                        + " they read before their switch again, and may see part of a transaction.",
                "Consumers that cannot tolerate this must keep track of what they have processed."));
        timestampFinding().ifPresent(findings::add);
        findings.addAll(workers.findings());
        if (!mirror.needed().isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "MirrorMaker",
                    "It reads its logins for the clusters from its own machine; this plan does not contain them.",
                    "Before it starts, provide there, without a trailing newline: " + String.join(", ", mirror.needed())
                            + "."));
        }
        return findings;
    }

    private List<StepDraft> steps() {
        List<StepDraft> steps = new ArrayList<>();
        steps.add(drafts.provision());
        steps.add(drafts.found());
        steps.add(drafts.topics(
                        "topics",
                        "make-topics",
                        "Create the topics of " + source + " in " + target,
                        topics(keepingTimestamps()),
                        "MirrorMaker would create them all with the same replication factor, and"
                                + " producers need the original one. For now they use CreateTime and have no"
                                + " limits on timestamps, so that copies keep the time of their originals.")
                .notUndone("They hold only copies and are deleted with their brokers."));
        steps.add(drafts.access());
        MeasurementDrafts measurements = MeasurementDrafts.ofTwoClusters(source, target);
        steps.add(measurements.before("topics"));
        steps.addAll(mirroring());
        steps.addAll(consumers());
        steps.addAll(producers());
        steps.add(measurements.after("producers"));
        steps.addAll(retirement());
        return steps;
    }

    /**
     * Creates the step that creates or aligns the topics. Prefixed topics receive only copies, so they always preserve
     * the original timestamps.
     */
    private MakeTopics topics(Map<String, String> forCopies) {
        return mirror.prefix().isEmpty()
                ? new MakeTopics(
                        source,
                        target,
                        Optional.of(forCopies).filter(settings -> !settings.isEmpty()),
                        Optional.empty())
                : new MakeTopics(source, target, Optional.of(keepingTimestamps()), Optional.of(mirror.prefix()));
    }

    private static Map<String, String> keepingTimestamps() {
        Map<String, String> settings = new TreeMap<>(MirrorSettings.NO_TIMESTAMP_LIMITS);
        settings.put(TIMESTAMP_TYPE, "CreateTime");
        return settings;
    }

    private Optional<Finding> timestampFinding() {
        List<String> topics = move.topics().stream()
                .filter(topic -> "LogAppendTime".equals(topic.settings().get(TIMESTAMP_TYPE)))
                .map(TopicShape::name)
                .toList();
        return topics.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Severity.WARNING,
                        "timestamps",
                        "These topics use LogAppendTime: " + Objection.names(topics)
                                + ". Copies keep their timestamps until the producers' switch begins;"
                                + " later ones get the time of the copy. So does a topic that is created"
                                + " during the move, if LogAppendTime is the brokers' default.",
                        "Move the producers soon after the point of no return."));
    }

    private List<StepDraft> mirroring() {
        return List.of(
                StepDraft.of("mirror", "start-mirror", "Start MirrorMaker", mirror.start(), TwoClusterDrafts.PER_NODE)
                        .withReason("It copies records, topic configurations and the groups' offsets, in one"
                                + " direction only.")
                        .undoneBy(mirror.stop(), "Copying stops; the source is not affected."),
                StepDraft.of(
                                "mirror",
                                "mirror-topics",
                                "Wait until nearly all records are copied",
                                new MirrorTopics(source, target, NEARLY),
                                workers.copying())
                        .withReason("Consumers that move earlier would find fewer records than they have already read.")
                        .notUndone("This step changes nothing."),
                StepDraft.of(
                                "mirror",
                                "follow-groups",
                                "Check that MirrorMaker follows every group",
                                new TranslateGroups(source, target, mirror.prefix(), Duration.ZERO),
                                TwoClusterDrafts.PER_NODE)
                        .withTimeLimit(Duration.ofDays(1))
                        .withReason("MirrorMaker can only translate offsets that it has recorded while the group was"
                                + " running. Groups that stop too early get many records twice.")
                        .notUndone("This step changes nothing."));
    }

    private List<StepDraft> consumers() {
        return List.of(
                StepDraft.of(
                                "consumers",
                                "stop-consumers",
                                "Stop consumers in " + source,
                                new Gate("Have all consumers committed and stopped in " + source + "? They start in "
                                        + target + " when their offsets are there."),
                                TwoClusterDrafts.PEOPLE)
                        .withTimeLimit(TwoClusterDrafts.PEOPLE_AT_MOST)
                        .withReason("MirrorMaker writes offsets only for groups that have no member in " + target
                                + ", and a group that still reads would be ahead of them.")
                        .undoneBy(
                                new Gate("Do all consumers read in " + source + " again?"),
                                "They continue where they stopped, and process again the records that they had read in"
                                        + " " + target
                                        + "."),
                StepDraft.of(
                                "consumers",
                                "stopped-" + source,
                                "Check that no group reads in " + source + " any more",
                                new LeaveGroups(source),
                                TwoClusterDrafts.LOOK)
                        .withTimeLimit(Duration.ofDays(1))
                        .withReason("A forgotten group would keep reading from a cluster that gets no new records.")
                        .notUndone("This step changes nothing."),
                StepDraft.of(
                                "consumers",
                                "translate-groups",
                                "Check that every group has offsets in " + target,
                                new TranslateGroups(source, target, mirror.prefix(), SETTLED),
                                SETTLED.multipliedBy(2))
                        .withReason("A group without offsets would start at the end and miss records, or at the beginning"
                                + " and read all of them again.")
                        .notUndone("This step changes nothing."),
                StepDraft.of(
                                "consumers",
                                "start-consumers",
                                "Start consumers in " + target,
                                new Gate("Do all consumers read in " + target
                                        + (mirror.prefix().isEmpty()
                                                ? "?"
                                                : ", topics with and without " + mirror.prefix()
                                                        + " before their names?")),
                                TwoClusterDrafts.PEOPLE)
                        .withTimeLimit(TwoClusterDrafts.PEOPLE_AT_MOST)
                        .withReason("From now on they read the copies.")
                        .undoneBy(
                                new Gate("Have all consumers stopped in " + target + "?"),
                                "They stop reading the" + " copies."),
                StepDraft.of(
                                "consumers",
                                "read-there",
                                "Check that every group reads in " + target,
                                new ReadThere(source, target, mirror.prefix(), groups()),
                                TwoClusterDrafts.LOOK)
                        .withTimeLimit(Duration.ofDays(1))
                        .withReason("A forgotten group would read nothing after the producers' switch.")
                        .notUndone("This step changes nothing."));
    }

    private List<String> groups() {
        return move.seen().map(Seen::reading).map(ReadingView::groups).orElse(List.of()).stream()
                .filter(GroupState::isAtWork)
                .map(GroupState::name)
                .toList();
    }

    private List<StepDraft> producers() {
        return List.of(
                StepDraft.of(
                                "producers",
                                "still-mirroring",
                                "Check that MirrorMaker still copies everything",
                                new MirrorTopics(source, target, NEARLY),
                                TwoClusterDrafts.LOOK)
                        .withTimeLimit(Duration.ofDays(1))
                        .withReason("After the point of no return a part of it that has given up would hold up the last"
                                + " records.")
                        .notUndone("This step changes nothing."),
                drafts.pointOfNoReturn(
                        "From here on producers may write to " + target + ", and " + source + " does not get it.",
                        "MirrorMaker copies in one direction only."),
                StepDraft.of(
                                "producers",
                                "mirror-before-switch",
                                "Check that MirrorMaker has kept up",
                                new MirrorTopics(source, target, NEARLY),
                                TwoClusterDrafts.LOOK)
                        .withTimeLimit(Duration.ofDays(1))
                        .withReason("After the next step, copies to a LogAppendTime topic get the time at"
                                + " which they are copied.")
                        .notUndone("This step changes nothing."),
                drafts.topics(
                                "producers",
                                "set-timestamp-type",
                                "Give the topics in " + target + " the timestamp type of " + source,
                                topics(MirrorSettings.NO_TIMESTAMP_LIMITS),
                                "Producers rely on it. Topics that were created in " + source
                                        + " meanwhile get their settings too.")
                        .notUndone("The point of no return has been passed."),
                drafts.producersGo()
                        .withReason("Producers move last: until now every record was in both clusters.")
                        .notUndone("The point of no return has been passed."),
                drafts.quiet(),
                StepDraft.of(
                                "producers",
                                "mirror-last-records",
                                "Wait until the last record is copied",
                                new MirrorTopics(source, target, 0),
                                TwoClusterDrafts.PER_NODE)
                        .withReason("Records that have not been copied would be lost with " + source + ".")
                        .notUndone("This step changes nothing."),
                drafts.topics(
                                "producers",
                                "set-timestamp-limits",
                                "Give the topics in " + target + " the timestamp limits of " + source,
                                topics(Map.of()),
                                "Any earlier, they could have refused a copy. All other settings are"
                                        + " aligned with the source once more.")
                        .notUndone("The point of no return has been passed."),
                drafts.arriving());
    }

    private List<StepDraft> retirement() {
        return List.of(
                drafts.leave(),
                drafts.retire(),
                StepDraft.of("retirement", "stop-mirror", "Stop MirrorMaker", mirror.stop(), TwoClusterDrafts.PER_NODE)
                        .withReason("It runs until " + source
                                + " is gone, so that it copies late records too. It logs errors meanwhile.")
                        .notUndone("The point of no return has been passed."));
    }
}
