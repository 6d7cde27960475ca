package io.convoy.migration.execution.notes;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.MonitorCode;
import java.time.Duration;
import java.util.Optional;

/**
 * What the periodic check of a moving cluster finds wrong with its servers or their connections.
 *
 * @param remedy the safe way to end it
 * @param progress a value that changes whenever data still crosses the suspected link; empty if there is none
 * @param subject the addresses of the nodes that are down
 * @param lastResort a remedy that cannot be taken back, and is therefore offered only when the fault has outlasted a reboot
 */
public record NetworkFault(
        Kind kind,
        String description,
        String remedy,
        String progress,
        Optional<String> subject,
        Optional<String> lastResort) {

    public NetworkFault(Kind kind, String description, String remedy, String progress) {
        this(kind, description, remedy, progress, Optional.empty(), Optional.empty());
    }

    /** The codes that {@code explain} reports. */
    public enum Kind {
        NODE_DOWN,
        SITES_CUT_OFF,
        PORT_CLOSED,
        CONVOY_CUT_OFF,
        MIRROR_STALLED,
        NO_LEADER
    }

    public Condition toCondition() {
        return MonitorCode.valueOf(kind.name())
                .toCondition(subject.orElse(""), description)
                .withRemedy(remedy)
                .withCertainty(kind == Kind.NO_LEADER ? Condition.Certainty.OBSERVED : Condition.Certainty.POSSIBLE);
    }

    NetworkFault offerLastResort() {
        return new NetworkFault(
                kind,
                description,
                remedy + lastResort.map(text -> ". " + text).orElse(""),
                progress,
                subject,
                Optional.empty());
    }

    /** Returns whether this is still the earlier fault. The list of broken links changes while the servers' connections time out. */
    boolean continues(NetworkFault earlier) {
        return progress.equals(earlier.progress)
                && ((isBetweenServers() && earlier.isBetweenServers())
                        || (kind == earlier.kind && description.equals(earlier.description)));
    }

    /** Returns how long the fault must last before it counts. A restarted MirrorMaker worker needs a while to copy again, and
     * the peers of a killed node still report it as up at first. */
    Duration confirmationTime() {
        return Duration.ofSeconds(kind == Kind.MIRROR_STALLED || kind == Kind.CONVOY_CUT_OFF ? 60 : 20);
    }

    private boolean isBetweenServers() {
        return kind == Kind.PORT_CLOSED || kind == Kind.SITES_CUT_OFF;
    }
}
