package io.convoy.migration.plan.document;

import io.convoy.common.base.Texts;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralWarning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Ranks the risks to a cluster's own data and clients by their harm. Stored findings have no code, so they are recognised by their subjects. */
public final class PlanRisks {
    private static final int MAX_LINES = 12;

    /** The note that is a risk although the reviewer can do nothing about it. */
    private static final String DELETED_ROWS = "deleted rows";

    /** The kinds of harm, the worst first. A subject also stands for the longer ones that begin with its words. */
    private enum Harm {
        UNCHECKED("Unchecked", "waiver", "proof of the comparison", "hidden topics"),
        DATA(
                "Data",
                "client libraries",
                "own checkpoints",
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

    /** These keyspaces hold only Cassandra's traces and the status of its own operations. */
    private static final Set<String> GENERAL_SUBJECTS = Set.of("keyspace system_traces", "keyspace system_distributed");

    private record Risk(Harm harm, int rank, String subject, String text) {}

    private PlanRisks() {}

    /** Returns whether a reviewer accepts the finding by approving the plan. */
    public static boolean isRisk(Finding finding) {
        return finding.severity() == Finding.Severity.WARNING
                || finding.subject().equals(DELETED_ROWS);
    }

    /** Returns the subjects of the warnings that say nothing about this cluster's own data and clients. */
    static List<String> listGeneralWarnings(ChangePlan plan) {
        return plan.findingsOf(Finding.Severity.WARNING).stream()
                .filter(PlanRisks::isGeneral)
                .map(Finding::subject)
                .distinct()
                .toList();
    }

    private static boolean isGeneral(Finding finding) {
        return GENERAL_SUBJECTS.contains(finding.subject()) || GeneralWarning.includes(finding);
    }

    static List<String> describe(ChangePlan plan) {
        List<Risk> risks = plan.findings().stream()
                .filter(finding -> isRisk(finding) && !isGeneral(finding))
                .map(PlanRisks::toRisk)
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
