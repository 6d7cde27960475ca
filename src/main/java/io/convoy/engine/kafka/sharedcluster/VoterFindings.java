package io.convoy.engine.kafka.sharedcluster;

import io.convoy.engine.kafka.config.VoterSelector;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;

/** Produces plan findings about the voters of a KRaft quorum. */
final class VoterFindings {

    private static final String SUBJECT = "controllers";

    private VoterFindings() {}

    static List<Finding> of(VoterChange voterChange) {
        List<Finding> findings = new ArrayList<>();
        if (!voterChange.describeUnknownVoters().isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    SUBJECT,
                    "Controllers vote that the inventory does not name: "
                            + MigrationBlocker.abbreviateList(voterChange.describeUnknownVoters()) + ".",
                    "Name them with their addresses under 'controllers' of their datacenter, beside its brokers."));
        }
        if (!voterChange.quorum().lagging().isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    SUBJECT,
                    "Controllers that vote are down or lag: "
                            + voterChange.quorum().lagging().stream().sorted().toList() + ".",
                    voterChange.quorum().isStatic()
                            ? "Start them again. A static quorum cannot remove a voter, so replace a lost one under the same"
                                    + " node.id and address, and only while all other voters are up to date."
                            : "Start them again, or remove them from the quorum, before votes move."));
        }
        if (!voterChange.oldDedicatedControllers().isEmpty()
                && voterChange.newDedicatedControllers().isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    SUBJECT,
                    "The old controllers run on nodes of their own. The target names no controllers, so its brokers"
                            + " become controllers as well.",
                    "Name new nodes under 'controllers' of the target's datacenter if they shall stay apart."));
        }
        if (voterChange.newDedicatedControllers().size() > VoterSelector.MAX_VOTERS) {
            findings.add(new Finding(
                    Severity.WARNING,
                    SUBJECT,
                    "The target names " + voterChange.newDedicatedControllers().size() + " controllers. Only "
                            + VoterSelector.MAX_VOTERS + " of them, " + voterChange.newVoterIds()
                            + ", get a vote; the others observe the quorum.",
                    "Name three or five controllers."));
        }
        if (voterChange.isAutoJoinEnabled()) {
            findings.add(new Finding(
                    Severity.NOTE,
                    SUBJECT,
                    "Old controllers run with " + VoterChange.AUTO_JOIN_KEY
                            + "=true and would take back a vote that they lose. Convoy stops each of them before.",
                    "New controllers start without this setting. Set it again after the move if you want it."));
        }
        return findings;
    }
}
