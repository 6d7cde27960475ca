package io.convoy.program.assessment;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.Finding;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * What an assessment has found for one cluster.
 *
 * @param owner the team and its contact; empty if the inventory names neither
 * @param findings the blockers and warnings
 * @param differences where the inventory differs from the running cluster
 */
public record ClusterAssessment(
        String cluster, String owner, Verdict verdict, List<Finding> findings, List<String> differences) {

    /** A cluster is skipped if it is moving, has moved or has been removed. */
    @Schema(name = "AssessmentVerdict")
    public enum Verdict {
        READY,
        BLOCKED,
        SKIPPED
    }

    static ClusterAssessment of(Cluster cluster, List<Finding> findings, List<String> differences) {
        return new ClusterAssessment(
                cluster.name().value(),
                Stream.concat(
                                cluster.owner().team().stream(),
                                cluster.owner().contact().stream().map(contact -> "<" + contact + ">"))
                        .collect(Collectors.joining(" ")),
                findings.stream().anyMatch(finding -> finding.severity() == Finding.Severity.BLOCKER)
                        ? Verdict.BLOCKED
                        : Verdict.READY,
                findings.stream()
                        .filter(finding -> finding.severity() != Finding.Severity.NOTE)
                        .distinct()
                        .toList(),
                differences);
    }

    static ClusterAssessment skipped(ClusterName cluster) {
        return new ClusterAssessment(cluster.value(), "", Verdict.SKIPPED, List.of(), List.of());
    }
}
