package io.convoy.simulation.fleet;

import io.convoy.audit.log.AuditAction;
import io.convoy.audit.log.AuditEntry;
import io.convoy.audit.replay.rules.HistoryCheck;
import io.convoy.common.base.Actor;
import io.convoy.common.base.Json;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.Timeline;
import java.util.Map;
import java.util.TreeMap;

/** Stands in for the audit log. It passes each entry to the production history check, and counts what people do. */
final class FleetAudit {

    final HistoryCheck history = new HistoryCheck();
    final Map<String, Integer> humanActions = new TreeMap<>();

    private final Timeline clock;
    private long sequence;

    FleetAudit(Timeline clock) {
        this.clock = clock;
    }

    void record(Actor actor, String action, String subject, Map<String, ?> details) {
        history.add(new AuditEntry(
                ++sequence,
                new AuditAction(clock.now(), actor, action, subject, Json.write(details)),
                AuditEntry.NO_PREVIOUS,
                AuditEntry.NO_PREVIOUS));
        if (actor.equals(SimulatedConvoy.OPERATOR)) {
            humanActions.merge(action, 1, Integer::sum);
        }
    }
}
