package io.convoy.kafka.planning;

import io.convoy.kafka.model.MovingNodes;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.OtherGroup;
import io.convoy.kafka.model.OtherGroup.Kind;
import io.convoy.kafka.sharedcluster.SharedClusterPlan;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;

/** Produces plan findings that explain how each strategy affects share groups and streams groups. */
final class OtherGroupFindings {

    private final String source;
    private final String target;

    private OtherGroupFindings(MovingNodes nodes) {
        this.source = nodes.source().name();
        this.target = nodes.destination().name();
    }

    static List<Finding> of(String strategy, List<OtherGroup> groups, MovingNodes nodes) {
        OtherGroupFindings findings = new OtherGroupFindings(nodes);
        List<Finding> found = new ArrayList<>();
        List<String> sharing = names(groups, Kind.SHARE);
        if (!sharing.isEmpty()) {
            found.add(findings.ofSharing(strategy, Objection.names(sharing)));
        }
        List<String> streams = names(groups, Kind.STREAMS);
        if (!streams.isEmpty()) {
            found.add(findings.ofStreams(strategy, Objection.names(streams)));
        }
        return found;
    }

    private static List<String> names(List<OtherGroup> groups, Kind kind) {
        return groups.stream()
                .filter(group -> group.kind() == kind)
                .map(OtherGroup::name)
                .toList();
    }

    private Finding ofSharing(String strategy, String names) {
        String subject = "share groups";
        return switch (strategy) {
            case SharedClusterPlan.STRATEGY ->
                kept(
                        subject,
                        "Share groups keep their state, which moves with the internal topics: " + names
                                + ". Records that were delivered but not acknowledged when a leader changes are delivered"
                                + " again.");
            case MirrorMakerPlan.STRATEGY ->
                new Finding(
                        Severity.WARNING,
                        subject,
                        "MirrorMaker does not copy the state of share groups: " + names + ". " + missing(),
                        startingEarlier() + " They get records again that they have already processed.");
            default ->
                new Finding(
                        Severity.WARNING,
                        subject,
                        "Convoy does not wait until share groups have read everything in " + source + ": " + names
                                + ". " + missing(),
                        startingEarlier()
                                + " Before you confirm the point of no return, check with kafka-share-groups.sh"
                                + " --describe that they have read " + source + " to its end.");
        };
    }

    private String missing() {
        return "In " + target + " they would start at the end of each topic and miss records.";
    }

    private String startingEarlier() {
        return "Before their consumers start in " + target
                + ", set share.auto.offset.reset=earliest for each group there (kafka-configs.sh --entity-type groups).";
    }

    private Finding ofStreams(String strategy, String names) {
        String subject = "streams groups";
        if (strategy.equals(SharedClusterPlan.STRATEGY)) {
            return kept(
                    subject, "Applications with group.protocol=streams keep their offsets and state: " + names + ".");
        }
        return new Finding(
                Severity.WARNING,
                subject,
                "Neither MirrorMaker nor Convoy follows how far applications with group.protocol=streams have read: "
                        + names + ". In " + target + " they would not continue where they stopped in " + source + ".",
                "Before the move, stop all instances of each application, wait until its group is empty, and start them"
                        + " with group.protocol=classic. This keeps their offsets. Then plan again.");
    }

    private static Finding kept(String subject, String message) {
        return new Finding(
                Severity.NOTE,
                subject,
                message,
                "Restart their clients with the new bootstrap list as well. Convoy does not see whether they were"
                        + " restarted, unless access.jmx is set.");
    }
}
