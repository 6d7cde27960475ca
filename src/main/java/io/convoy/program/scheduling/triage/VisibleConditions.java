package io.convoy.program.scheduling.triage;

import io.convoy.common.base.StoredReasons;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.MonitorCode;
import io.convoy.migration.execution.condition.ScheduleCode;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Run;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Lists a run's conditions for one reader. Every view gets them from here, so that none can forget the reader's scope. */
public final class VisibleConditions {

    static final String UNNAMED_HEALTH_CHECK = "A health check of this cluster is failing or recovering.";

    private static final Comparator<Condition> BY_URGENCY = Comparator.comparing(
                    (Condition condition) -> condition.concern() == Concern.SCHEDULE)
            .thenComparing(condition -> condition.concern() == Concern.UNKNOWN)
            .thenComparing(Condition::certainty);

    private VisibleConditions() {}

    /** Lists only what the runner and the network check have reported. That takes one query, and so suits views of all runs. */
    public static List<Condition> listReported(Run run, RunNotes notes, Condition.Audience reader) {
        return list(run, notes, List.of(), reader);
    }

    static List<Condition> list(Run run, RunNotes notes, List<Condition> derived, Condition.Audience reader) {
        if (run.state().isFinal()) {
            return List.of();
        }
        List<Condition> faults = NetworkStatus.listConfirmed(notes).stream()
                .map(sighting -> sighting.fault().toCondition())
                .toList();
        return Stream.of(faults, run.conditions().list(), derived)
                .flatMap(List::stream)
                .map(condition -> reader == Condition.Audience.FLEET ? condition : hideOtherClusters(condition))
                .distinct()
                .sorted(BY_URGENCY)
                .toList();
    }

    private static Condition hideOtherClusters(Condition condition) {
        boolean isHidden = condition.audience() == Condition.Audience.FLEET
                || (condition.hasCode(MonitorCode.UNCLASSIFIED)
                        && StoredReasons.revealsOtherClusters(condition.text()));
        String neutralText =
                condition.hasCode(ScheduleCode.HEALTH_CHECK_FAILING) ? UNNAMED_HEALTH_CHECK : StoredReasons.REDACTED;
        return isHidden
                ? condition.withSubject("").withText(neutralText).withRemedy("Ask the migration team.")
                : condition;
    }
}
