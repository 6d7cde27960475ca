package io.convoy.kafka.sharedcluster;

import io.convoy.kafka.config.Voters;
import io.convoy.kafka.model.Objection;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;

/** Produces plan findings about the voters of a KRaft quorum. */
final class VoterFindings {

    private static final String PLACE = "controllers";

    private VoterFindings() {}

    static List<Finding> of(VoterChange change) {
        List<Finding> findings = new ArrayList<>();
        if (!change.strangers().isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    PLACE,
                    "Controllers vote that the inventory does not name: " + Objection.names(change.strangers()) + ".",
                    "Name them with their addresses under 'controllers' of their datacenter, beside its brokers."));
        }
        if (!change.quorum().lagging().isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    PLACE,
                    "Controllers that vote are down or lag: "
                            + change.quorum().lagging().stream().sorted().toList() + ".",
                    "Start them again, or remove them from the quorum, before votes move."));
        }
        if (!change.leavingApart().isEmpty() && change.apart().isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    PLACE,
                    "The old controllers run on nodes of their own. The target names no controllers, so its brokers"
                            + " become controllers as well.",
                    "Name new nodes under 'controllers' of the target's datacenter if they shall stay apart."));
        }
        if (change.apart().size() > Voters.MOST) {
            findings.add(new Finding(
                    Severity.WARNING,
                    PLACE,
                    "The target names " + change.apart().size() + " controllers. Only " + Voters.MOST + " of them, "
                            + change.coming() + ", get a vote; the others observe the quorum.",
                    "Name three or five controllers."));
        }
        if (change.returnsByItself()) {
            findings.add(new Finding(
                    Severity.NOTE,
                    PLACE,
                    "Old controllers run with " + VoterChange.JOINS_BY_ITSELF
                            + "=true and would take back a vote that they lose. Convoy stops each of them before.",
                    "New controllers start without this setting. Set it again after the move if you want it."));
        }
        return findings;
    }
}
