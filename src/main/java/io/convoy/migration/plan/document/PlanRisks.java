package io.convoy.migration.plan.document;

import io.convoy.common.base.Texts;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Ranks a plan's risks by their harm. Stored findings have no code, so they are recognised by their subjects. */
final class PlanRisks {
    private static final int MAX_LINES = 12;

    /** The note that is a risk although the reviewer can do nothing about it. */
    private static final String DELETED_ROWS = "deleted rows";

    /** The kinds of harm, the worst first. A subject also stands for the longer ones that begin with its words. */
    private enum Harm {
        UNCHECKED("Unchecked", "waiver", "proof of the comparison", "hidden topics"),
        DATA(
                "Data",
                "client libraries",
                "compacted topics",
                "topics that stay",
                "clients",
                "earlier clients",
                "consistency levels",
                "keyspace",
                "rebuild",
                "tombstones",
                DELETED_ROWS,
                "lightweight transactions",
                "target.topicSettings",
                "settings",
                "schema freeze",
                "topic ids",
                "readers",
                "share groups",
                "Kafka Streams",
                "order",
                "exactly once",
                "acks",
                "old data"),
        ACCESS(
                "Access",
                "authorization",
                "authentication",
                "ACLs",
                "existing grants",
                "kept prefixes",
                "colliding principals",
                "role"),
        OUTAGE(
                "Outage",
                "datacenter",
                "client",
                "quiet time",
                "network",
                "retention",
                "listeners",
                "certificates",
                "compression",
                "metadata",
                "replication",
                "racks",
                "lockout",
                "dropped ACLs",
                "narrowed ACLs",
                "public ACLs",
                "transactional ids",
                "SCRAM",
                "plugins"),
        OTHER("Other");

        private final String label;

        @SuppressWarnings("ImmutableEnumChecker") // List.of returns an unmodifiable list.
        private final List<String> subjects;

        Harm(String label, String... subjects) {
            this.label = label;
            this.subjects = List.of(subjects);
        }
    }

    /** The general risks to data, by the tag of their step. {@link StepDescription} has the full texts, and the other general risks. */
    private static final Map<String, String> STEP_RISKS = Map.of(
            "freeze-schema", "Superusers can drop or truncate tables despite the freeze.",
            "verify-datacenter", "Rows that were never on a quorum of the old nodes can be lost.",
            "drain-topics", "Consumers that commit no offsets can miss records.",
            "await-quiet", "A producer that is idle during the checks can later write to the old cluster.",
            "move-applications", "Undeclared writers and consumers that commit no offsets can be missed.");

    private record Risk(Harm harm, int rank, String subject, String text) {}

    private PlanRisks() {}

    static List<String> describe(ChangePlan plan) {
        List<Risk> risks = Stream.concat(
                        plan.findings().stream()
                                .filter(finding -> finding.severity() == Finding.Severity.WARNING
                                        || finding.subject().equals(DELETED_ROWS))
                                .map(PlanRisks::toRisk),
                        plan.steps().stream()
                                .flatMap(step -> Stream.ofNullable(
                                        STEP_RISKS.get(step.apply().shownTag())))
                                .map(text -> new Risk(Harm.DATA, Integer.MAX_VALUE, "general", text)))
                .distinct()
                .sorted(Comparator.comparing(Risk::harm).thenComparingInt(Risk::rank))
                .toList();
        List<String> lines = new ArrayList<>();
        risks.stream()
                .limit(MAX_LINES)
                .forEach(risk -> lines.add(risk.harm().label + " (" + risk.subject() + "): " + risk.text()));
        if (risks.size() > MAX_LINES) {
            lines.add("Further risks: "
                    + Texts.abbreviateList(
                            risks.stream()
                                    .skip(MAX_LINES)
                                    .map(Risk::subject)
                                    .distinct()
                                    .toList(),
                            MAX_LINES)
                    + ".");
        }
        return lines;
    }

    private static Risk toRisk(Finding finding) {
        for (Harm harm : Harm.values()) {
            for (String subject : harm.subjects) {
                if ((finding.subject() + " ").startsWith(subject + " ")) {
                    return new Risk(harm, harm.subjects.indexOf(subject), finding.subject(), finding.message());
                }
            }
        }
        return new Risk(Harm.OTHER, 0, finding.subject(), finding.message());
    }
}
