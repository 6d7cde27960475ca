package io.convoy.audit.replay.rules;

import io.convoy.audit.replay.state.HistoryEvent;
import java.util.List;

/**
 * Checks in the audit log that a migration run that is paused or needs attention starts no step until an operator
 * continues it. Neither does a run that winds down for its pause.
 * Reports name this rule {@code standing}, as in "standing still".
 */
final class StoppedRunRule implements HistoryRule {

    @Override
    public String name() {
        return "standing";
    }

    @Override
    public List<String> findViolations(HistoryEvent event, ReplayState state) {
        if (!event.hasAction(HistoryEvent.STEP_BEGUN)) {
            return List.of();
        }
        return state.findActiveRun(event).flatMap(run -> run.stoppedBy().or(run::pausingSince)).stream()
                .map(stoppedBy ->
                        "begins step " + event.detailText("step") + " while its run is stopped (" + stoppedBy + ")")
                .toList();
    }
}
