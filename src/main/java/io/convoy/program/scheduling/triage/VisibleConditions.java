package io.convoy.program.scheduling.triage;

import io.convoy.common.base.StoredReasons;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.MonitorCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.condition.RunConditions;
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
                    (Condition condition) -> !condition.asksToStartClients())
            .thenComparing(condition -> condition.concern() == Concern.SCHEDULE)
            .thenComparing(condition -> condition.concern() == Concern.UNKNOWN)
            .thenComparing(Condition::certainty)
            .thenComparing(condition -> !condition.hasCode(MonitorCode.CLIENTS_STARVING))
            .thenComparing(condition -> !condition.hasCode(MonitorCode.CLIENTS_STOPPED));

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
        return Stream.of(faults, listCurrent(run), derived)
                .flatMap(List::stream)
                .map(condition -> reader == Condition.Audience.FLEET ? condition : hideOtherClusters(condition))
                .distinct()
                .sorted(BY_URGENCY)
                .toList();
    }

    /** A resting run does not repeat its step's observations, so only the network check says which nodes are down then. */
    private static List<Condition> listCurrent(Run run) {
        RunConditions conditions = run.conditions();
        boolean isResting = !run.state().isDriven()
                || !conditions.listFrom(RunConditions.Source.ADMISSION).isEmpty();
        return conditions.list().stream()
                .filter(condition -> !(isResting
                        && condition.hasCode(RunCode.NODES_DOWN)
                        && conditions.listFrom(RunConditions.Source.STEP).contains(condition)))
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
