package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.LossEvent;
import io.convoy.engine.cassandra.baseline.LossLog;
import java.time.Duration;
import java.time.Instant;

/**
 * The node restarts that a gate has seen while it waits.
 *
 * @param latestAt when a node of any datacenter was last seen to have restarted
 * @param followsAnother whether that restart closely followed the previous one
 */
record RollingRestart(Instant latestAt, boolean followsAnother) {

    static final Duration LONGEST_INTERVAL = Duration.ofMinutes(15);

    static RollingRestart of(LossLog log) {
        RollingRestart restarts = new RollingRestart(Instant.EPOCH, false);
        for (Instant at : log.streamFailures().map(LossEvent::at).sorted().toList()) {
            restarts = restarts.withLatest(at);
        }
        return restarts;
    }

    RollingRestart withLatest(Instant restartAt) {
        return restartAt.isAfter(latestAt) ? new RollingRestart(restartAt, restartAt.isBefore(endsAt())) : this;
    }

    boolean isInProgress(Instant now) {
        return followsAnother && now.isBefore(endsAt());
    }

    private Instant endsAt() {
        return latestAt.plus(LONGEST_INTERVAL);
    }
}
