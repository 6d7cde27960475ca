package io.convoy.kafka.planning;

import io.convoy.kafka.measurements.MeasurementDrafts;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.ReadingView;
import io.convoy.kafka.twoclusters.MirrorSettings;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.kafka.twoclusters.TwoClusterMigration.Seen;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import io.convoy.plan.model.GeneralStep.Gate;
import io.convoy.plan.model.StepDraft;
import io.convoy.plan.model.TwoClusterStep.LeaveGroups;
import io.convoy.plan.model.TwoClusterStep.MirrorTopics;
import io.convoy.plan.model.TwoClusterStep.ReadThere;
import io.convoy.plan.model.TwoClusterStep.TranslateGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * How a cluster is left by mirroring it: MirrorMaker copies records and offsets to a second cluster, consumers go over, then
 * producers, and MirrorMaker stops when it has copied the last record. Pure.
 */
public final class MirrorMakerPlan {

    public static final String STRATEGY = "kafka-mirror-maker";

    private static final long NEARLY = 1_000;
    /** Some rounds in which MirrorMaker writes the offsets of groups. */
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
                + " and the offsets of its groups. Consumers move first, then producers, and MirrorMaker stops when it"
                + " has copied the last record. No record is lost; some may be read twice. The order of records is not"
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
                "Every record is copied once, but offsets differ between the clusters: consumers get the last records that"
                        + " they read before their switch again, and may see part of a transaction.",
                "Consumers that cannot tolerate this must keep track of what they have processed."));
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
                        "MirrorMaker would create them all with the same replication factor, and producers need the"
                                + " original one.")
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

    private List<StepDraft> mirroring() {
        return List.of(
                StepDraft.of("mirror", "start-mirror", "Start MirrorMaker", mirror.start(), TwoClusterDrafts.PER_NODE)
                        .because(
                                "It copies records, topic configurations and the groups' offsets, in one direction only.")
                        .undoneBy(mirror.stop(), "Copying stops; the source is not affected."),
                StepDraft.of(
                                "mirror",
                                "mirror-topics",
                                "Wait until nearly all records are copied",
                                new MirrorTopics(source, target, NEARLY),
                                workers.copying())
                        .because("Consumers that move earlier would find fewer records than they have already read.")
                        .notUndone("This step changes nothing."),
                StepDraft.of(
                                "mirror",
                                "follow-groups",
                                "Check that MirrorMaker follows every group",
                                new TranslateGroups(source, target, mirror.prefix(), Duration.ZERO),
                                TwoClusterDrafts.PER_NODE)
                        .within(Duration.ofDays(1))
                        .because("MirrorMaker can only translate offsets that it has recorded while the group was"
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
                        .within(TwoClusterDrafts.PEOPLE_AT_MOST)
                        .because("MirrorMaker writes offsets only for groups that have no member in " + target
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
                        .within(Duration.ofDays(1))
                        .because("A forgotten group would keep reading from a cluster that gets no new records.")
                        .notUndone("This step changes nothing."),
                StepDraft.of(
                                "consumers",
                                "translate-groups",
                                "Check that every group has offsets in " + target,
                                new TranslateGroups(source, target, mirror.prefix(), SETTLED),
                                SETTLED.multipliedBy(2))
                        .because("A group without offsets would start at the end and miss records, or at the beginning"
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
                        .within(TwoClusterDrafts.PEOPLE_AT_MOST)
                        .because("From now on they read the copies.")
                        .undoneBy(
                                new Gate("Have all consumers stopped in " + target + "?"),
                                "They stop reading the" + " copies."),
                StepDraft.of(
                                "consumers",
                                "read-there",
                                "Check that every group reads in " + target,
                                new ReadThere(source, target, mirror.prefix(), groups()),
                                TwoClusterDrafts.LOOK)
                        .within(Duration.ofDays(1))
                        .because("A forgotten group would read nothing after the producers' switch.")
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
                        .within(Duration.ofDays(1))
                        .because("After the point of no return a part of it that has given up would hold up the last"
                                + " records.")
                        .notUndone("This step changes nothing."),
                drafts.pointOfNoReturn(
                        "From here on producers may write to " + target + ", and " + source + " does not get it.",
                        "MirrorMaker copies in one direction only."),
                drafts.producersGo()
                        .because("Producers move last: until now every record was in both clusters.")
                        .notUndone("The point of no return has been passed."),
                drafts.quiet(),
                StepDraft.of(
                                "producers",
                                "mirror-last-records",
                                "Wait until the last record is copied",
                                new MirrorTopics(source, target, 0),
                                TwoClusterDrafts.PER_NODE)
                        .because("Records that have not been copied would be lost with " + source + ".")
                        .notUndone("This step changes nothing."),
                drafts.arriving());
    }

    private List<StepDraft> retirement() {
        return List.of(
                drafts.leave(),
                StepDraft.of("retirement", "stop-mirror", "Stop MirrorMaker", mirror.stop(), TwoClusterDrafts.PER_NODE)
                        .because("There is nothing left to copy, and it would report errors when " + source
                                + " is gone.")
                        .notUndone("The point of no return has been passed."),
                drafts.retire());
    }
}
