package io.convoy.program.scheduling.triage;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * The first answers for the person on call about a run that has not ended.
 *
 * @param contacts whom to call, each with their role
 * @param runbook the cluster's label {@code runbook}, if it is an HTTP URL
 * @param whoMayRetry present if the run needs attention and the caller may not retry it
 * @param acknowledgement who is attending to the run
 * @param conditions the warnings, and the conditions that concern more than the schedule, the most urgent first
 */
public record Triage(
        TriageAnswer clientsAffected,
        TriageAnswer dataAtRisk,
        TriageAnswer canWait,
        List<String> contacts,
        Optional<String> runbook,
        Optional<String> whoMayRetry,
        Optional<String> acknowledgement,
        List<RunCondition> conditions) {

    /** {@code POSSIBLY} means that there is a sign but no proof, and {@code UNKNOWN} that there is no measurement. */
    public enum TriageVerdict {
        YES,
        NO,
        POSSIBLY,
        UNKNOWN;

        public String label() {
            return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
        }

        TriageAnswer because(String reason) {
            return new TriageAnswer(this, reason);
        }
    }

    /** A verdict, with the observation on which it rests. */
    public record TriageAnswer(TriageVerdict verdict, String reason) {
        @Override
        public String toString() {
            return verdict.label() + ". " + reason;
        }
    }

    public Triage {
        contacts = List.copyOf(contacts);
        // The command line may read the answer of an earlier server.
        conditions = List.copyOf(Objects.requireNonNullElse(conditions, List.of()));
    }

    public String describeContacts() {
        return contacts.isEmpty()
                ? "No contact is known. Set owner.contact in the inventory, or name the program's people."
                : String.join("; ", contacts);
    }
}
